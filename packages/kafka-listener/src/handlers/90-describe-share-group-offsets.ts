import { isFailure } from "@sordini/base";
import { checkRepeats } from "@sordini/broker";
import type { ShareOffset } from "@sordini/queues";
import { apis, type RequestOf } from "@sordini/wire";
import { visibleTopicId } from "../translate/group-descriptions.ts";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { type Context, handler } from "./handler.ts";

/**
 * DescribeShareGroupOffsets v0-1 returns the first unfinished offset of each partition, and since
 * v1 the lag. Both are -1 without progress, even if the group or the topic does not exist.
 */
export const describeShareGroupOffsets = handler({
  api: apis.describeShareGroupOffsets,
  versions: [0, 1],
  operations: ["describeShareOffsets"],
  async handle(request, context) {
    const named = request.groups.flatMap(({ topics }) => topics ?? []);
    checkTopicNameLengths(named.map((each) => ({ ...each, name: each.topicName })));
    const groupIds = request.groups.map(({ groupId }) => groupId);
    const refused = checkRepeats("group", groupIds);
    const groups = request.groups.map(async (group) => {
      const { groupId } = group;
      const offsets = refused ?? (await offsetsOf(group, context));
      if (isFailure<readonly ShareOffset[]>(offsets))
        return { groupId, topics: [], ...outcomeOf(offsets) };
      const topics = [...Map.groupBy(offsets, ({ topic }) => topic)].map(([topicName, list]) => ({
        topicName,
        topicId: visibleTopicId(topicName, context),
        partitions: list.map(toPartition),
      }));
      return { groupId, topics, errorCode: 0 };
    });
    return { groups: await Promise.all(groups) };
  },
});

async function offsetsOf(
  { groupId, topics }: RequestOf<typeof apis.describeShareGroupOffsets>["groups"][number],
  context: Context<"describeShareOffsets">,
) {
  if (groupId === "") return refuseEmptyGroupId(context, "describe");
  const named = topics?.flatMap(({ topicName, partitions }) =>
    partitions.map((partition) => ({ topic: topicName, partition })),
  );
  return context.broker.describeShareOffsets({ groupId, partitions: named ?? null }, context);
}

function toPartition({ partition: partitionIndex, backlog }: ShareOffset) {
  if (backlog === null || isFailure(backlog)) {
    return { partitionIndex, startOffset: -1, leaderEpoch: 0, ...outcomeOf(backlog ?? {}) };
  }
  const { start, leaderEpoch, lag, counts } = backlog;
  return { partitionIndex, startOffset: start, leaderEpoch, lag, counts, errorCode: 0 };
}
