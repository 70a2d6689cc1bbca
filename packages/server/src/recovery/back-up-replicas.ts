import fs from "node:fs";
import { dirname, join } from "node:path";
import type { LogSink, NodeId, Offset } from "@sordini/base";
import { type Files, parseSegmentName, withFile } from "@sordini/storage";
import { NodeFiles, withFileErrors } from "../files-node.ts";

/** A range of a follower's log that the leader of a rebuilt partition may lack. */
export interface RecordsAtRisk {
  /** The directory of the follower's log. */
  readonly path: string;
  readonly leader: NodeId;
  readonly fromOffset: Offset;
  /** The end of the range (exclusive). */
  readonly toOffset: Offset;
}

/**
 * Durably copies the segments that hold these records to `<path>.<time>-backup`, which brokers
 * ignore, and logs a warning for each backup. The followers may delete the originals once they
 * start, so the backups keep a wrong choice of leader from destroying records (docs/adr/0073).
 *
 * The copies have temporary names until all are complete. If one fails, the function removes them
 * and rejects with FileError.
 */
export async function backUpReplicas(
  ranges: readonly RecordsAtRisk[],
  log: LogSink,
): Promise<void> {
  const files = new NodeFiles();
  try {
    for (const range of ranges) await copySegments(files, range);
  } catch (error) {
    // The original error is more useful than one from the cleanup.
    await Promise.allSettled(ranges.map(({ path }) => files.remove(temporaryPathOf(path))));
    throw error;
  }
  for (const range of ranges) {
    const path = `${range.path}.${Date.now()}-backup`;
    await files.rename({ from: temporaryPathOf(range.path), to: path });
    await files.syncDirectory(dirname(path));
    log.warn("Backed up records that the new leader may lack", { ...range, path });
  }
}

async function copySegments(files: Files, { path, fromOffset }: RecordsAtRisk): Promise<void> {
  const segments = (await files.list(path)).flatMap(({ name }) => {
    const parsed = parseSegmentName(name);
    return parsed?.kind === "log" ? [{ name, baseOffset: parsed.baseOffset }] : [];
  });
  const baseOffsets = segments.map(({ baseOffset }) => baseOffset).toSorted((a, b) => a - b);
  const firstBaseOffset = baseOffsets.findLast((each) => each <= fromOffset) ?? 0;
  const backup = temporaryPathOf(path);
  await files.remove(backup); // A killed recovery may have left an incomplete copy.
  await files.makeDirectory(backup);
  for (const { name, baseOffset } of segments) {
    if (baseOffset < firstBaseOffset) continue;
    const copy = join(backup, name);
    await withFileErrors(copy, () =>
      fs.promises.copyFile(join(path, name), copy, fs.constants.COPYFILE_FICLONE),
    );
    await withFile(files, { path: copy, mode: "write" }, (file) => file.sync());
  }
  await files.syncDirectory(backup);
}

function temporaryPathOf(logPath: string): string {
  return `${logPath}.backup.tmp`;
}
