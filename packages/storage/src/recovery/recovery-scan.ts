import type { Epoch, EpochStart, Offset } from "@sordini/base";
import { baseOffsetAt, leaderEpochAt, magicAtByte } from "@sordini/records";
import type { SegmentState } from "../journal/log-state.ts";
import { undatedMs } from "../limits.ts";
import { type ScannedBatch, scanBatches } from "../log/batch-scan.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import { extendEpochs } from "./recovered-epochs.ts";
import type { LogPlan } from "./recovery-plan.ts";
import type { SegmentFiles } from "./segment-files.ts";

export interface LogEnd {
  readonly offset: Offset;
  /** The segment and the file position of that offset. */
  readonly segmentBase: Offset;
  readonly position: number;
}

export interface RecoveryScanOptions {
  readonly plan: LogPlan;
  readonly segments: SegmentFiles;
  /** The offset below which records are known to have been durable. */
  readonly durableEnd: Offset;
  /** The epoch starts that are known so far. The scan appends those that it finds. */
  readonly epochs: EpochStart[];
  /** The scan adds the state of each segment that it reads, by base offset. */
  readonly scanned: Map<Offset, SegmentState>;
}

/** Finds where the valid batches of a recovering log end. It changes no file. */
export class RecoveryScan {
  readonly #context: StoragePorts;
  readonly #plan: LogPlan;
  readonly #segments: SegmentFiles;
  readonly #durableEnd: Offset;
  readonly #epochs: EpochStart[];
  readonly #scanned: Map<Offset, SegmentState>;

  constructor(context: StoragePorts, options: RecoveryScanOptions) {
    this.#context = context;
    this.#plan = options.plan;
    this.#segments = options.segments;
    this.#durableEnd = options.durableEnd;
    this.#epochs = options.epochs;
    this.#scanned = options.scanned;
  }

  /** Scans valid batches across segments, up to the first invalid one or `endMax`. */
  async run(start: LogEnd, endMax: Offset): Promise<LogEnd> {
    let end = start;
    for (;;) {
      end = await this.#scanSegment(end, endMax);
      const isComplete = (this.#segments.sizeOf(end.segmentBase) ?? 0) === end.position;
      if (!this.#segments.has(end.offset) || end.offset === end.segmentBase) return end;
      if (!isComplete || end.offset >= endMax) return end;
      end = { offset: end.offset, segmentBase: end.offset, position: 0 };
    }
  }

  async #scanSegment(from: LogEnd, endMax: Offset): Promise<LogEnd> {
    const { segmentBase } = from;
    let { offset, position } = from;
    const known = this.#plan.state.segments.find((each) => each.baseOffset === segmentBase);
    let maxTimestamp = position === 0 ? -1 : (known?.maxTimestamp ?? -1);
    const segment = {
      read: (range: { position: number; length: number }) =>
        this.#segments.read(segmentBase, range),
    };
    const end = this.#segments.sizeOf(segmentBase) ?? 0;
    let epoch: Epoch | undefined;
    const started = new Set(
      [...this.#plan.state.epochs.entries, ...this.#plan.epochs].map(({ start }) => start),
    );
    const scan = { segment, position, offset, end };
    for await (const batch of scanBatches(this.#context, scan)) {
      if (batch.nextOffset > endMax) break;
      const batchEpoch = this.#epochOf(batch);
      if (batchEpoch === null) break;
      if (batch.nextOffset > this.#durableEnd && !this.#continuesLog(batch, epoch)) break;
      if (batchEpoch !== epoch || started.has(batch.offset)) {
        this.#epochs.push({ epoch: batchEpoch, start: batch.offset });
      }
      epoch = batchEpoch;
      offset = batch.nextOffset;
      position = batch.position + batch.sizeBytes;
      maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp);
    }
    const createdMs = known?.createdMs ?? undatedMs;
    // A segment that has only grown keeps its identity, and with it the stored part of its index.
    const identity = this.#plan.truncation === null ? (known?.identity ?? 0) : 0;
    this.#scanned.set(segmentBase, {
      baseOffset: segmentBase,
      sizeBytes: position,
      maxTimestamp,
      createdMs,
      identity,
      generation: this.#segments.generationOf(segmentBase),
    });
    return { offset, segmentBase, position };
  }

  /**
   * Below the last synced point, a batch's epoch must match the epoch history, as it must for
   * reads. Returns null if it does not. For deleted offsets only the history counts, because the
   * cleaner covers them with a filler in the epoch of the next batch.
   */
  #epochOf({ bytes, nextOffset }: ScannedBatch): Epoch | null {
    const { endOffset, epochs } = this.#plan.state;
    const epoch = leaderEpochAt(bytes, 0);
    const known = nextOffset <= endOffset ? epochs.epochOf(nextOffset - 1) : -1;
    if (known < 0 || known === epoch) return epoch;
    return nextOffset <= this.#plan.logStart ? known : null;
  }

  /**
   * No CRC covers a batch's base offset, epoch and magic. A batch that is known only from its
   * segment must therefore continue the log without a gap or a new epoch. Any other batch was never
   * acknowledged, because it would have been synced (`QueuedAppend.requiresSync`).
   */
  #continuesLog({ bytes, offset }: ScannedBatch, epochBefore: Epoch | undefined): boolean {
    if (baseOffsetAt(bytes, 0) !== offset || bytes[magicAtByte] !== 2) return false;
    const epoch = leaderEpochAt(bytes, 0);
    if (epoch === epochBefore) return true;
    const history = extendEpochs(this.#plan.state.epochs, this.#epochs, offset);
    return history.lastEpoch >= 0 && epoch === history.lastEpoch;
  }
}
