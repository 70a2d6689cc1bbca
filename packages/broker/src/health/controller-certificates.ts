import { isFailure } from "@sordini/base";
import { isLive } from "@sordini/metadata";
import {
  type ExpiringCertificate,
  isDown,
  type NodeCertificates,
  type QuorumFacts,
} from "@sordini/model/health";
import * as v from "valibot";
import type { ClusterNodes } from "../controller/cluster-nodes.ts";
import { slowRetryMs } from "../limits.ts";
import { type PeerCallRow, peerMethod, serving } from "../peer-calls.ts";
import { expiringCertificates } from "./read-report.ts";

const readCertificates = peerMethod<null, Omit<NodeCertificates, "nodeId">>({
  name: "readExpiringCertificates",
  route: "direct",
  request: v.null(),
  response: v.object({ expiringCertificates }),
});

/** Returns the call with which a node, in either role, reports its expiring certificates. */
export function certificateCalls(read: () => readonly ExpiringCertificate[]): PeerCallRow[] {
  return [serving(readCertificates, () => ({ expiringCertificates: read() }))];
}

/**
 * Reads the expiring certificates of the running voters that no live broker's report covers. It
 * omits a voter that does not respond in time, or that runs 1.0.0-rc.2 and so lacks the call.
 */
export async function readControllerCertificates(
  { view, callPeer }: Pick<ClusterNodes, "view" | "callPeer">,
  { voters }: QuorumFacts,
): Promise<NodeCertificates[]> {
  const reports = voters.map(async (voter) => {
    const { nodeId } = voter;
    const broker = view.image.brokers.get(nodeId);
    if (isDown(voter) || (broker !== undefined && isLive(broker))) return [];
    const target = { nodeId, role: "controller", timeoutMs: slowRetryMs } as const;
    const report = await callPeer(readCertificates, null, target);
    return isFailure(report) ? [] : [{ ...report, nodeId }];
  });
  return (await Promise.all(reports)).flat();
}
