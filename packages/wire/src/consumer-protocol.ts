import { data } from "./data.ts";
import { array, bytes, int32, string } from "./schema.ts";

// The subscriptions and assignments that classic members of protocol type "consumer" exchange.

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

/** The version 0 fields of a subscription. The schema is extensible, so it reads any version. */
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
