import { isFailure } from "@sordini/base";
import type { NodeVersion } from "@sordini/model";
import * as v from "valibot";
import { type PeerCallRow, peerMethod, serving } from "../ports/peer-calls.ts";
import { allNodes, type ClusterNodes, roleOf } from "./cluster-nodes.ts";

/** A frozen node delays `sordini cluster info` by this long. */
const timeoutMs = 2_000;

const readVersion = peerMethod<null, { readonly version: string }>({
  name: "readVersion",
  route: "direct",
  request: v.null(),
  response: v.object({ version: v.string() }),
});

/** Returns the calls with which a broker or a controller reports its release. */
export function versionCalls(version: string): PeerCallRow[] {
  return [serving(readVersion, () => ({ version }))];
}

/** Reads the release of every node, sorted by id. It needs no active controller. */
export function collectVersions(nodes: ClusterNodes): Promise<NodeVersion[]> {
  const versions = allNodes(nodes).map(async (nodeId) => {
    const role = roleOf(nodes, nodeId);
    const response = await nodes.callPeer(readVersion, null, { nodeId, role, timeoutMs });
    const version = isFailure(response) ? null : response.version;
    return { nodeId, version, isVoter: role === "controller" };
  });
  return Promise.all(versions);
}
