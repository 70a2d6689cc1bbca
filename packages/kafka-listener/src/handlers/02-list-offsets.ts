import { type Failure, failure, isFailure } from "@sordini/base";
import type { ListedOffset, ListOffsetsPartition, PartitionFailure } from "@sordini/broker";
import { apis, type RequestOf } from "@sordini/wire";
import { requestMsDefault } from "../limits.ts";
import { byName, Failures, topicIdOf } from "../translate/failures.ts";
import { type Context, handler } from "./handler.ts";

type ListOffsetsRequest = RequestOf<typeof apis.listOffsets>;
type Topic = ListOffsetsRequest["topics"][number];
type Result = ListedOffset | PartitionFailure;

/**
 * ListOffsets v1-11: offsets by time, and those that have a name: the latest (-1), the earliest
 * (-2, and -4 without tiered storage), that of the largest timestamp (-3), the latest in tiered
 * storage (-5) and the earliest that awaits upload (-6), neither of which exists.
 *
 * A name that is newer than the request's version is refused for its partition alone.
 */
export const listOffsets = handler({
  api: apis.listOffsets,
  versions: [1, 11],
  topicsOf: ({ topics }) =>
    topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => partitionIndex),
    })),
  async handle({ topics, timeoutMs }, context) {
    const { broker, caller, version } = context;
    const repeated = repeatedPartitions(topics);
    const asked = topics.flatMap((topic) => toPartitions(topic, repeated, context));
    const known = asked.filter((each) => "topicId" in each);
    const call = { caller, timeoutMs: timeoutMs || requestMsDefault };
    const listed = new Map<object, Result>();
    for (const [index, result] of (await broker.listOffsets(known, call)).entries()) {
      listed.set(known[index] as object, result);
    }
    const failures = new Failures({
      ...context,
      instead: version < notAvailableSince ? { ...byName, ...insteadOfNotAvailable } : byName,
    });
    let next = 0;
    return {
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex }) => {
          const each = asked[next++] as Asked;
          const result = listed.get(each) ?? (each as Result);
          return { partitionIndex, ...resultFields(result, failures) };
        }),
      })),
    };
  },
});

/** What the core is asked, or what is known without it. */
type Asked = ListOffsetsPartition | ListedOffset | Failure;

const notAvailableSince = 5;
const insteadOfNotAvailable = { OFFSET_NOT_AVAILABLE: "LEADER_NOT_AVAILABLE" } as const;

const largestTimestamp = -3;
const earliestLocal = -4;
const latestTiered = -5;
const earliestPendingUpload = -6;
/** The version from which on a name may be used. */
const namedSince = new Map([
  [-1, 0],
  [-2, 0],
  [largestTimestamp, 7],
  [earliestLocal, 8],
  [latestTiered, 9],
  [earliestPendingUpload, 11],
]);

/** Returns `PARTITION TOPIC` for every partition that the request names more than once. */
function repeatedPartitions(topics: readonly Topic[]): ReadonlySet<string> {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const { name, partitions } of topics) {
    for (const { partitionIndex } of partitions) {
      const key = `${partitionIndex} ${name}`;
      if (seen.has(key)) repeated.add(key);
      seen.add(key);
    }
  }
  return repeated;
}

function toPartitions(
  { name, partitions }: Topic,
  repeated: ReadonlySet<string>,
  { broker, version }: Context,
): Asked[] {
  const topicId = topicIdOf(broker, { name, topicId: "" });
  return partitions.map(({ partitionIndex: partition, currentLeaderEpoch, timestamp }) => {
    if (repeated.has(`${partition} ${name}`)) {
      return failure("INVALID_REQUEST", `The request names partition ${partition} more than once`);
    }
    if (timestamp < 0 && version < (namedSince.get(timestamp) ?? Number.POSITIVE_INFINITY)) {
      return failure("UNSUPPORTED_VERSION", `${timestamp} names no offset in version ${version}`);
    }
    if (typeof topicId !== "string") return topicId;
    if (timestamp === latestTiered || timestamp === earliestPendingUpload) {
      return { offset: -1, timestampMs: -1, leaderEpoch: -1 };
    }
    const timestampMs = timestamp === earliestLocal ? -2 : timestamp;
    return { topicId, partition, leaderEpoch: currentLeaderEpoch, timestampMs };
  });
}

function resultFields(result: Result, failures: Failures) {
  if (isFailure<ListedOffset>(result)) return { errorCode: failures.fields(result).errorCode };
  const { offset, timestampMs: timestamp, leaderEpoch } = result;
  return { errorCode: 0, offset, timestamp, leaderEpoch };
}
