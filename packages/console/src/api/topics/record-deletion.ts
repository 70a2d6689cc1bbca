import type { Admin } from "@sordini/client";
import * as v from "valibot";
import { EndpointError } from "../failures.ts";
import { position, selection, toSources } from "../inputs.ts";

export const recordDeletion = v.object({ ...selection.entries, before: position });

type RecordDeletion = v.InferOutput<typeof recordDeletion>;

/** Returns each partition's start offset, and the first offset that the deletion would keep. */
export async function planDeletion(admin: Admin, { before, ...selected }: RecordDeletion) {
  const sources = toSources(selected);
  // The end offsets come first, so that a record that arrives during the lookup of a time is kept.
  const ends = await admin.listOffsets(sources, "latest");
  const starts = await admin.listOffsets(ends, "earliest");
  const found = typeof before === "number" ? [] : await admin.listOffsets(ends, before);
  return ends.map(({ topic, partition, offset }, index) => {
    const endOffset = offset ?? 0;
    const beforeOffset = typeof before === "number" ? before : (found[index]?.offset ?? endOffset);
    if (typeof before === "number" && before > endOffset) {
      const message = `Partition ${partition} ends at offset ${endOffset}. Choose a lower offset.`;
      throw new EndpointError(message, { code: "OFFSET_OUT_OF_RANGE" });
    }
    return { topic, partition, startOffset: starts[index]?.offset ?? 0, beforeOffset };
  });
}

/** Deletes the records. If only some partitions fail, the error says so. */
export async function deleteRecords(admin: Admin, deletion: RecordDeletion): Promise<void> {
  const planned = await planDeletion(admin, deletion);
  await admin.deleteRecords(
    planned.map(({ topic, partition, beforeOffset }) => ({ topic, partition, beforeOffset })),
  );
}
