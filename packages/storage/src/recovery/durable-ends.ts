import { type Crc32c, type Epoch, type Offset, partitionKey } from "@sordini/base";
import { readCheckpoint } from "../journal/checkpoint.ts";
import { readJournaledAppend, scanJournal } from "../journal/journal-scan.ts";
import { defaultLimits } from "../limits.ts";
import { deletedByName } from "../log/removed-logs.ts";
import { FileCache } from "../ports/file-cache.ts";
import type { Files } from "../ports/files.ts";
import type { LogId } from "../types.ts";
import { epochsIn } from "./log-recovery.ts";
import { type LogPlan, planRecovery } from "./recovery-plan.ts";

/** The end of a log's durable records. */
export interface DurableEnd extends LogId {
  /** The leader epoch of the last batch, or -1 if the log has none. */
  readonly leaderEpoch: Epoch;
  /** The offset after the last batch. */
  readonly endOffset: Offset;
}

export interface DurableEndsOptions {
  readonly files: Files;
  readonly crc32c: Crc32c;
  /** A log directory that no broker has open. */
  readonly directory: string;
  /** Default: the number that a broker uses. */
  readonly journalFileCount?: number;
}

/**
 * Returns the end of each log according to the checkpoint and the journal, and changes nothing.
 * After a power loss, acknowledged records may be only in the journal, and even a log's directory
 * may be missing. The result omits corrupt logs, and is empty if the checkpoint is corrupt. Rejects
 * with FileError.
 */
export async function readDurableEnds(options: DurableEndsOptions): Promise<DurableEnd[]> {
  const { files, crc32c, directory, journalFileCount = defaultLimits.journalFileCount } = options;
  const checkpoint = await readCheckpoint(files, directory);
  if ("corruption" in checkpoint) return [];
  const journal = { files, directory, fileCount: journalFileCount };
  const groups = checkpoint.isClean ? [] : (await scanJournal(journal, checkpoint)).groups;
  const deleted = new Set(deletedByName(await files.list(directory)).map(partitionKey));
  const cache = new FileCache(files, journalFileCount);
  try {
    const ends: DurableEnd[] = [];
    for (const plan of planRecovery(checkpoint, groups).logs) {
      if (plan.state.corruption !== null || deleted.has(partitionKey(plan.id))) continue;
      ends.push(await endOf(plan, { cache, crc32c }));
    }
    return ends;
  } finally {
    await cache.closeAll();
  }
}

async function endOf(
  { id, state, appends, truncation }: LogPlan,
  ports: { readonly cache: FileCache; readonly crc32c: Crc32c },
): Promise<DurableEnd> {
  const epochs = [...state.epochs.entries];
  let { endOffset } = state;
  for (const { group, entry, isSurelyDurable } of appends) {
    const recordSet = await readJournaledAppend(ports, group, entry);
    // The torn last group was never acknowledged.
    if (recordSet === null && !isSurelyDurable) break;
    if (recordSet !== null) epochs.push(...epochsIn(recordSet.bytes, endOffset));
    endOffset = entry.nextOffset;
  }
  if (truncation?.isReset === true) return { ...id, leaderEpoch: -1, endOffset: truncation.offset };
  endOffset = Math.min(endOffset, truncation?.offset ?? endOffset);
  const leaderEpoch = epochs.findLast(({ start }) => start < endOffset)?.epoch ?? -1;
  return { ...id, leaderEpoch, endOffset };
}
