import { type NodeId, partitionKey } from "@sordini/base";
import { type Image, type MetadataRecord, partitionOf } from "@sordini/metadata";

/** Counts the records that elect a leader from outside the ISR. `image` precedes the records. */
export function countUncleanElections(image: Image, records: readonly MetadataRecord[]): number {
  // One entry can hold several changes of a partition, and each starts from the previous one.
  const changedIsrs = new Map<string, readonly NodeId[]>();
  let count = 0;
  for (const record of records) {
    if (!("isr" in record) || record.kind === "partition") continue;
    const key = partitionKey(record);
    const isr = changedIsrs.get(key) ?? partitionOf(image, record)?.isr ?? record.isr;
    // The change that ends a move can add a replica to the ISR and elect it at once.
    const keepsNoMember = !record.isr.some((member) => isr.includes(member));
    if (record.leader !== -1 && keepsNoMember) count += 1;
    changedIsrs.set(key, record.isr);
  }
  return count;
}
