import { failure, abbreviateDirectoryId } from "@sordini/base";
import { apis, zeroUuid } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkClusterId } from "../translate/brokers.ts";
import { handler } from "./handler.ts";
import { toVotersResponse } from "../translate/voters.ts";

/**
 * RemoveRaftVoter v0 removes a voter from the quorum (KIP-853). Only the prefix of the directory id
 * that DescribeQuorum shows has to match.
 */
export const removeRaftVoter = handler({
  api: apis.removeRaftVoter,
  versions: [0, 0],
  operations: ["changeQuorum"],
  async handle(
    { clusterId, voterId: nodeId, voterDirectoryId, directoryIdPrefix = null },
    context,
  ) {
    const { broker } = context;
    const refused = checkClusterId(broker, clusterId);
    if (refused !== null) return outcomeOf(denialOf(context, "alter") ?? refused);
    if (nodeId < 0 || (voterDirectoryId === zeroUuid && directoryIdPrefix === null)) {
      const invalid = failure("INVALID_REQUEST", "Give the voter's node id and directory id");
      return outcomeOf(denialOf(context, "alter") ?? invalid);
    }
    const peer = {
      nodeId,
      directoryId: directoryIdPrefix ?? abbreviateDirectoryId(voterDirectoryId),
    };
    return toVotersResponse(await broker.changeQuorum({ kind: "removeVoter", peer }, context));
  },
});
