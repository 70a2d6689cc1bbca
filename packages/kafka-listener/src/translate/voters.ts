import { abbreviateDirectoryId, type Failure, isFailure } from "@sordini/base";
import type { QuorumVoters } from "@sordini/metadata";
import { outcomeOf } from "./outcome.ts";

/** Returns the response to a change of the quorum. Directory ids are shortened. */
export function toVotersResponse(result: QuorumVoters | Failure) {
  if (isFailure<QuorumVoters>(result)) return outcomeOf(result);
  const voters = result.voters.map(({ nodeId, directoryId }) => ({
    nodeId,
    directoryId: abbreviateDirectoryId(directoryId),
  }));
  return { errorCode: 0, voters };
}
