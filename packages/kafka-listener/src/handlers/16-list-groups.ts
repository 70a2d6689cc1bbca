import { isFailure } from "@sordini/base";
import type { ListedGroup } from "@sordini/coordinators";
import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * ListGroups v0-5 lists the groups that this broker coordinates, so clients send it to every
 * broker. Since v4 it can filter by state, and since v5 by type.
 */
export const listGroups = handler({
  api: apis.listGroups,
  versions: [0, 5],
  operations: ["listGroups"],
  async handle({ statesFilter, typesFilter }, context) {
    const listed = await context.broker.listGroups(null, context);
    if (isFailure<readonly ListedGroup[]>(listed)) return { ...outcomeOf(listed), groups: [] };
    const [isInState, isOfType] = [oneOf(statesFilter), oneOf(typesFilter)];
    const wanted = listed.filter(({ state, type }) => isInState(state) && isOfType(type));
    const groups = wanted.map(({ state, type, ...group }) => {
      return { ...group, groupState: state, groupType: type };
    });
    return { errorCode: 0, groups };
  },
});

/** Returns a filter that ignores case. An empty list matches everything. */
function oneOf(names: readonly string[]): (name: string) => boolean {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  return (name) => wanted.size === 0 || wanted.has(name.toLowerCase());
}
