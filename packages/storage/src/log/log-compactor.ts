import type { Offset } from "@sordini/base";
import type {
  CleaningOptions,
  CleaningReport,
  CleaningScope,
  DirtyPart,
  LogConfig,
  ReadRequest,
  ReadResult,
  TombstoneSummary,
} from "../types.ts";
import { type CleanedLog, CleaningPass } from "../cleaning/cleaning-pass.ts";
import { dirtyPartOf } from "../cleaning/dirty-part.ts";
import type { WrittenSegment } from "../cleaning/segment-writer.ts";
import type { LogState, SegmentState } from "../journal/log-state.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { LogContents, SharedByWriters } from "./log-contents.ts";
import type { LogLifecycle } from "./log-lifecycle.ts";
import { segmentPath } from "./names.ts";
import type { Segment } from "./segment.ts";

interface Stoppable {
  stop(): void;
}

/** Runs the cleaner's passes over one log, one at a time, and swaps in the segments they write. */
export class LogCompactor implements CleanedLog<Segment> {
  readonly #shared: SharedByWriters & StoragePorts;
  readonly #lifecycle: LogLifecycle;
  readonly #contents: LogContents;
  #running: { readonly pass: Stoppable; readonly done: Promise<unknown> } | null = null;
  /** See `PartitionLog.tombstones`. */
  tombstones: TombstoneSummary | null = null;

  constructor(
    shared: SharedByWriters & StoragePorts,
    log: { readonly lifecycle: LogLifecycle; readonly contents: LogContents },
  ) {
    this.#shared = shared;
    this.#lifecycle = log.lifecycle;
    this.#contents = log.contents;
  }

  /** See `PartitionLog.dirtyPart`. */
  dirtyPart(lastStable: Offset, { isForced = false, repairEnd }: CleaningScope): DirtyPart | null {
    const { config, cleanedEnd, durableEnd } = this.#contents;
    if (config.compaction === null) return null;
    return dirtyPartOf(this.segments, {
      cleanedEnd,
      end: Math.min(lastStable, durableEnd),
      nowMs: this.#shared.clock.wallMs(),
      config: config.compaction,
      isForced,
      repairEnd,
    });
  }

  /** See `PartitionLog.sealBelow`. */
  sealBelow(offset: Offset): void {
    const { segments } = this.#contents;
    if (segments.active.baseOffset < offset && segments.active.sizeBytes > 0) segments.roll();
  }

  /** See `PartitionLog.sealOverdue`. */
  sealOverdue(bytesMax: number): void {
    const { segments, config, logEnd } = this.#contents;
    if (config.compaction === null) return;
    const { createdMs, sizeBytes } = segments.active;
    const ageMs = this.#shared.clock.wallMs() - createdMs;
    if (ageMs > config.compaction.maxLagMs || sizeBytes > bytesMax) this.sealBelow(logEnd);
  }

  /** Cleans `part`. Resolves to null if the pass was stopped or another one is running. */
  clean(part: DirtyPart, options: CleaningOptions): Promise<CleaningReport | null> {
    const pass = new CleaningPass(this.#shared, this, options);
    return this.runAlone(pass, () => this.#run(pass, part));
  }

  /** Runs a pass or a repair. Resolves to null if another one is running. */
  async runAlone<T>(pass: Stoppable, run: () => Promise<T>): Promise<T | null> {
    if (this.#running !== null) return null;
    const done = this.#lifecycle.run(run);
    this.#running = { pass, done };
    try {
      return await done;
    } finally {
      this.#running = null;
      this.#contents.segments.noteDirectoryChanged(); // The pass may have discarded its file.
    }
  }

  /** Stops the running pass, if there is one, and resolves when it has ended. */
  async stop(): Promise<void> {
    if (this.#running === null) return;
    this.#running.pass.stop();
    await Promise.allSettled([this.#running.done]);
  }

  /** Makes the cleaned end durable before the next checkpoint. It must run within a change. */
  async journalCleanedEnd(): Promise<void> {
    const { id, segments, cleanedEnd, durableEnd } = this.#contents;
    const count = segments.all.findIndex(({ baseOffset }) => baseOffset >= cleanedEnd);
    const next = segments.all[count];
    if (count === 0 || next === undefined || next.baseOffset > durableEnd) return;
    await segments.sync();
    const cleaned = segments.all.slice(0, count).map((segment) => segment.writtenState);
    const state = this.#stateBelow(next.baseOffset, cleaned);
    await this.#shared.commits.commit({ kind: "cleaned", id, state });
  }

  #stateBelow(endOffset: Offset, segments: readonly SegmentState[]): LogState {
    const epochs = this.#contents.epochs.truncateTo(endOffset);
    return { ...this.#contents.writtenState(), endOffset, epochs, segments };
  }

  async #run(pass: CleaningPass<Segment>, part: DirtyPart): Promise<CleaningReport | null> {
    const report = await pass.run(part);
    if (report === null) return null;
    this.#contents.cleanedEnd = report.end;
    this.tombstones = report.tombstones;
    this.#shared.noteDirty(this.#contents);
    return report;
  }

  // The remaining members implement CleanedLog.

  get config(): LogConfig {
    return this.#contents.config;
  }

  get logStart(): Offset {
    return this.#contents.logStart;
  }

  get online(): boolean {
    return this.#contents.owner.online;
  }

  get segments(): readonly Segment[] {
    return this.#contents.segments.all;
  }

  get path(): string {
    return this.#contents.segments.path;
  }

  pathOf(segment: Pick<SegmentState, "baseOffset" | "generation">): string {
    return segmentPath(this.path, { ...segment, kind: "log" });
  }

  read(request: ReadRequest): ReadResult | Promise<ReadResult> {
    return this.#contents.owner.read(request);
  }

  async replace(sources: readonly Segment[], cleaned: WrittenSegment): Promise<boolean> {
    let replaced: readonly Segment[] = [];
    await this.#lifecycle.changeWithinJob({
      apply: async () => {
        if (await this.#swap(sources, cleaned)) replaced = sources;
      },
      cleanUp: () => this.#contents.segments.unlink(replaced),
    });
    return replaced.length > 0;
  }

  /**
   * Swaps in a cleaned segment. Everything that the journal entry refers to, including the new
   * file's name, is synced first, because recovery does not replay earlier appends to those
   * segments.
   */
  async #swap(sources: readonly Segment[], written: WrittenSegment): Promise<boolean> {
    const contents = this.#contents;
    const { id, segments } = contents;
    const start = segments.indexOf(sources);
    const next = segments.all[start + sources.length];
    if (start < 0 || next === undefined) return false; // Retention has removed some of them.
    segments.noteDirectoryChanged();
    await segments.sync();
    const before = segments.all.slice(0, start).map((segment) => segment.writtenState);
    const endOffset = next.baseOffset;
    // The journal entry needs the identity, or recovery would ignore the segment's index file.
    const cleaned = { ...written, identity: this.#shared.nextIdentity() };
    const state = this.#stateBelow(endOffset, [...before, cleaned]);
    await this.#shared.commits.commit({ kind: "cleaned", id, state }, () => {
      segments.replace(sources, cleaned);
      // Otherwise the next pass would read the removed records from memory and write them again.
      this.#shared.tail.drop(contents.tail, endOffset);
      this.#shared.noteDirty(contents);
    });
    return true;
  }
}
