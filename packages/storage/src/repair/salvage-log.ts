import {
  type Clock,
  type Crc32c,
  type Epoch,
  EpochHistory,
  type Offset,
  viewOf,
} from "@sordini/base";
import {
  batchOverheadBytes,
  leaderEpochAt,
  maxTimestampAt,
  recordCountAtByte,
  stampBatch,
} from "@sordini/records";
import { fillerBatch } from "../cleaning/fillers.ts";
import { type LogState, type SegmentState } from "../journal/log-state.ts";
import { segmentOffsetsLimit } from "../limits.ts";
import { readUntilError } from "../log/bad-sectors.ts";
import { parseSegmentName, segmentPath } from "../log/names.ts";
import { type File, type Files, withFile } from "../ports/files.ts";
import type { OffsetRange } from "../types.ts";
import type { RepairReport } from "../directory-types.ts";
import { type SalvagedBatch, salvageBatches } from "./salvage-batches.ts";

interface RepairOptions {
  readonly files: Files;
  readonly crc32c: Crc32c;
  readonly clock: Clock;
  /** The log's directory. */
  readonly from: string;
  /** The directory for the repaired files, or null for a dry run. */
  readonly to: string | null;
  /** The last known state. Its epochs and end offset are trusted, but its segment list is not. */
  readonly state: LogState;
}

/**
 * Copies the readable batches of a log into a new, valid log. Each lost range becomes an empty
 * batch, as after compaction, so that no offset changes or is reused and consumers skip the range.
 */
export async function salvageLog(
  options: RepairOptions,
): Promise<{ readonly report: RepairReport; readonly state: LogState }> {
  return new Salvage(options).run();
}

class Salvage {
  readonly #options: RepairOptions;
  readonly #segments: SegmentState[] = [];
  readonly #lostRanges: OffsetRange[] = [];
  #epochs = EpochHistory.empty;
  #next: Offset = 0;
  #keptBatches = 0;
  #keptBytes = 0;

  constructor(options: RepairOptions) {
    this.#options = options;
  }

  async run(): Promise<{ readonly report: RepairReport; readonly state: LogState }> {
    const { state, files, to } = this.#options;
    const sources = await this.#sources();
    const first = sources[0]?.baseOffset ?? state.endOffset;
    this.#next = first;
    if (to !== null) await files.makeDirectory(to);
    for (const [index, source] of sources.entries()) {
      await this.#segment({ ...source, next: sources[index + 1] });
    }
    this.#beginLastEpoch();
    const logStart = Math.max(state.logStart, first);
    if (first > state.logStart) this.#lostRanges.unshift({ from: state.logStart, to: first });
    if (to !== null) await files.syncDirectory(to);
    const { id } = state;
    const epochs = this.#epochs;
    const segments = this.#segments;
    const endOffset = this.#next;
    return {
      report: {
        logStart,
        endOffset,
        lostRanges: this.#lostRanges,
        keptBatches: this.#keptBatches,
        keptBytes: this.#keptBytes,
      },
      state: {
        id,
        logStart,
        endOffset,
        epochs,
        segments,
        truncation: null,
        corruption: null,
        cleanedEnd: 0,
        lostRanges: [...this.#lostRanges],
      },
    };
  }

  /**
   * Selects one file per base offset. An interrupted cleaning leaves two generations, and the newer
   * one may be incomplete. The older one is used unless the log's state refers to the newer one.
   */
  async #sources(): Promise<readonly Source[]> {
    const { files, from, state } = this.#options;
    const found = new Map<Offset, Source>();
    for (const { name, sizeBytes } of await files.list(from)) {
      const parsed = parseSegmentName(name);
      if (parsed?.kind !== "log") continue;
      const { baseOffset, generation } = parsed;
      const known = state.segments.find((each) => each.baseOffset === baseOffset)?.generation;
      const other = found.get(baseOffset);
      const isBetter = generation === known || generation < (other?.generation ?? Infinity);
      if (other !== undefined && (other.generation === known || !isBetter)) continue;
      found.set(baseOffset, { baseOffset, generation, path: `${from}/${name}`, sizeBytes });
    }
    return [...found.values()].toSorted((a, b) => a.baseOffset - b.baseOffset);
  }

  /** Salvages one segment, and pads it up to the next segment or the log's known end. */
  async #segment(source: Source & { readonly next: Source | undefined }): Promise<void> {
    const { files, crc32c, clock, to, state } = this.#options;
    const { path, baseOffset, sizeBytes, next } = source;
    const nextBase = next?.baseOffset;
    const range = {
      from: this.#next,
      to: nextBase ?? Number.MAX_SAFE_INTEGER,
      knownEnd: nextBase ?? state.endOffset,
      epochBefore: this.#epochs.lastEpoch,
      epochAfter: next === undefined ? state.epochs.lastEpoch : await this.#firstEpoch(next.path),
    };
    const out = new RepairedSegment(baseOffset, clock.wallMs());
    const salvage = async (target: File | null): Promise<void> => {
      await withFile(files, { path, mode: "read" }, async (file) => {
        for await (const batch of salvageBatches({ file, sizeBytes, crc32c }, range)) {
          await this.#fillTo(batch.baseOffset, out, target);
          await this.#keep(batch, out, target);
        }
      });
      await this.#fillTo(range.knownEnd, out, target);
      await target?.sync();
    };
    if (to === null) await salvage(null);
    else {
      const target = segmentPath(to, { baseOffset, generation: 0, kind: "log" });
      await withFile(files, { path: target, mode: "create" }, salvage);
    }
    this.#segments.push(out.state);
  }

  /** Returns the leader epoch of a segment's first batch, or -1 if it cannot be read. */
  async #firstEpoch(path: string): Promise<Epoch> {
    const { files } = this.#options;
    const { bytes: head } = await withFile(files, { path, mode: "read" }, (file) =>
      readUntilError(file, { position: 0, length: batchOverheadBytes }),
    );
    return head.length < batchOverheadBytes ? -1 : leaderEpochAt(head, 0);
  }

  /** Recovers the latest epoch if it wrote nothing, in which case no batch records it (B29). */
  #beginLastEpoch(): void {
    const last = this.#options.state.epochs.entries.at(-1);
    if (last === undefined || last.start !== this.#next) return;
    if (last.epoch > this.#epochs.lastEpoch) this.#epochs = this.#epochs.assign(last);
  }

  async #fillTo(offset: Offset, out: RepairedSegment, target: File | null): Promise<void> {
    while (this.#next < offset) {
      const from = this.#next;
      const to = Math.min(offset, from + segmentOffsetsLimit, this.#nextEpochStart(from));
      const epoch = Math.max(this.#epochs.lastEpoch, 0);
      const bytes = fillerBatch({ from, to, epoch }, this.#options.crc32c);
      await this.#write(bytes, { from, to }, { out, target });
      this.#addLostRange({ from, to });
    }
  }

  /**
   * Returns the start of the first leader epoch after `offset`. A batch has only one epoch, so an
   * empty batch that fills a gap must not extend into the next epoch. The repaired log
   * would otherwise appear to diverge from the other replicas.
   */
  #nextEpochStart(offset: Offset): Offset {
    const next = this.#options.state.epochs.entries.find(({ start }) => start > offset);
    return next?.start ?? Number.MAX_SAFE_INTEGER;
  }

  /**
   * Keeps a batch. An empty one is reported as lost, because an earlier repair may have written it,
   * unless it lies in the compacted part of the log.
   */
  async #keep(
    { bytes, baseOffset, nextOffset }: SalvagedBatch,
    out: RepairedSegment,
    target: File | null,
  ): Promise<void> {
    const range = { from: baseOffset, to: nextOffset };
    await this.#write(bytes, range, { out, target });
    if (viewOf(bytes).getInt32(recordCountAtByte) === 0) {
      if (baseOffset >= this.#options.state.cleanedEnd) this.#addLostRange(range);
      return;
    }
    this.#keptBatches += 1;
    this.#keptBytes += bytes.length;
  }

  /** Adds a range to the report, and merges it with the previous one if they are adjacent. */
  #addLostRange({ from, to }: OffsetRange): void {
    const adjacent = this.#lostRanges.at(-1)?.to === from ? this.#lostRanges.pop() : undefined;
    this.#lostRanges.push({ from: adjacent?.from ?? from, to });
  }

  /** Writes a batch. Its epoch comes from the log's history if possible, and never decreases. */
  async #write(
    bytes: Uint8Array,
    { from, to }: OffsetRange,
    { out, target }: { readonly out: RepairedSegment; readonly target: File | null },
  ): Promise<void> {
    const { epochs, endOffset } = this.#options.state;
    const known = from < endOffset ? epochs.epochOf(from) : -1;
    const before = Math.max(this.#epochs.lastEpoch, 0);
    const leaderEpoch = Math.max(known >= 0 ? known : leaderEpochAt(bytes, 0), before);
    stampBatch(bytes, 0, { baseOffset: from, leaderEpoch });
    this.#epochs = this.#epochs.assign({ epoch: leaderEpoch, start: this.#next });
    await target?.write([bytes], out.sizeBytes);
    out.add(bytes);
    this.#next = to;
  }
}

/** A segment file of the corrupt log. */
interface Source {
  readonly baseOffset: Offset;
  readonly generation: number;
  readonly path: string;
  readonly sizeBytes: number;
}

/** A segment of the repaired log. */
class RepairedSegment {
  readonly #baseOffset: Offset;
  readonly #createdMs: number;
  #maxTimestamp = -1;
  sizeBytes = 0;

  constructor(baseOffset: Offset, createdMs: number) {
    this.#baseOffset = baseOffset;
    this.#createdMs = createdMs;
  }

  add(bytes: Uint8Array): void {
    this.sizeBytes += bytes.length;
    this.#maxTimestamp = Math.max(this.#maxTimestamp, maxTimestampAt(bytes, 0));
  }

  get state(): SegmentState {
    return {
      baseOffset: this.#baseOffset,
      sizeBytes: this.sizeBytes,
      maxTimestamp: this.#maxTimestamp,
      createdMs: this.#createdMs,
      identity: 0,
      generation: 0,
    };
  }
}
