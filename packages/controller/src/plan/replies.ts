import { failure, type NodeId, unreachable } from "@sordini/base";
import type { CommandReply, Redirect } from "@sordini/metadata";
import type { Outcome } from "@sordini/base/pipeline";
import { commandBytesMax } from "../limits.ts";

/** Converts the outcome of a command to the reply of controller `nodeId`. */
export function toReply(result: Outcome<CommandReply>, nodeId: NodeId): CommandReply | Redirect {
  switch (result.outcome) {
    case "done":
      return result.reply;
    case "failed":
      return { ...result.failure, controllerId: nodeId };
    case "tooLarge":
      return tooLarge(result.sizeBytes, nodeId);
    case "refused":
      return result.reason === "busy" ? throttled(nodeId) : notLeading(result.leaderId, nodeId);
    case "inDoubt":
      return inDoubt(result.leaderId, nodeId);
    default:
      return unreachable(result);
  }
}

/** Returns NOT_CONTROLLER with the id of the active controller, or -1 if it is unknown. */
export function redirectTo(leaderId: NodeId | null, message: string): Redirect {
  return { ...failure("NOT_CONTROLLER", message), controllerId: leaderId ?? -1 };
}

export function notLeading(leaderId: NodeId | null, nodeId: NodeId): Redirect {
  return redirectTo(leaderId, `Controller ${nodeId} is not the active controller`);
}

/**
 * Returns REQUEST_TIMED_OUT for a command whose outcome is unknown. NOT_CONTROLLER would promise
 * that it was not applied. The sender would then retry, and mistake the result of the retry for
 * that of its first attempt (I19).
 */
export function inDoubt(leaderId: NodeId | null, nodeId: NodeId): Redirect {
  const message =
    `Controller ${nodeId} lost leadership before the change was committed: ` +
    "it may have taken effect";
  return { ...failure("REQUEST_TIMED_OUT", message), controllerId: leaderId ?? -1 };
}

export function throttled(nodeId: NodeId): Redirect {
  const message = "Too many metadata changes are in flight; retry later";
  return { ...failure("THROTTLING_QUOTA_EXCEEDED", message), controllerId: nodeId };
}

function tooLarge(sizeBytes: number, nodeId: NodeId): Redirect {
  const message =
    `The change needs ${sizeBytes} bytes in the metadata log, but the maximum is ` +
    `${commandBytesMax}: split it into several requests`;
  return { ...failure("POLICY_VIOLATION", message), controllerId: nodeId };
}
