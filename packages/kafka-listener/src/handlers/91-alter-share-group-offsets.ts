import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { visibleTopicId } from "../translate/group-descriptions.ts";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

/** AlterShareGroupOffsets v0 sets the start offsets of a new or empty share group. */
export const alterShareGroupOffsets = handler({
  api: apis.alterShareGroupOffsets,
  versions: [0, 0],
  operations: ["alterShareOffsets"],
  async handle({ groupId, topics }, context) {
    checkTopicNameLengths(topics.map((each) => ({ ...each, name: each.topicName })));
    if (groupId === "") return { ...outcomeOf(refuseEmptyGroupId(context, "read")), responses: [] };
    const items = topics.flatMap(({ topicName: topic, partitions }) =>
      partitions.map((each) => ({
        topic,
        partition: each.partitionIndex,
        offset: each.startOffset,
      })),
    );
    const command = { kind: "alterShareOffsets", groupId, items } as const;
    const reply = await context.broker.alterShareOffsets(command, context);
    if (isFailure(reply)) return { ...outcomeOf(reply), responses: [] };
    const results = reply.results.values();
    const responses = topics.map(({ topicName, partitions }) => ({
      topicName,
      topicId: visibleTopicId(topicName, context),
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        ...outcomeOf(results.next().value ?? {}),
      })),
    }));
    return { errorCode: 0, responses };
  },
});
