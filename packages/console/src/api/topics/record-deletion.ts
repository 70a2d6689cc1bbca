// A deletion is planned once, and then carried out as the user has confirmed it.

import type { Admin, ListedOffset } from "@sordini/client";
import * as v from "valibot";
import { EndpointError } from "../failures.ts";
import { position, selection, toSources, wholeNumber } from "../inputs.ts";

export const recordDeletion = v.object({ ...selection.entries, before: position });

export const deletionPlan = v.object({
  topic: v.string(),
  partitions: v.array(v.object({ partition: wholeNumber, beforeOffset: wholeNumber })),
});

type DeletionPlan = v.InferOutput<typeof deletionPlan>;

/** Returns the first offset to keep in each partition that loses records, and how many they are. */
export async function planDeletion(
  admin: Admin,
  { before, ...selected }: v.InferOutput<typeof recordDeletion>,
) {
  const { topic } = selected;
  // The end offsets come first, so that a record that arrives during the lookup of a time is kept.
  const ends = await admin.listOffsets(toSources(selected), "latest");
  const isLookup = typeof before !== "number" && before !== "latest";
  const found = isLookup ? await admin.listOffsets(ends, before) : [];
  const requested = ends.map((end, index) => {
    const { partition } = end;
    const endOffset = offsetOf(end);
    const beforeOffset = typeof before === "number" ? before : (found[index]?.offset ?? endOffset);
    if (typeof before === "number" && before > endOffset) {
      const message = `Partition ${partition} ends at offset ${endOffset}. Choose a lower offset.`;
      throw new EndpointError(message, { code: "OFFSET_OUT_OF_RANGE" });
    }
    return { partition, beforeOffset };
  });
  return narrow(admin, { topic, partitions: requested });
}

/** Returns what it has deleted. If only some partitions fail, the error says so. */
export async function deleteRecords(admin: Admin, confirmed: DeletionPlan, topicId: string) {
  const remaining = await narrow(admin, confirmed);
  const { topic, partitions } = remaining.plan;
  await admin.deleteRecords(partitions.map((each) => ({ topic, topicId, ...each })));
  return remaining;
}

/** Leaves out the partitions that already start at their first offset to keep, or later. */
async function narrow(admin: Admin, plan: DeletionPlan) {
  const sources = plan.partitions.map(({ partition }) => ({ topic: plan.topic, partition }));
  const starts = await admin.listOffsets(sources, "earliest");
  const startOf = new Map(starts.map((start) => [start.partition, offsetOf(start)]));
  const lossOf = ({ partition, beforeOffset }: DeletionPlan["partitions"][number]) =>
    beforeOffset - (startOf.get(partition) as number);
  const partitions = plan.partitions.filter((each) => lossOf(each) > 0);
  const offsetCount = partitions.reduce((sum, each) => sum + lossOf(each), 0);
  return { plan: { topic: plan.topic, partitions }, offsetCount };
}

function offsetOf({ partition, offset }: ListedOffset): number {
  if (offset !== null) return offset;
  const message = `The leader of partition ${partition} has not reported its offsets. Try again.`;
  throw new EndpointError(message, { status: 502, code: "OFFSET_NOT_AVAILABLE" });
}
