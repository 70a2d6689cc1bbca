import { ByteReader, ByteWriter, type EpochHistory, type Offset } from "@sordini/base";
import { snapshotsKeptMax } from "../limits.ts";
import { yieldToEventLoop } from "../ports/event-loop.ts";
import { readWhole, withFile } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { LogSnapshot } from "../types.ts";
import type { FarPoint, LogReader } from "./log-reader.ts";

/** The log as far as a snapshot must fit it. */
interface FittedLog {
  readonly logStart: Offset;
  readonly logEnd: Offset;
  readonly writtenEnd: Offset;
  readonly durableEnd: Offset;
  readonly epochs: EpochHistory;
}

/**
 * Stores state that was derived from a log's records, in files beside its segments. A reader then
 * replays only the rest of the log, and still knows the effect of records that have been deleted.
 *
 * A snapshot proves that it belongs to the log: it names the end of what it covers and the epoch of
 * the last record there. No two leaders share an epoch, and none writes an offset twice, so the two
 * identify one prefix (I20). Neither the checkpoint nor the journal therefore knows these files. A
 * snapshot that ends at the log start is trusted, since only committed records are deleted. A log
 * that restarts at a later offset gets a snapshot from its leader. An index may be lost in a crash,
 * so a snapshot also says where the rest of the log begins.
 */
export class LogSnapshots {
  readonly #ports: Pick<StoragePorts, "files" | "timers" | "crc32c">;
  readonly #path: string;
  readonly #log: FittedLog;
  readonly #reader: LogReader;

  constructor(
    ports: Pick<StoragePorts, "files" | "timers" | "crc32c">,
    options: { readonly path: string; readonly log: FittedLog; readonly reader: LogReader },
  ) {
    this.#ports = ports;
    this.#path = options.path;
    this.#log = options.log;
    this.#reader = options.reader;
  }

  /**
   * Durable when it resolves. Nothing is stored of a log that was cut below `end` meanwhile, or is
   * not durable there.
   */
  async store(end: Offset, content: Iterable<Uint8Array>): Promise<void> {
    const { logStart, durableEnd } = this.#log;
    if (end <= logStart || end > durableEnd) return;
    const epoch = this.#log.epochs.epochOf(end - 1);
    await this.#write(headOf({ end, epoch }, this.#reader.pointBefore(end)), end, content);
    await this.#removeOthers(end);
  }

  /** Keeps one for when the log is that long: until then only `load` with `ahead` finds it. */
  async expect({ end, epoch, content }: LogSnapshot): Promise<void> {
    const nowhere = { segmentBase: -1, offset: 0, position: 0 };
    await this.#write(headOf({ end, epoch }, nowhere), end, [content]);
  }

  /**
   * Durably removes the snapshots that end above `offset` and at or below `upTo`. Call it before
   * their records are truncated: afterwards `load` could not tell them from a snapshot that the
   * leader has sent ahead of its records.
   */
  async removeAbove(offset: Offset, { upTo = Infinity } = {}): Promise<void> {
    const ends = (await this.#ends()).filter((end) => end > offset && end <= upTo);
    for (const end of ends) await this.#ports.files.remove(this.#pathOf(end));
    // The sync is needed even if none was found: a killed process may not have synced its removal.
    await this.#ports.files.syncDirectory(this.#path);
  }

  /** The newest that fits, or that the log is not as long as yet; null when there is none. */
  async load({ ahead }: { readonly ahead: boolean }): Promise<LogSnapshot | null> {
    for (const end of await this.#ends()) {
      if (end < this.#log.logStart || (end > this.#log.writtenEnd && !ahead)) continue;
      const snapshot = await this.#read(end);
      if (snapshot !== null) return snapshot;
    }
    return null;
  }

  async #write(head: Uint8Array, end: Offset, content: Iterable<Uint8Array>): Promise<void> {
    const { files, timers, crc32c } = this.#ports;
    // A snapshot may replace one with the same end, and a crash must leave one of the two.
    const temporary = `${this.#path}/unfinished.producers`;
    await withFile(files, { path: temporary, mode: "replace" }, async (file) => {
      await file.write([head], 0);
      let position = head.length;
      let crc = crc32c(head);
      for (const bytes of content) {
        await file.write([bytes], position);
        position += bytes.length;
        crc = crc32c(bytes, crc);
        await yieldToEventLoop(timers); // there may be much to encode
      }
      await file.write([new ByteWriter(4).uint32(crc).written], position);
      await file.sync();
    });
    await files.rename({ from: temporary, to: this.#pathOf(end) });
    await files.syncDirectory(this.#path);
  }

  /** The snapshot up to `end`, if it is whole and of this log. */
  async #read(end: Offset): Promise<LogSnapshot | null> {
    const bytes = await readWhole(this.#ports.files, this.#pathOf(end));
    const body = bytes.subarray(0, -4);
    if (body.length < headBytes) return null;
    const isWhole = new ByteReader(bytes, body.length).uint32() === this.#ports.crc32c(body);
    const reader = new ByteReader(body);
    if (!isWhole || reader.uint32() !== magic || reader.int64() !== end) return null;
    const epoch = reader.int32();
    const [segmentBase, offset, position] = [reader.int64(), reader.int64(), reader.uint32()];
    const { logStart, logEnd, writtenEnd, epochs } = this.#log; // as it is now
    // Batches that are only in memory count too, because the caller replays them after `end`.
    const isThere = logStart < end && end <= logEnd;
    if (isThere && epochs.epochOf(end - 1) !== epoch) return null;
    // Epochs only rise: it is of records that were cut away, and the log will never fit it.
    if (end > logEnd && epochs.epochOf(logEnd - 1) > epoch) return null;
    if (end < writtenEnd) this.#reader.expect(end, { segmentBase, offset, position });
    return { end, epoch, content: body.subarray(reader.position) };
  }

  #pathOf(end: Offset): string {
    return `${this.#path}/${String(end).padStart(20, "0")}.producers`;
  }

  /** Another one is kept as well, in case that this one is damaged: the newest there is. */
  async #removeOthers(stored: Offset): Promise<void> {
    const others = (await this.#ends()).filter((end) => end !== stored);
    const isCutAway = (end: Offset) => end > this.#log.writtenEnd;
    const kept = others.filter((end) => !isCutAway(end)).slice(0, snapshotsKeptMax - 1);
    for (const end of others) {
      if (!kept.includes(end)) await this.#ports.files.remove(this.#pathOf(end));
    }
  }

  /** Of all that there are, the newest first. */
  async #ends(): Promise<Offset[]> {
    const names = (await this.#ports.files.list(this.#path)).map(({ name }) => name);
    const ends = names.flatMap((name) => {
      const match = /^(\d{20})\.producers$/.exec(name);
      return match === null ? [] : [Number(match[1])];
    });
    return ends.toSorted((a, b) => b - a);
  }
}

const magic = 0x53_52_50_33;
const headBytes = 36;

/** The proof, and where the rest of the log begins. */
function headOf(
  { end, epoch }: Pick<LogSnapshot, "end" | "epoch">,
  { segmentBase, offset, position }: FarPoint,
): Uint8Array {
  const proof = new ByteWriter(headBytes).uint32(magic).int64(end).int32(epoch);
  return proof.int64(segmentBase).int64(offset).uint32(position).written;
}
