import type { GroupLag, GroupReset } from "@sordini/client";
import * as v from "valibot";
import { change, query } from "../endpoint.ts";
import { position, selection, toSources } from "../inputs.ts";
import { fromPlan, offsetPlan } from "../offset-plans.ts";

const ofGroup = v.object({ group: v.string() });

const selections = v.pipe(v.array(selection), v.maxLength(1_000));

const reset = v.object({
  group: v.string(),
  to: v.union([position, v.strictObject({ shiftBy: v.pipe(v.number(), v.safeInteger()) })]),
  /** Null selects every partition that has a committed offset. */
  topics: v.nullable(selections),
});

const confirmedReset = v.object({ group: v.string(), offsets: offsetPlan });

const rebalanceEventsMax = 20;

export const groupEndpoints = {
  "groups.list": query(v.object({}), (_, { admin }) => admin.summarizeGroups()),

  "groups.describe": query(ofGroup, async ({ group }, { admin }) => {
    const [described] = (await admin.describeGroupLag([group])) as [GroupLag];
    const partitions = described.partitions.map((each) => {
      return { ...each, error: each.error?.message ?? null };
    });
    return { ...described, partitions };
  }),

  /** Returns the latest events first. */
  "groups.rebalances": query(ofGroup, async ({ group }, { admin }) => {
    const { events, unreachable } = await admin.listEvents({ group, types: ["group"] });
    // The SDK treats the empty group id as no filter, and its events have a `group` of null.
    const ofThisGroup = events.filter((event) => group !== "" || event.group === null);
    return {
      events: ofThisGroup.slice(-rebalanceEventsMax).reverse(),
      unreachableNodes: unreachable.map(({ nodeId }) => nodeId),
    };
  }),

  "groups.previewReset": query(reset, (input, { admin }) =>
    admin.resetGroupOffsets(input.group, toReset(input), { validateOnly: true }),
  ),

  /** The plan has the offsets that its preview has shown, and the SDK checks them. */
  "groups.reset": change("topic", confirmedReset, ({ group, offsets }, { admin }) =>
    admin.resetGroupOffsets(group, { offsets: fromPlan(offsets) }),
  ),

  "groups.deleteOffsets": change(
    "group",
    v.object({ group: v.string(), topics: selections }),
    ({ group, topics }, { admin }) => admin.deleteGroupOffsets(group, topics.flatMap(toSources)),
  ),

  "groups.delete": change("group", ofGroup, ({ group }, { admin }) => admin.deleteGroups([group])),
};

function toReset({ to, topics }: v.InferOutput<typeof reset>): GroupReset {
  if (topics === null) return { to };
  // The SDK would expand each repetition of a topic's name to all of its partitions.
  return { to, topics: [...new Set(topics.flatMap(toSources))] };
}
