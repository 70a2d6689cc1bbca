import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { visibleTopicId } from "../translate/group-descriptions.ts";
import { refuseEmptyGroupId } from "../translate/group-id.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** DeleteShareGroupOffsets v0 deletes the progress of a share group without members, by topic. */
export const deleteShareGroupOffsets = handler({
  api: apis.deleteShareGroupOffsets,
  versions: [0, 0],
  operations: ["deleteShareOffsets"],
  async handle({ groupId, topics }, context) {
    if (groupId === "") {
      return { ...outcomeOf(refuseEmptyGroupId(context, "delete")), responses: [] };
    }
    const items = topics.map(({ topicName }) => ({ topic: topicName }));
    const command = { kind: "deleteShareOffsets", groupId, items } as const;
    const reply = await context.broker.deleteShareOffsets(command, context);
    if (isFailure(reply)) return { ...outcomeOf(reply), responses: [] };
    const responses = topics.map(({ topicName }, index) => ({
      topicName,
      topicId: visibleTopicId(topicName, context),
      ...outcomeOf(reply.results[index] ?? {}),
    }));
    return { errorCode: 0, responses };
  },
});
