import { failure, type NodeId, unreachable } from "@sordini/base";
import type { CommandReply, Redirect } from "@sordini/metadata";
import type { Answer } from "@sordini/pipeline";
import { commandBytesMax } from "../limits.ts";

/** What became of a command, as controller `nodeId` tells its sender. */
export function toReply(answer: Answer<CommandReply>, nodeId: NodeId): CommandReply | Redirect {
  switch (answer.outcome) {
    case "done":
      return answer.reply;
    case "failed":
      return { ...answer.failure, controllerId: nodeId };
    case "tooLarge":
      return tooLarge(answer.sizeBytes, nodeId);
    case "refused":
      return answer.reason === "busy" ? throttled(nodeId) : notLeading(answer.leaderId, nodeId);
    case "inDoubt":
      return inDoubt(answer.leaderId, nodeId);
    default:
      return unreachable(answer);
  }
}

/** NOT_CONTROLLER with the active controller, as far as it is known. */
export function redirectTo(leaderId: NodeId | null, message: string): Redirect {
  return { ...failure("NOT_CONTROLLER", message), controllerId: leaderId ?? -1 };
}

export function notLeading(leaderId: NodeId | null, nodeId: NodeId): Redirect {
  return redirectTo(leaderId, `controller ${nodeId} does not lead`);
}

/**
 * Not NOT_CONTROLLER, which says that the command was not taken: whoever sent an ISR change once
 * more would take the second answer for that of the first (I19), and a topic would be created
 * twice.
 */
export function inDoubt(leaderId: NodeId | null, nodeId: NodeId): Redirect {
  const message =
    `controller ${nodeId} stopped leading before the change committed: ` +
    "it may have taken effect";
  return { ...failure("REQUEST_TIMED_OUT", message), controllerId: leaderId ?? -1 };
}

export function throttled(nodeId: NodeId): Redirect {
  const message = "too many metadata changes are in flight: try again in a moment";
  return { ...failure("THROTTLING_QUOTA_EXCEEDED", message), controllerId: nodeId };
}

function tooLarge(sizeBytes: number, nodeId: NodeId): Redirect {
  const message =
    `the change would take ${sizeBytes} bytes of the metadata log, and one may take ` +
    `${commandBytesMax}: make several of it`;
  return { ...failure("POLICY_VIOLATION", message), controllerId: nodeId };
}
