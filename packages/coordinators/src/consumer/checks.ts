import { type Failure, failure, quoted } from "@sordini/base";
import { assignors } from "../assignors/assignors.ts";
import type { ConsumerHeartbeat } from "../commands.ts";
import type { Draft } from "../draft.ts";
import { nameLengthMax } from "../limits.ts";
import { awayEpoch } from "./group.ts";

/** What is wrong with the request, whatever the group is like. */
export function checkHeartbeat({ context }: Draft, command: ConsumerHeartbeat): Failure | null {
  const { groupId, memberId, memberEpoch, instanceId, serverAssignor } = command;
  const { rackId, clientId, clientHost } = command;
  const names = [memberId, instanceId ?? "", rackId ?? "", clientId, clientHost];
  const misnamed = checkNames(groupId, [...names, ...(command.subscribedTopicNames ?? [])]);
  if (misnamed !== null) return misnamed;
  if (memberId === "") return wrong("only a member that joins has no id yet");
  if (memberEpoch < awayEpoch) return wrong(`${memberEpoch} is no member epoch`);
  if (memberEpoch === awayEpoch && instanceId === null) {
    return wrong("only a member with a group.instance.id can leave for a moment");
  }
  if (serverAssignor !== null && !assignors.has(serverAssignor)) {
    const known = [...assignors.keys()].join(" and ");
    const message = `there is no assignor ${quoted(serverAssignor)}, but ${known}`;
    return failure("UNSUPPORTED_ASSIGNOR", message);
  }
  return checkPattern(context, command) ?? (memberEpoch === 0 ? checkJoin(command) : null);
}

/** What is wrong with a group's id, or with other names that would end up in its records. */
export function checkNames(groupId: string, names: readonly string[]): Failure | null {
  if (groupId === "" || groupId.length > nameLengthMax) {
    const why = groupId === "" ? "is empty" : `is longer than ${nameLengthMax} characters`;
    return failure("INVALID_GROUP_ID", `the group id ${why}: set group.id`);
  }
  const tooLong = names.find((name) => name.length > nameLengthMax);
  if (tooLong === undefined) return null;
  return wrong(`${quoted(tooLong)} is longer than ${nameLengthMax} characters`);
}

function wrong(message: string): Failure {
  return failure("INVALID_REQUEST", message);
}

function checkPattern(
  { patterns }: Draft["context"],
  { subscribedTopicRegex: pattern }: ConsumerHeartbeat,
): Failure | null {
  if (pattern === null || pattern === "") return null;
  // The pattern is stored in the member's record, which limits it even if the matcher does not.
  if (pattern.length > nameLengthMax) {
    const message = `the pattern has ${pattern.length} characters; the limit is ${nameLengthMax}`;
    return failure("INVALID_REGULAR_EXPRESSION", message);
  }
  return patterns.check(pattern);
}

function checkJoin(command: ConsumerHeartbeat): Failure | null {
  const { rebalanceTimeoutMs, subscribedTopicNames, subscribedTopicRegex, owned } = command;
  if (rebalanceTimeoutMs === null) return wrong("a member that joins has a rebalance timeout");
  if (owned === null || owned.length > 0) {
    return wrong("a member that joins has no partitions: it lets go of all before, and says so");
  }
  if (subscribedTopicNames === null && subscribedTopicRegex === null) {
    return wrong("a member that joins names the topics that it wants to read");
  }
  return null;
}
