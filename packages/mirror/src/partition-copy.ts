import { joinBytes } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import type { FetchedBatches, PartitionWithId } from "@sordini/client/internal";
import { type RestoredRecords, restoredOffsetsMax } from "@sordini/model";
import { fillersOf, plainBatchOf } from "@sordini/object-storage/restore";
import { nextOffsetAt } from "@sordini/records";
import { Comparison } from "./comparison.ts";
import { MirrorError } from "./errors.ts";
import { checkIntact, codecs } from "./read.ts";
import { type Clusters, nameOf } from "./side.ts";
import { hasAppEntries, prepareRewrite, type Rewrite } from "./streams.ts";
import { DivergedError, type Pair, partitionOf } from "./survey.ts";

const repeatStartMs = 60_000;

export type Append = RestoredRecords & PartitionWithId;

/** Turns what was fetched from one partition into the next append to its mirror. */
export class PartitionCopy {
  readonly original: PartitionWithId;
  readonly copy: PartitionWithId;
  /** The mirror's log end offset as its leader last reported it, or -1 before that. */
  end = -1;
  /** The source's last stable offset as of the last fetch, or -1 before that. */
  sourceEnd = -1;
  pair: Pair;
  readonly #clusters: Clusters;
  /** Where the mirror's log should start, and the start that its leader has been given. */
  #start: number;
  #sentStart = 0;
  #sentAtMs = 0;
  #reportedEnd: number;
  /** The source's leader epoch whose batches are known to continue the copy. */
  #checkedEpoch: number | null = null;
  #hasAppEntries: boolean | undefined;

  constructor(clusters: Clusters, pair: Pair, partition: number) {
    this.original = partitionOf(pair.original, partition);
    this.copy = partitionOf(pair.copy, partition);
    this.#clusters = clusters;
    this.pair = pair;
    this.#start = pair.mark.starts?.[partition] ?? 0;
    this.#reportedEnd = this.#start;
  }

  get fetchOffset(): number {
    return Math.max(this.end, this.#start);
  }

  /** The number of offsets that are left to copy. */
  get lag(): number {
    return Math.max(0, this.sourceEnd - this.fetchOffset);
  }

  /** Returns what to append after a fetch at `fetchOffset`, if anything. Throws a MirrorError. */
  async prepare(fetched: FetchedBatches | SordiniError): Promise<Append | null> {
    if (fetched instanceof SordiniError) {
      this.#checkedEpoch = null;
      if (fetched.code !== "OFFSET_OUT_OF_RANGE") throw this.#clusters.source.explain(fetched);
      await this.#skipDeleted();
      return null;
    }
    this.#reportSkipped();
    this.sourceEnd = Math.max(this.sourceEnd, fetched.lastStableOffset);
    this.#start = Math.max(this.#start, fetched.logStartOffset);
    await this.#checkContinues(fetched);
    const mayHaveEntries = this.copy.partition === 0 && fetched.batches.length > 0;
    const rewrite = mayHaveEntries ? await this.#prepareRewrite() : null;
    const parts: Uint8Array[] = [];
    for (const batch of this.#batchesOf(fetched, rewrite)) {
      // The rest is fetched again, which happens only after a gap of a billion offsets.
      if (nextOffsetAt(batch, 0) - this.end > restoredOffsetsMax) break;
      parts.push(batch);
    }
    // The leader does not wait for a slow deletion, which a change of leader can then cancel.
    const sentStart = performance.now() - this.#sentAtMs < repeatStartMs ? this.#sentStart : 0;
    if (parts.length === 0 && Math.min(this.#start, this.end) <= sentStart) return null;
    return this.appendOf(parts);
  }

  /** Returns an append. One without batches makes the leader report its log end. */
  appendOf(batches: readonly Uint8Array[]): Append {
    return { ...this.copy, logStart: this.#start, batches: joinBytes(batches) };
  }

  /** The log may end anywhere after an append, because another process may be copying too. */
  onAppended(logEnd: number): void {
    this.end = logEnd;
    this.#sentAtMs = performance.now();
    this.#sentStart = Math.min(this.#start, logEnd);
  }

  /** Takes the source's log start from a lookup, for when no fetch reports it. */
  followStart(start: number): void {
    const { source } = this.#clusters;
    // The lookup goes by name, and the start of a recreated topic must delete nothing here.
    if (source.calls.metadata.topic(this.original.topic)?.topicId !== this.original.topicId) return;
    this.#start = Math.max(this.#start, start);
  }

  /** Between two fetches, the source may have lost its last records and reused their offsets. */
  async #checkContinues({ batches }: FetchedBatches): Promise<void> {
    const epoch = batches[0]?.header.leaderEpoch;
    if (epoch === undefined || epoch === this.#checkedEpoch) return;
    const { pair, original, end } = this;
    const last = new Comparison(this.#clusters, { pair, partition: original.partition });
    if (await last.hasDiverged({ start: this.#start, end })) throw new DivergedError(original, end);
    this.#checkedEpoch = epoch;
  }

  /** Reports the offsets between the mirror's end and the source's start, once. */
  #reportSkipped(): void {
    const { original, end } = this;
    const from = Math.max(end, this.#reportedEnd);
    this.#reportedEnd = this.#start;
    // A new mirror begins wherever the source's log does.
    if (this.#start <= from || (from === 0 && this.sourceEnd < 0)) return;
    this.#clusters.warn(
      `${nameOf(original)}: The source deleted offsets ${from} to ${this.#start - 1} before they ` +
        "were copied. The mirror continues after them.",
    );
  }

  /** Yields batches for all offsets from `end`. Fillers cover the offsets without a record. */
  *#batchesOf({ batches, highWatermark }: FetchedBatches, rewrite: Rewrite | null) {
    const { crc32c } = codecs;
    let next = this.end;
    for (const batch of batches) {
      checkIntact(this.#clusters.source, this.original, batch);
      if (!batch.isVisible) continue;
      const { baseOffset, nextOffset } = batch.header;
      if (baseOffset < next) throw new DivergedError(this.original, next);
      yield* fillersOf({ from: next, to: baseOffset }, crc32c);
      yield rewrite?.(batch) ?? plainBatchOf(batch, crc32c);
      next = nextOffset;
    }
    // A log can start inside a batch, so fillers may reach the start only if nothing follows it.
    const emptyEnd = highWatermark === this.#start ? highWatermark : next;
    yield* fillersOf({ from: next, to: batches.at(-1)?.header.nextOffset ?? emptyEnd }, crc32c);
  }

  async #prepareRewrite(): Promise<Rewrite | null> {
    this.#hasAppEntries ??= await hasAppEntries(this.#clusters.source, this.pair.original);
    return this.#hasAppEntries ? prepareRewrite(this.#clusters) : null;
  }

  async #skipDeleted(): Promise<void> {
    const { original, fetchOffset } = this;
    this.followStart(await this.#clusters.source.offset(original, "start"));
    if (this.fetchOffset > fetchOffset) return;
    const end = await this.#clusters.source.offset(original, "end");
    if (end < fetchOffset) throw new DivergedError(original, fetchOffset);
    throw new MirrorError(`The source cannot read offset ${fetchOffset} of ${nameOf(original)}.`);
  }
}
