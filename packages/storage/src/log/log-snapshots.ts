import { ByteReader, ByteWriter, type EpochHistory, type Offset } from "@sordini/base";
import { snapshotsKeptMax } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError, readWhole, withFile } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { LogConfig, LogSnapshot, SnapshotRewind } from "../types.ts";
import { isUnreadable } from "./bad-sectors.ts";
import type { SegmentIndexPoint, LogReader } from "./log-reader.ts";

/** The properties of a log that a snapshot is validated against. */
interface SnapshottedLog {
  readonly logStart: Offset;
  readonly logEnd: Offset;
  readonly writtenEnd: Offset;
  readonly durableEnd: Offset;
  readonly cleanedEnd: Offset;
  readonly config: LogConfig;
  readonly epochs: EpochHistory;
  readonly owner: { readonly online: boolean };
}

/**
 * Stores state that was derived from a log's records, such as producer state, next to its segments.
 * After a restart only the later records need replaying, and the effect of deleted ones is kept.
 *
 * A snapshot contains its end offset and the epoch of its last record. No two leaders share an
 * epoch, and none writes an offset twice, so this pair identifies one log prefix (I20), and neither
 * the checkpoint nor the journal has to track these files. A snapshot that ends at the log start is
 * trusted, because only committed records are deleted. A log that restarts at a later offset gets a
 * snapshot from its leader. A crash may lose the index, so a snapshot also stores the file position
 * at which replay continues.
 *
 * Nothing else remembers the producers of deleted records, so each snapshot is stored in two files.
 * A load replaces a corrupt or missing one with the other.
 */
export class LogSnapshots {
  readonly #ports: Pick<StoragePorts, "files" | "timers" | "crc32c">;
  readonly #path: string;
  readonly #log: SnapshottedLog;
  readonly #reader: LogReader;
  /**
   * The snapshots that `store` has left, or null after any other change, even a failed one. Each
   * new segment stores a snapshot, and listing the directory costs as much as it has segments.
   */
  #storedEnds: readonly Offset[] | null = null;

  constructor(
    ports: Pick<StoragePorts, "files" | "timers" | "crc32c">,
    options: { readonly path: string; readonly log: SnapshottedLog; readonly reader: LogReader },
  ) {
    this.#ports = ports;
    this.#path = options.path;
    this.#log = options.log;
    this.#reader = options.reader;
  }

  /**
   * Stores a snapshot durably. It does nothing if `end` is outside the durable part of the log, for
   * example after a truncation.
   */
  async store(end: Offset, content: Iterable<Uint8Array>): Promise<void> {
    const { logStart, durableEnd } = this.#log;
    if (end <= logStart || end > durableEnd) return;
    const epoch = this.#log.epochs.epochOf(end - 1);
    const known = this.#storedEnds;
    await this.#write(encodeHeader({ end, epoch }, this.#reader.pointBefore(end)), end, content);
    const others = (known ?? (await this.#ends())).filter((other) => other !== end);
    const kept = await this.#removeAllButFallback(others);
    this.#storedEnds = [end, ...kept].toSorted((a, b) => b - a);
  }

  /**
   * Stores a snapshot from the leader. Until the log reaches it, only `load({ ahead })` finds it.
   */
  async storeAhead({ end, epoch, content }: LogSnapshot): Promise<void> {
    await this.#write(encodeHeader({ end, epoch }, noPosition), end, [content]);
  }

  /**
   * Durably removes the snapshots that end above `offset` and at or below `upTo`. Call it before
   * their records are truncated: afterwards `load` could not tell them from a snapshot that the
   * leader has sent ahead of its records. With `rewind`, the effect of deleted records is kept.
   */
  async removeAbove(
    offset: Offset,
    {
      upTo = Infinity,
      rewind,
    }: { readonly upTo?: Offset; readonly rewind?: SnapshotRewind | undefined } = {},
  ): Promise<void> {
    const ends = (await this.#ends()).filter((end) => end > offset && end <= upTo);
    if (ends.length > 0 && rewind !== undefined) await this.#keepOneUpTo(offset, rewind);
    for (const end of ends) await this.#remove(end);
    // The sync is needed even if none was found: a killed process may not have synced its removal.
    await this.#ports.files.syncDirectory(this.#path);
  }

  /** Returns true if only snapshots that end above `offset` cover the deleted records. */
  async needsOneAbove(offset: Offset): Promise<boolean> {
    const { logStart, logEnd } = this.#log;
    if (logStart === 0 || offset >= logEnd) return false;
    const oldest = (await this.#ends()).findLast((end) => end >= logStart);
    return oldest !== undefined && oldest > offset && oldest <= logEnd;
  }

  /**
   * Returns the latest valid snapshot, or null. With `ahead` it may end beyond the log end.
   *
   * It skips a snapshot with a bad sector only if a replay can make up for it. Suppose that the one
   * at offset 40 is unreadable. An older one at 20 will do while the log has every batch from 20 to
   * 40. Once the log starts at 21, it rejects with the read error rather than forget a producer.
   */
  async load({ ahead }: { readonly ahead: boolean }): Promise<LogSnapshot | null> {
    let snapshot: LogSnapshot | null = null;
    let unreadable: { readonly end: Offset; readonly error: FileError } | undefined;
    for (const end of await this.#ends()) {
      if (end < this.#log.logStart || (end > this.#log.writtenEnd && !ahead)) continue;
      const read = await this.#read(end);
      if (read instanceof FileError) unreadable ??= { end, error: read };
      else snapshot = read;
      if (snapshot !== null) break;
    }
    if (unreadable === undefined) return snapshot;
    // With null, the caller might store no snapshot before it deletes the batches for that replay.
    snapshot ??= { end: 0, epoch: -1, content: new Uint8Array(0) };
    if (this.#hasAllBatches(snapshot.end, unreadable.end)) return snapshot;
    throw unreadable.error;
  }

  /** A compacted log never qualifies, because its cleaner may remove batches during the replay. */
  #hasAllBatches(from: Offset, end: Offset): boolean {
    const { logStart, logEnd, cleanedEnd, config } = this.#log;
    return config.compaction === null && Math.max(logStart, cleanedEnd) <= from && end <= logEnd;
  }

  /** Rewinds the oldest valid snapshot to the log start, unless it ends at or below `offset`. */
  async #keepOneUpTo(offset: Offset, rewind: SnapshotRewind): Promise<void> {
    const { logStart, epochs } = this.#log;
    if (logStart === 0) return;
    for (const end of (await this.#ends()).toReversed()) {
      const oldest = end < logStart ? null : await this.#read(end);
      if (oldest instanceof FileError) throw oldest;
      if (oldest === null) continue;
      if (end <= offset) return;
      // Only a follower that copies a batch which spans the log start compares this epoch.
      const header = encodeHeader({ end: logStart, epoch: epochs.epochOf(logStart) }, noPosition);
      return this.#write(header, logStart, await rewind(oldest, logStart));
    }
  }

  async #write(header: Uint8Array, end: Offset, content: Iterable<Uint8Array>): Promise<void> {
    const { timers, crc32c } = this.#ports;
    this.#storedEnds = null;
    const chunks = [header];
    let crc = crc32c(header);
    for (const bytes of content) {
      chunks.push(bytes);
      crc = crc32c(bytes, crc);
      // This is not background work, because a truncation or a new leader's load waits for it.
      await yieldToEventLoop(timers);
    }
    await this.#replace(this.#pathsOf(end), [...chunks, new ByteWriter(4).uint32(crc).written]);
  }

  async #replace(paths: readonly string[], chunks: readonly Uint8Array[]): Promise<void> {
    const { files } = this.#ports;
    for (const path of paths) {
      // A snapshot may replace one with the same end, and a crash must leave one of the two.
      const temporary = `${this.#path}/unfinished${path.slice(path.lastIndexOf("."))}`;
      await withFile(files, { path: temporary, mode: "replace" }, async (file) => {
        let position = 0;
        for (const bytes of chunks) {
          await file.write([bytes], position);
          position += bytes.length;
        }
        await file.sync();
      });
      await files.rename({ from: temporary, to: path });
    }
    await files.syncDirectory(this.#path);
  }

  /** Reads the snapshot at `end`. Without a valid file, returns a bad sector's error, or null. */
  async #read(end: Offset): Promise<LogSnapshot | FileError | null> {
    let valid: Uint8Array | undefined;
    let diskError: FileError | undefined;
    const invalid: string[] = [];
    for (const path of this.#pathsOf(end)) {
      const bytes = await readWhole(this.#ports.files, path).catch((error: unknown) => {
        if (!isUnreadable(error)) throw error;
        if (error.code === "EIO") diskError = error;
        return new Uint8Array(0);
      });
      if (this.#decode(bytes, end) === null) invalid.push(path);
      else valid ??= bytes;
    }
    if (valid === undefined) return diskError ?? null;
    if (invalid.length > 0 && this.#log.owner.online) await this.#replace(invalid, [valid]);
    return this.#decode(valid, end);
  }

  /** Returns null if the file is corrupt or does not match the log. */
  #decode(bytes: Uint8Array, end: Offset): LogSnapshot | null {
    const body = bytes.subarray(0, -4);
    if (body.length < headerBytes) return null;
    const isIntact = new ByteReader(bytes, body.length).uint32() === this.#ports.crc32c(body);
    const reader = new ByteReader(body);
    if (!isIntact || reader.uint32() !== magic || reader.int64() !== end) return null;
    const epoch = reader.int32();
    const [segmentBase, offset, position] = [reader.int64(), reader.int64(), reader.uint32()];
    // These may have changed during the read.
    const { logStart, logEnd, writtenEnd, epochs } = this.#log;
    // Batches that are only in memory count too, because the caller replays them after `end`.
    const isInLog = logStart < end && end <= logEnd;
    if (isInLog && epochs.epochOf(end - 1) !== epoch) return null;
    // Epochs only increase, so this snapshot covers truncated records and can never match again.
    if (end > logEnd && epochs.epochOf(logEnd - 1) > epoch) return null;
    if (end < writtenEnd) this.#reader.hintPosition(end, { segmentBase, offset, position });
    return { end, epoch, content: body.subarray(reader.position) };
  }

  #pathsOf(end: Offset): readonly string[] {
    const path = `${this.#path}/${String(end).padStart(20, "0")}.producers`;
    return [path, `${path}-copy`];
  }

  async #remove(end: Offset): Promise<void> {
    this.#storedEnds = null;
    for (const path of this.#pathsOf(end)) await this.#ports.files.remove(path);
  }

  /** Keeps and returns the latest of `others`, in case the snapshot just stored becomes corrupt. */
  async #removeAllButFallback(others: readonly Offset[]): Promise<Offset[]> {
    const isBeyondEnd = (end: Offset) => end > this.#log.writtenEnd;
    const kept = others.filter((end) => !isBeyondEnd(end)).slice(0, snapshotsKeptMax - 1);
    for (const end of others) {
      if (!kept.includes(end)) await this.#remove(end);
    }
    return kept;
  }

  /** Returns the end offsets of all snapshot files, in descending order. */
  async #ends(): Promise<Offset[]> {
    const names = (await this.#ports.files.list(this.#path)).map(({ name }) => name);
    const ends = names.flatMap((name) => {
      const match = snapshotName.exec(name);
      return match === null ? [] : [Number(match[1])];
    });
    return [...new Set(ends)].toSorted((a, b) => b - a);
  }
}

/** Matches the name of a snapshot file, and captures its end offset. */
export const snapshotName = /^(\d{20})\.producers(?:-copy)?$/;

const magic = 0x53_52_50_33;
const headerBytes = 36;
const noPosition = { segmentBase: -1, offset: 0, position: 0 };

/**
 * Encodes the header: the log prefix that the snapshot covers, and the position that follows it.
 */
function encodeHeader(
  { end, epoch }: Pick<LogSnapshot, "end" | "epoch">,
  { segmentBase, offset, position }: SegmentIndexPoint,
): Uint8Array {
  const writer = new ByteWriter(headerBytes).uint32(magic).int64(end).int32(epoch);
  return writer.int64(segmentBase).int64(offset).uint32(position).written;
}
