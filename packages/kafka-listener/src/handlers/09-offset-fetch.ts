import { type ErrorName, errorCode, type Failure, isFailure } from "@sordini/base";
import type { OffsetsAsked } from "@sordini/broker";
import type { FetchedOffset } from "@sordini/coordinators";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { type AskedTopic, byTopic, nameOf, topicIdsSince } from "../groups/places.ts";
import { requestMsDefault } from "../limits.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.offsetFetch>;
type AskedGroup = Request["groups"][number];

/**
 * OffsetFetch v1-10: how far groups have come, in the partitions that are named or (v2+) in all;
 * since v8 of several groups, since v10 by the ids of topics. What was never committed is no error,
 * also of a group that there is not: clients begin there where they are set to.
 *
 * Otherwise than in Kafka a member may leave out its epoch: classic ones of @platformatic/kafka do,
 * also in a group that has moved on to KIP-848, and end when they are refused.
 */
export const offsetFetch = handler({
  api: apis.offsetFetch,
  versions: [1, 10],
  async handle(request, context) {
    const { broker, caller, version } = context;
    const groups = version < batchedSince ? [onlyGroupOf(request)] : request.groups;
    const named = groups.flatMap(({ topics }) => topics ?? []);
    checkTopicNameLengths(
      named.map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })),
    );
    const asked = groups.map((group) => toAsked(group, request.requireStable, context));
    const found = await broker.groups.fetchOffsets(asked, { caller, timeoutMs: requestMsDefault });
    const answers = groups.map((group, i) => toAnswer(group, found[i] as Found, context));
    const [first] = answers;
    return { errorCode: first?.errorCode ?? 0, topics: first?.topics ?? [], groups: answers };
  },
});

const batchedSince = 8;

type Found = readonly FetchedOffset[] | Failure;

function onlyGroupOf({ groupId, topics }: Request): AskedGroup {
  const named = topics?.map((topic) => ({ ...topic, topicId: "" })) ?? null;
  return { groupId, memberId: null, memberEpoch: -1, topics: named };
}

function toAsked(group: AskedGroup, requireStable: boolean, { broker }: Context): OffsetsAsked {
  const { groupId, memberId, memberEpoch: generation } = group;
  const partitions = placesOf(group)?.map(({ partition, ...topic }) => {
    return { topic: nameOf(broker, topic), partition };
  });
  const reader = generation < 0 ? null : { memberId: memberId ?? "", generation };
  return { groupId, partitions: partitions ?? null, reader, requireStable };
}

type Place = AskedTopic & { readonly partition: number };

/** Null: all that the group has ever committed. */
function placesOf({ topics }: AskedGroup): readonly Place[] | null {
  if (topics === null) return null;
  return topics.flatMap(({ name, topicId, partitionIndexes }) =>
    partitionIndexes.map((partition) => ({ name, topicId, partition })),
  );
}

function toAnswer(group: AskedGroup, found: Found, context: Context) {
  const { groupId } = group;
  const places = placesOf(group);
  if (isFailure<readonly FetchedOffset[]>(found)) {
    const code = errorCode(instead[found.error] ?? found.error);
    // v1 has no other place for it.
    const failed = context.version > 1 ? [] : (places ?? []);
    const partitions = failed.map((place) => toPartition(place, null, code));
    return { groupId, errorCode: code, topics: byTopic(partitions) };
  }
  const isAskedById = places !== null && context.version >= topicIdsSince;
  const partitions = found.map(({ topic, topicId, partition, committed }, i) => {
    const place = places?.[i] ?? { name: topic, topicId: topicId ?? zeroUuid, partition };
    // Also where another topic has taken the name while the coordinator was asked.
    if (isAskedById && place.topicId !== topicId)
      return toPartition(place, null, errorCode("UNKNOWN_TOPIC_ID"));
    return toPartition(place, committed, 0);
  });
  return { groupId, errorCode: 0, topics: byTopic(partitions) };
}

/** Consumers before Kafka 3.9 end with the one, and look for the coordinator after the other. */
const instead: Partial<Record<ErrorName, ErrorName>> = {
  COORDINATOR_NOT_AVAILABLE: "NOT_COORDINATOR",
};

function toPartition(place: Place, committed: FetchedOffset["committed"], errorCode: number) {
  const { name, topicId, partition: partitionIndex } = place;
  return {
    ...{ name, topicId, partitionIndex, errorCode },
    committedOffset: committed?.offset ?? -1,
    committedLeaderEpoch: committed?.leaderEpoch ?? -1,
    metadata: committed?.metadata ?? "",
  };
}
