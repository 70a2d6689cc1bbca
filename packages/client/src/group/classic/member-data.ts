import { ByteReader, MalformedError } from "@sordini/base";
import {
  type apis,
  consumerAssignment,
  consumerSubscription,
  subscriptionPrefix,
} from "@sordini/wire";
import type { Response } from "../../connection/request.ts";
import { SordiniError } from "../../errors.ts";
import type { TopicPartition } from "../../types/topic.ts";
import { cooperativeSticky, type Subscriber } from "./assignors.ts";

// The subscriptions and assignments that the members of a classic group send each other.

type JoinedMember = Response<typeof apis.joinGroup>["members"][number];

/** Java's cooperative assignor also keeps the generation in the user data, as an int32. */
const generationBytes = 4;

export function encodeSubscription(
  assignor: string,
  { topics, owned, generation }: Pick<Subscriber, "topics" | "owned" | "generation">,
): Uint8Array {
  const userData = new Uint8Array(assignor === cooperativeSticky ? generationBytes : 0);
  if (userData.length > 0) new DataView(userData.buffer).setInt32(0, generation);
  return consumerSubscription.encode({
    topics: [...topics],
    userData,
    ownedPartitions: byTopic(owned),
    generationId: generation,
  });
}

/** A member whose subscription is unreadable gets no partitions, and does not stop the group. */
export function decodeSubscriber({
  memberId,
  groupInstanceId,
  metadata,
}: JoinedMember): Subscriber {
  // Some clients send fewer fields than their version number declares.
  const decoded =
    nullIfMalformed(() => consumerSubscription.decode(metadata)) ??
    nullIfMalformed(() => subscriptionPrefix.decode(metadata));
  const { topics = [], ownedPartitions = [], generationId = -1, userData } = decoded ?? {};
  const isInUserData = generationId < 0 && userData?.length === generationBytes;
  return {
    memberId,
    instanceId: groupInstanceId,
    topics: new Set(topics),
    owned: flatten(ownedPartitions),
    generation: isInUserData ? new ByteReader(userData).int32() : generationId,
  };
}

export function encodeAssignment(partitions: readonly TopicPartition[]): Uint8Array {
  const assignment = { assignedPartitions: byTopic(partitions), userData: new Uint8Array(0) };
  return consumerAssignment.encode(assignment, 0);
}

/** A member that the leader has omitted receives zero bytes. */
export function decodeAssignment(bytes: Uint8Array): TopicPartition[] {
  if (bytes.length === 0) return [];
  const assignment = nullIfMalformed(() => consumerAssignment.decode(bytes));
  if (assignment !== null) return flatten(assignment.assignedPartitions);
  const message = "The group's leader has sent an assignment that is not in Kafka's format";
  throw new SordiniError("INCONSISTENT_GROUP_PROTOCOL", message);
}

function byTopic(all: readonly TopicPartition[]) {
  return [...Map.groupBy(all, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
    topic,
    partitions: [...new Set(ofTopic.map(({ partition }) => partition))],
  }));
}

function flatten(topics: readonly { topic: string; partitions: readonly number[] }[]) {
  return topics.flatMap(({ topic, partitions }) =>
    partitions.map((partition) => ({ topic, partition })),
  );
}

function nullIfMalformed<Value>(decode: () => Value): Value | null {
  try {
    return decode();
  } catch (error) {
    if (error instanceof MalformedError) return null;
    throw error;
  }
}
