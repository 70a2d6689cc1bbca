import { MalformedError } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import {
  consumerAssignment,
  consumerSubscription,
  type DataOf,
  subscriptionPrefix,
} from "@sordini/wire/data";

// The subscriptions and assignments that classic members of protocol type "consumer" exchange
// through the coordinator. The coordinator parses them to learn which topics a group subscribes to,
// and to let classic members take part in a KIP-848 group.

export { consumerAssignment, consumerSubscription, subscriptionPrefix };

/** Parses a subscription. Returns null if the member uses a custom format. */
export function readSubscription(
  subscription: Uint8Array,
): DataOf<typeof consumerSubscription> | null {
  return nullIfMalformed(() => consumerSubscription.decode(subscription));
}

/** Parses an assignment, which may be zero bytes long. Returns null for a custom format. */
export function readAssignment(assignment: Uint8Array): readonly TopicNamePartitions[] | null {
  if (assignment.length === 0) return [];
  return nullIfMalformed(() => consumerAssignment.decode(assignment).assignedPartitions);
}

export interface TopicNamePartitions {
  readonly topic: string;
  readonly partitions: readonly number[];
}

/**
 * Returns the subscribed topics sorted by name, or null if the bytes cannot be parsed. Like Kafka,
 * it reads only the fields of version 0, with which every version begins, because some clients send
 * fewer fields than their version number declares.
 */
export function subscribedTopics(subscription: Uint8Array): readonly string[] | null {
  return nullIfMalformed(() =>
    subscriptionPrefix.decode(subscription).topics.toSorted(compareText),
  );
}

function nullIfMalformed<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}
