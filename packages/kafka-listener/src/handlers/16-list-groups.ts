import { type Failure, isFailure } from "@sordini/base";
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
  operations: ["listGroups", "listGroupsByPartition"],
  async handle({ statesFilter, typesFilter, partitions = [] }, context) {
    const [isInState, isOfType] = [oneOf(statesFilter), oneOf(typesFilter)];
    const toList = (listed: readonly ListedGroup[] | Failure) => ({
      ...outcomeOf(listed),
      groups: (isFailure<readonly ListedGroup[]>(listed) ? [] : listed)
        .filter(({ state, type }) => isInState(state) && isOfType(type))
        .map(({ state, type, ...group }) => ({ ...group, groupState: state, groupType: type })),
    });
    if (partitions.length === 0) return toList(await context.broker.listGroups(null, context));
    // A repeated partition would multiply the size of the response.
    const lists = await context.broker.listGroupsByPartition([...new Set(partitions)], context);
    return isFailure(lists) ? toList(lists) : { ...toList([]), partitions: lists.map(toList) };
  },
});

/** Returns a filter that ignores case. An empty list matches everything. */
function oneOf(names: readonly string[]): (name: string) => boolean {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  return (name) => wanted.size === 0 || wanted.has(name.toLowerCase());
}
