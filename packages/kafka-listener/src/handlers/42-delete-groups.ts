import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** DeleteGroups v0-3 deletes groups that have no members, and their committed offsets. */
export const deleteGroups = handler({
  api: apis.deleteGroups,
  versions: [0, 3],
  operations: ["deleteGroup"],
  async handle({ groupsNames }, context) {
    const { broker } = context;
    const groupIds = [...new Set(groupsNames)];
    const results = groupIds.map(async (groupId) => {
      const reply = await broker.deleteGroup({ kind: "deleteGroup", groupId }, context);
      return { groupId, ...outcomeOf(reply) };
    });
    return { results: await Promise.all(results) };
  },
});
