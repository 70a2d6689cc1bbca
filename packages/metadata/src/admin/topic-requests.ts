import { entriesPerRequestMax, type Failure, failure, numbersPerRequestMax } from "@sordini/base";
import { type Decision, splitItems } from "../authorization.ts";
import { partitionsPerPlanMax } from "../limits.ts";
import type { ReplicaAssignment } from "../plan/assignments.ts";
import { int32, list, struct } from "../command-schemas.ts";
import { quotedTopic } from "../topic-names.ts";

// This file holds what CreateTopics and CreatePartitions have in common.

/** The failure of one topic, with the name from the request. */
export interface NamedFailure extends Failure {
  readonly name: string;
}

export const assignmentsSchema = list(
  struct<ReplicaAssignment>({ partition: int32, replicas: list(int32, numbersPerRequestMax) }),
  entriesPerRequestMax,
);

/** A command or a reply that lists topics by name. */
interface TopicList {
  readonly kind: string;
  readonly topics: readonly Named[];
}

interface Named {
  readonly name: string;
}

/** Restricts a command to the topics that pass `check`. Each of the others gets its own error. */
export function eachTopic<Command extends TopicList, Reply extends TopicList>(
  command: Command,
  check: (name: string) => Failure | null,
): Decision<Command, Reply> {
  const { allowed, merge } = splitItems(command.topics, ({ name }) => check(name));
  if (allowed.length === command.topics.length) return null;
  const replyWith = (results: readonly Named[]) => {
    const topics = merge(results, ({ name }, denial) => ({ name, ...denial }));
    return { kind: command.kind, topics } as unknown as Reply;
  };
  if (allowed.length === 0) return { response: replyWith([]) };
  return { request: { ...command, topics: allowed }, amend: ({ topics }) => replyWith(topics) };
}

/** Returns INVALID_REQUEST for each name that appears more than once. */
export function repeatedNames(topics: readonly Named[]): ReadonlyMap<string, Failure> {
  const seen = new Set<string>();
  const repeated = new Map<string, Failure>();
  for (const { name } of topics) {
    if (seen.has(name)) {
      const message = `Topic ${quotedTopic(name)} appears more than once in the request`;
      repeated.set(name, failure("INVALID_REQUEST", message));
    }
    seen.add(name);
  }
  return repeated;
}

export function isAtLeastOne(count: number): boolean {
  return Number.isSafeInteger(count) && count >= 1;
}

/** Without this limit, one request could crash the active controller and each successor (B23). */
export function tooManyPartitions(): Failure {
  return failure(
    "POLICY_VIOLATION",
    `A request can create at most ${partitionsPerPlanMax} partitions: split the request`,
  );
}
