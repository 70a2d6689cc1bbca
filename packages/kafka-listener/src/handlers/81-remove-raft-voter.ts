import { failure, abbreviateDirectoryId } from "@sordini/base";
import { apis, zeroUuid } from "@sordini/wire";
import { requestMsDefault } from "../limits.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { otherCluster } from "../translate/places.ts";
import { handler } from "./handler.ts";

/**
 * RemoveRaftVoter v0: a controller votes no more (KIP-853). Its directory is named as far as
 * DescribeQuorum shows it.
 */
export const removeRaftVoter = handler({
  api: apis.removeRaftVoter,
  versions: [0, 0],
  async handle({ clusterId, voterId: nodeId, voterDirectoryId }, { broker, caller }) {
    const refused = otherCluster(broker, clusterId);
    if (refused !== null) return outcomeOf(refused);
    if (nodeId < 0 || voterDirectoryId === zeroUuid) {
      return outcomeOf(failure("INVALID_REQUEST", "Give the voter's node id and directory id"));
    }
    const peer = { nodeId, directoryId: abbreviateDirectoryId(voterDirectoryId) };
    const call = { caller, timeoutMs: requestMsDefault };
    return outcomeOf(await broker.changeQuorum({ kind: "removeVoter", peer }, call));
  },
});
