import { ByteReader, ByteWriter, partitionKey, type PartitionKey, type Timer } from "@sordini/base";
import { shouldYield } from "../journal/checkpoint.ts";
import { readLogId, writeLogId } from "../journal/log-state.ts";
import { highWatermarkDelayMsMin } from "../limits.ts";
import type { SegmentedLog, SharedByLogs } from "../log/segmented-log.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { FileError, isExhaustion, readWhole, replaceFile, withFile } from "../ports/files.ts";

export const highWatermarksFileName = "high-watermarks";

/** An entry has a log id, an offset, its epoch and the `endedEpoch`. A CRC-32C follows it. */
const entryBytes = 26 + 8 + 4 + 4;
const entryWithCrcBytes = entryBytes + 4;

/**
 * Stores the high watermarks of a directory's logs in the background.
 *
 * An entry says that a leader epoch's records below an offset were committed. That stays true
 * whatever happens to the log, so a stale entry is harmless, and a lost one only lowers a lower
 * bound. The file can therefore be overwritten in place, independently of the journal.
 *
 * Only the last write of a process includes the `endedEpoch`, because no later process resumes it.
 */
export class HighWatermarkFile {
  readonly #shared: SharedByLogs;
  readonly #logs: ReadonlyMap<PartitionKey, SegmentedLog>;
  readonly #path: string;
  /** The encoded entries, so that an idle log costs only a copy. */
  readonly #entries = new WeakMap<SegmentedLog, { committedEnd: number; bytes: Uint8Array }>();
  #timer: Timer | null = null;
  #writing: Promise<void> = Promise.resolve();
  #isDirty = false;
  #isClosed = false;
  /** The size of the file that this process has written, or -1. */
  #sizeBytes = -1;

  constructor(shared: SharedByLogs, logs: ReadonlyMap<PartitionKey, SegmentedLog>) {
    this.#shared = shared;
    this.#logs = logs;
    this.#path = `${shared.directory}/${highWatermarksFileName}`;
  }

  /** Gives the logs their stored high watermarks. An unreadable file is only logged. */
  async load(): Promise<void> {
    const { files, crc32c } = this.#shared;
    const bytes = await readWhole(files, this.#path).catch((error: unknown) => {
      if (!(error instanceof FileError)) throw error;
      this.#warn(error);
      return new Uint8Array(0);
    });
    for (let at = 0; at + entryWithCrcBytes <= bytes.length; at += entryWithCrcBytes) {
      const entry = bytes.subarray(at, at + entryBytes);
      if (new ByteReader(bytes, at + entryBytes).uint32() !== crc32c(entry)) continue;
      const reader = new ByteReader(entry);
      const log = this.#logs.get(partitionKey(readLogId(reader)))?.contents;
      if (log === undefined) continue;
      const [offset, epoch, endedEpoch] = [reader.int64(), reader.int32(), reader.int32()];
      const found = log.epochs.endOf({ epoch, logEnd: log.logEnd });
      if (found.epoch === epoch) log.committedEnd = Math.max(0, Math.min(offset, found.end));
      if (log.committedEnd === offset) log.endedEpoch = endedEpoch;
    }
  }

  /** Schedules a write. The delay grows with the number of logs, which bounds the cost. */
  noteChanged(): void {
    this.#isDirty = true;
    if (this.#timer !== null || this.#isClosed) return;
    const delayMs = Math.max(highWatermarkDelayMsMin, this.#logs.size);
    this.#timer = this.#shared.timers.after(delayMs, () => {
      this.#writing = this.#write().then(() => {
        this.#timer = null;
        if (this.#isDirty) this.noteChanged();
      });
    });
  }

  /** Writes the latest values, and schedules no further writes. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    await this.#writing;
    const hasUncommittedTail = [...this.#logs.values()].some(
      (log) => log.endedEpoch >= 0 && log.committedEnd < log.logEnd,
    );
    if (this.#isDirty || hasUncommittedTail) await this.#write();
  }

  async #write(): Promise<void> {
    const { files, directory, commits } = this.#shared;
    this.#isDirty = false;
    const bytes = await this.#encode();
    // After a restart on a full disk, these values tell a leader which records it may delete.
    if (commits.outage === "failed") return;
    try {
      if (bytes.length === this.#sizeBytes) await this.#overwrite(bytes);
      else await replaceFile(files, { directory, name: highWatermarksFileName, bytes });
      this.#sizeBytes = bytes.length;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.#sizeBytes = -1;
      if (isExhaustion(error) || error.code === "ENOENT") this.#warn(error);
      else commits.goOffline(error);
    }
  }

  #overwrite(bytes: Uint8Array): Promise<void> {
    return withFile(this.#shared.files, { path: this.#path, mode: "write" }, async (file) => {
      await file.write([bytes], 0);
      await file.sync();
    });
  }

  async #encode(): Promise<Uint8Array> {
    const logs = [...this.#logs.values()];
    const bytes = new Uint8Array(logs.length * entryWithCrcBytes);
    for (const [index, log] of logs.entries()) {
      bytes.set(this.#entryOf(log), index * entryWithCrcBytes);
      if (shouldYield(index)) await yieldToEventLoop(this.#shared.timers);
    }
    return bytes;
  }

  #entryOf(log: SegmentedLog): Uint8Array {
    const { committedEnd } = log;
    const known = this.#entries.get(log);
    const endedEpoch = this.#isClosed ? log.endedEpoch : -1;
    if (known?.committedEnd === committedEnd && endedEpoch < 0) return known.bytes;
    const writer = new ByteWriter(entryWithCrcBytes);
    writeLogId(writer, log.id);
    writer
      .int64(committedEnd)
      .int32(log.epochs.epochOf(committedEnd - 1))
      .int32(endedEpoch);
    const bytes = writer.uint32(this.#shared.crc32c(writer.written)).written;
    this.#entries.set(log, { committedEnd, bytes });
    return bytes;
  }

  #warn({ message: reason }: FileError): void {
    this.#shared.log.warn("Cannot access the stored high watermarks", { path: this.#path, reason });
  }
}
