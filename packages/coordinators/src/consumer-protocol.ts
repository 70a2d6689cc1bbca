import { MalformedError } from "@sordini/base";
import { compareText } from "@sordini/metadata";
import { array, bytes, type DataOf, data, int32, string } from "@sordini/wire/data";

// What the members of a classic group of type "consumer" say to each other, by way of the
// coordinator. It is theirs; it is read here to know of which topics a group is about, and to let
// its members be together with those of the consumer protocol.

export const consumerSubscription = data({
  name: "ConsumerProtocolSubscription",
  versions: [0, 3],
  flexibleSince: null,
  isExtensible: true,
  fields: {
    topics: array(string),
    userData: bytes({ nullable: true }),
    ownedPartitions: array({ topic: string(), partitions: array(int32) }, { since: 1 }),
    generationId: int32({ since: 2, default: -1 }),
    rackId: string({ since: 3, nullable: true }),
  },
});

/** An extensible schema reads every later version as its last one. */
export const subscriptionPrefix = data({ ...consumerSubscription, versions: [0, 0] });

export const consumerAssignment = data({
  name: "ConsumerProtocolAssignment",
  versions: [0, 3],
  flexibleSince: null,
  isExtensible: true,
  fields: {
    assignedPartitions: array({ topic: string(), partitions: array(int32) }),
    userData: bytes({ nullable: true }),
  },
});

/** Null: the member speaks in a way of its own. */
export function readSubscription(
  subscription: Uint8Array,
): DataOf<typeof consumerSubscription> | null {
  return readable(() => consumerSubscription.decode(subscription));
}

/** Of one that has nothing there may be no bytes at all. */
export function readAssignment(assignment: Uint8Array): readonly TopicNamePartitions[] | null {
  if (assignment.length === 0) return [];
  return readable(() => consumerAssignment.decode(assignment).assignedPartitions);
}

export interface TopicNamePartitions {
  readonly topic: string;
  readonly partitions: readonly number[];
}

/**
 * The subscribed topics in order of name, or null if the bytes cannot be parsed. Like Kafka, this
 * reads only the fields of version 0, with which every version begins: some clients send fewer
 * fields than their version number claims.
 */
export function subscribedTopics(subscription: Uint8Array): readonly string[] | null {
  return readable(() => subscriptionPrefix.decode(subscription).topics.toSorted(compareText));
}

function readable<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}
