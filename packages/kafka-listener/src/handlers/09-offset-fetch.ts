import { errorCode, type Failure, isFailure } from "@sordini/base";
import type { GroupOffsetsRequest } from "@sordini/broker";
import type { FetchedOffset } from "@sordini/coordinators";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { withoutHiddenName } from "../translate/denials.ts";
import { byTopic, nameOf, type OffsetTopic, topicIdsSince } from "../translate/offset-topics.ts";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import type { Substitutes } from "../translate/partition-errors.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.offsetFetch>;
type Group = Request["groups"][number];
type Partition = OffsetTopic & { readonly partition: number };

/**
 * OffsetFetch v1-10 returns committed offsets: since v2 optionally for all partitions, since v8 for
 * several groups, and since v10 by topic id. A missing offset or group is not an error; the client
 * then applies `auto.offset.reset`. Since v7 a client may refuse offsets that an open transaction
 * can still change (KIP-447).
 *
 * Unlike in Kafka, a member may omit its epoch. The classic members of @platformatic/kafka do so
 * even in a group that has been upgraded to KIP-848, and they stop if they are refused.
 */
export const offsetFetch = handler({
  api: apis.offsetFetch,
  versions: [1, 10],
  operations: ["fetchOffsets"],
  async handle(request, context) {
    const groups = context.version < batchedSince ? [onlyGroupOf(request)] : request.groups;
    const named = groups.flatMap(({ topics }) => topics ?? []);
    checkTopicNameLengths(
      named.map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })),
    );
    const queries = groups.map((group) => toQuery(group, request.requireStable, context));
    const results = await context.broker.fetchOffsets(queries, context);
    const responses = groups.map((group, i) => toResponse(group, resultAt(results, i), context));
    const [first] = responses;
    return { errorCode: first?.errorCode ?? 0, topics: first?.topics ?? [], groups: responses };
  },
});

const batchedSince = 8;

/** Consumers before Kafka 3.9 treat COORDINATOR_NOT_AVAILABLE as fatal instead of retrying. */
const substitutes: Substitutes = { COORDINATOR_NOT_AVAILABLE: "NOT_COORDINATOR" };

function onlyGroupOf({ groupId, topics }: Request): Group {
  const named = topics?.map((topic) => ({ ...topic, topicId: "" })) ?? null;
  return { groupId, memberId: null, memberEpoch: -1, topics: named };
}

function toQuery(group: Group, requireStable: boolean, { broker }: Context): GroupOffsetsRequest {
  const { groupId, memberId, memberEpoch: generation } = group;
  const partitions = partitionsOf(group)?.map(({ partition, ...topic }) => {
    return { topic: nameOf(broker, topic), partition };
  });
  const member = generation < 0 ? null : { memberId: memberId ?? "", generation };
  return { groupId, partitions: partitions ?? null, member, requireStable };
}

/** Returns null if the request is for all committed offsets of the group. */
function partitionsOf({ topics }: Group): readonly Partition[] | null {
  if (topics === null) return null;
  return topics.flatMap(({ name, topicId, partitionIndexes }) =>
    partitionIndexes.map((partition) => ({ name, topicId, partition })),
  );
}

function toResponse(group: Group, offsets: readonly FetchedOffset[] | Failure, context: Context) {
  const { groupId } = group;
  const requested = partitionsOf(group);
  if (isFailure<readonly FetchedOffset[]>(offsets)) {
    const code = errorCode(substitutes[offsets.error] ?? offsets.error);
    // A v1 response has no error field for the group, so each partition carries the error.
    const failed = context.version > 1 ? [] : (requested ?? []);
    const partitions = failed.map((each) => toPartition(each, null, code));
    return { groupId, ...outcomeOf(offsets), errorCode: code, topics: byTopic(partitions) };
  }
  const usesTopicIds = requested !== null && context.version >= topicIdsSince;
  const partitions = offsets.map(({ topic, topicId, partition, committed, failure }, i) => {
    const each = requested?.[i] ?? { name: topic, topicId: topicId ?? zeroUuid, partition };
    if (failure !== undefined) return toPartition(each, null, errorCode(failure.error));
    // The ids also differ if the topic was recreated while the coordinator handled the request.
    if (usesTopicIds && each.topicId !== topicId) {
      return toPartition(each, null, errorCode("UNKNOWN_TOPIC_ID"));
    }
    return toPartition(each, committed, 0);
  });
  const { topic = "", failure: first } = offsets.find(({ failure }) => failure) ?? {};
  const shown = first && usesTopicIds ? withoutHiddenName(context, topic, first) : first;
  const { errorMessage } = outcomeOf(shown ?? offsets);
  return { groupId, errorCode: 0, errorMessage, topics: byTopic(partitions) };
}

function toPartition(each: Partition, committed: FetchedOffset["committed"], errorCode: number) {
  return {
    name: each.name,
    topicId: each.topicId,
    partitionIndex: each.partition,
    errorCode,
    committedOffset: committed?.offset ?? -1,
    committedLeaderEpoch: committed?.leaderEpoch ?? -1,
    metadata: committed?.metadata ?? "",
    committedAtMs: committed?.committedAt,
  };
}
