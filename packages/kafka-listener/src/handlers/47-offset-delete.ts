import { errorCode, isFailure } from "@sordini/base";
import type { TopicState } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { emptyGroupId } from "../groups/group-id.ts";
import { byTopic } from "../groups/places.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

/** OffsetDelete v0: a group forgets how far it has come in topics that no member reads. */
export const offsetDelete = handler({
  api: apis.offsetDelete,
  versions: [0, 0],
  async handle({ groupId, topics }, { broker, caller, groupCalls }) {
    if (groupId === "") return { ...outcomeOf(emptyGroupId), topics: [] };
    checkTopicNameLengths(topics);
    const offsets = topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition }) => ({ topic, partition })),
    );
    const reply = await groupCalls.submit({ kind: "deleteOffsets", groupId, offsets }, caller);
    if (isFailure(reply)) return { ...outcomeOf(reply), topics: [] };
    const results = reply.offsets.map(({ topic: name, partition: partitionIndex, failure }) => {
      const topic = broker.metadata.topicState(name);
      const count = isFailure<TopicState>(topic) ? 0 : topic.partitions.size;
      const exists = partitionIndex >= 0 && partitionIndex < count;
      const error = exists ? (failure?.error ?? "NONE") : "UNKNOWN_TOPIC_OR_PARTITION";
      return { name, partitionIndex, errorCode: errorCode(error) };
    });
    return { errorCode: 0, topics: byTopic(results) };
  },
});
