import { type Failure, failure, groupTextLengthMax, quoted } from "@sordini/base";

// Errors that several commands return.

/** Validates a group id and the other names that would be written to the group's records. */
export function checkNames(groupId: string, names: readonly string[]): Failure | null {
  if (groupId === "") return failure("INVALID_GROUP_ID", "The group id is empty. Set group.id.");
  if (groupId.length > groupTextLengthMax) {
    return failure(
      "INVALID_GROUP_ID",
      `The group id is longer than ${groupTextLengthMax} characters`,
    );
  }
  const tooLong = names.find((name) => name.length > groupTextLengthMax);
  if (tooLong === undefined) return null;
  const message = `The name ${quoted(tooLong)} is longer than ${groupTextLengthMax} characters`;
  return failure("INVALID_REQUEST", message);
}

export function unknownMember(groupId: string, memberId: string): Failure {
  return failure(
    "UNKNOWN_MEMBER_ID",
    `Group ${quoted(groupId)} has no member ${quoted(memberId)}. Join the group first.`,
  );
}

export function fencedInstance(groupId: string, instanceId: string): Failure {
  return failure(
    "FENCED_INSTANCE_ID",
    `Another consumer has joined group ${quoted(groupId)} as instance ${quoted(instanceId)}. ` +
      "Give each process its own group.instance.id.",
  );
}

export function rebalancing(groupId: string): Failure {
  const message = `Group ${quoted(groupId)} is rebalancing. Rejoin the group.`;
  return failure("REBALANCE_IN_PROGRESS", message);
}

export function notEmpty(groupId: string): Failure {
  const message = `Group ${quoted(groupId)} has active members. Stop them first.`;
  return failure("NON_EMPTY_GROUP", message);
}

export function noSuchGroup(groupId: string): Failure {
  return failure("GROUP_ID_NOT_FOUND", `Group ${quoted(groupId)} not found`);
}

export function groupIsFull(groupId: string, size: number): Failure {
  const message = `Group ${quoted(groupId)} has reached its maximum size of ${size} members`;
  return failure("GROUP_MAX_SIZE_REACHED", message);
}

/**
 * Returns the error for a commit or a reset in a topic that is being restored. It is not retriable,
 * because a retry would overwrite the restored position as soon as the restore has finished.
 */
export function beingRestored(topic: string): Failure {
  return failure(
    "POLICY_VIOLATION",
    `Cannot change a position in topic ${quoted(topic)} until \`sordini restore\` has finished. ` +
      "Restart any consumer that has read the topic before the restore.",
  );
}
