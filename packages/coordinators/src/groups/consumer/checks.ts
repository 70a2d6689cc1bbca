import { type Failure, failure, groupTextLengthMax, quoted } from "@sordini/base";
import { assignors } from "../assignors/assignors.ts";
import type { ConsumerHeartbeat } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { checkNames } from "../errors.ts";
import { staticLeaveEpoch } from "./group.ts";

/** Validates the parts of a heartbeat that do not depend on the state of the group. */
export function checkHeartbeat({ context }: Draft, command: ConsumerHeartbeat): Failure | null {
  const { groupId, memberId, memberEpoch, instanceId, serverAssignor } = command;
  const { rackId, clientId, clientHost } = command;
  const names = [memberId, instanceId ?? "", rackId ?? "", clientId, clientHost];
  const invalidName = checkNames(groupId, [...names, ...(command.subscribedTopicNames ?? [])]);
  if (invalidName !== null) return invalidName;
  if (memberId === "") return invalidRequest("The member id may be empty only when joining");
  if (memberEpoch < staticLeaveEpoch) {
    return invalidRequest(`Member epoch ${memberEpoch} is invalid`);
  }
  if (memberEpoch === staticLeaveEpoch && instanceId === null) {
    return invalidRequest("Only a member with a group.instance.id can leave temporarily");
  }
  if (serverAssignor !== null && !assignors.has(serverAssignor)) {
    const known = [...assignors.keys()].join(", ");
    const message = `Assignor ${quoted(serverAssignor)} is not supported. Use one of: ${known}.`;
    return failure("UNSUPPORTED_ASSIGNOR", message);
  }
  return checkPattern(context, command) ?? (memberEpoch === 0 ? checkJoin(command) : null);
}

function invalidRequest(message: string): Failure {
  return failure("INVALID_REQUEST", message);
}

function checkPattern(
  { patterns }: Draft["context"],
  { subscribedTopicRegex: pattern }: ConsumerHeartbeat,
): Failure | null {
  if (pattern === null || pattern === "") return null;
  // The pattern is stored in the member's record, so it must fit in a Kafka string.
  if (pattern.length > groupTextLengthMax) {
    const { length } = pattern;
    const message = `The pattern has ${length} characters; the limit is ${groupTextLengthMax}`;
    return failure("INVALID_REGULAR_EXPRESSION", message);
  }
  return patterns.check(pattern);
}

function checkJoin(command: ConsumerHeartbeat): Failure | null {
  const { rebalanceTimeoutMs, subscribedTopicNames, subscribedTopicRegex, owned } = command;
  if (rebalanceTimeoutMs === null) {
    return invalidRequest("A joining member must send a rebalance timeout");
  }
  if (owned === null || owned.length > 0) {
    return invalidRequest("A joining member must send an empty list of owned partitions");
  }
  if (subscribedTopicNames === null && subscribedTopicRegex === null) {
    return invalidRequest("A joining member must send topic names or a pattern to subscribe to");
  }
  return null;
}
