import { errorCode, isFailure } from "@sordini/base";
import type { TopicState } from "@sordini/broker";
import { apis } from "@sordini/wire";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { byTopic } from "../translate/offset-topics.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

/** OffsetDelete v0 deletes a group's offsets in topics to which no member subscribes. */
export const offsetDelete = handler({
  api: apis.offsetDelete,
  versions: [0, 0],
  operations: ["deleteOffsets"],
  async handle({ groupId, topics }, context) {
    const { broker, caller } = context;
    // Kafka refuses the empty id, but the SDK can delete what old clients committed under it.
    if (groupId === "" && !context.login.isSdk)
      return { ...outcomeOf(refuseEmptyGroupId(context, "delete")), topics: [] };
    checkTopicNameLengths(topics);
    const offsets = topics.flatMap(({ name: topic, partitions }) =>
      partitions.map(({ partitionIndex: partition }) => ({ topic, partition })),
    );
    const reply = await broker.deleteOffsets({ kind: "deleteOffsets", groupId, offsets }, context);
    if (isFailure(reply)) return { ...outcomeOf(reply), topics: [] };
    const results = reply.offsets.map(({ topic: name, partition: partitionIndex, failure }) => {
      const topic = broker.resolveTopic(name, caller, "read");
      const count = isFailure<TopicState>(topic) ? 0 : topic.partitions.size;
      const exists = partitionIndex >= 0 && partitionIndex < count;
      const isDenied = failure?.error === "TOPIC_AUTHORIZATION_FAILED";
      const error = exists || isDenied ? (failure?.error ?? "NONE") : "UNKNOWN_TOPIC_OR_PARTITION";
      return { name, partitionIndex, errorCode: errorCode(error) };
    });
    return { errorCode: 0, topics: byTopic(results) };
  },
});
