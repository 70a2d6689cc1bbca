import {
  assert,
  type Epoch,
  EpochHistory,
  type Failure,
  Fifo,
  type Millis,
  type Offset,
} from "@sordini/base";
import { CleaningPass } from "../cleaning/clean-log.ts";
import { dirtyPartOf } from "../cleaning/dirty-part.ts";
import type { GroupCommit } from "../journal/group-commit.ts";
import { type ControlEntry, headsCheckOf } from "../journal/journal-format.ts";
import type { LogCut, LogState, SegmentState } from "../journal/log-state.ts";
import { PlacedRun } from "../journal/placed-run.ts";
import { limitedConfig, type StorageLimits } from "../limits.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type {
  AppendRun,
  CleaningOptions,
  CleaningReport,
  DirtyPart,
  LogConfig,
  LogId,
  LogSnapshot,
  PartitionLog,
  ReadRequest,
  ReadResult,
  TimedOffset,
} from "../types.ts";
import { continuesLog, epochsAfter } from "./epochs-after.ts";
import { LogReader, readTail, type SharedByReaders } from "./log-reader.ts";
import { LogSegments } from "./log-segments.ts";
import { LogSnapshots } from "./log-snapshots.ts";
import { Maintenance } from "./maintenance.ts";
import { logDirectoryName, segmentPath } from "./names.ts";
import { retentionStart } from "./retention.ts";
import type { Segment, SharedBySegments } from "./segment.ts";
import type { TailCache, TailedLog } from "./tail-cache.ts";
import { TimeLookup } from "./time-lookup.ts";

/** What the logs of one directory share. */
export interface SharedByLogs extends StoragePorts, SharedBySegments, SharedByReaders {
  readonly directory: string;
  readonly limits: Pick<StorageLimits, "segmentBytesMax" | "indexedBytesMin">;
  readonly tail: TailCache;
  readonly commits: GroupCommit<SegmentedLog>;
  /** The log's start rose, durably: in this very moment, before anything below it is removed. */
  noteLogStart(log: PartitionLog): void;
}

/**
 * One partition's log: segments on disk, the newest runs in the tail, the rest of the work queued
 * at the directory's group commit.
 *
 * Invariant: logStart <= durableEnd <= writtenEnd <= logEnd, each monotone but for a truncation,
 * which waits until all three ends are one, so that no sync that is under way can vouch for other
 * bytes than those it was asked for (B9).
 */
export class SegmentedLog implements PartitionLog, TailedLog {
  readonly id: LogId;
  readonly tail = new Fifo<PlacedRun>();
  readonly #shared: SharedByLogs;
  readonly #noteDirty: (log: SegmentedLog) => void;
  readonly path: string;
  readonly #reader: LogReader;
  readonly #times: TimeLookup;
  readonly #snapshots: LogSnapshots;
  readonly #segments: LogSegments;
  #config: LogConfig;
  #logStart: Offset;
  #logEnd: Offset;
  #writtenEnd: Offset;
  #durableEnd: Offset;
  #epochs: EpochHistory;
  /** A truncation decided in the journal and not yet done. */
  #cut: LogCut | null = null;
  readonly #maintenance = new Maintenance((error) => {
    // The folder of a log that is out of service may be moved under work that is under way.
    const wasRemoved = error.code === "ENOENT" && this.isGone;
    if (!wasRemoved) this.#shared.commits.goOffline(error);
  });
  #syncing: Promise<void> = Promise.resolve();
  #truncations = 0;
  #wasCutInPass = false;
  /** The pass of a cleaner that is under way. */
  #cleaning: Promise<unknown> | null = null;
  cleanedEnd: Offset;
  isJournaled = true;
  isGone = false;
  #isDeleting = false;

  constructor(
    shared: SharedByLogs,
    options: {
      readonly state: LogState;
      /** What of it the segments surely hold: the rest is in the journal. */
      readonly synced: LogState;
      readonly config: LogConfig;
      readonly noteDirty: (log: SegmentedLog) => void;
    },
  ) {
    const { state, synced, config } = options;
    this.#shared = shared;
    this.#noteDirty = options.noteDirty;
    this.id = state.id;
    this.#config = limitedConfig(config, shared.limits);
    this.path = `${shared.directory}/${logDirectoryName(state.id)}`;
    this.#logStart = state.logStart;
    this.#logEnd = state.endOffset;
    this.#writtenEnd = state.endOffset;
    this.#durableEnd = state.endOffset;
    this.#epochs = state.epochs;
    this.cleanedEnd = state.cleanedEnd;
    this.#segments = new LogSegments(shared, this, { path: this.path, state, synced });
    const reader = new LogReader(shared, this);
    this.#reader = reader;
    this.#times = new TimeLookup(this, reader, shared.inspector);
    this.#snapshots = new LogSnapshots(shared, { path: this.path, log: this, reader });
  }

  get config(): LogConfig {
    return this.#config;
  }

  get logStart(): Offset {
    return this.#logStart;
  }

  get logEnd(): Offset {
    return this.#logEnd;
  }

  get writtenEnd(): Offset {
    return this.#writtenEnd;
  }

  get durableEnd(): Offset {
    return this.#durableEnd;
  }

  get epochs(): EpochHistory {
    return this.#epochs;
  }

  get sizeBytes(): number {
    return this.#segments.sizeBytes;
  }

  get online(): boolean {
    return this.#shared.commits.online && !this.#isDeleting && !this.isGone;
  }

  get isCleanable(): boolean {
    return this.online && !this.#wasCutInPass;
  }

  get segments(): readonly Segment[] {
    return this.#segments.all;
  }

  append(run: AppendRun): void {
    assert(this.online, "append to a log directory that is offline (I26)");
    assert(this.#truncations === 0, "append to a log that is being truncated");
    assert(run.baseOffset === this.#logEnd, `run at ${run.baseOffset}, log end ${this.#logEnd}`);
    const needsWitness = !continuesLog(this.#epochs, run);
    this.#epochs = epochsAfter(this.#epochs, run);
    const bytes = this.#shared.tail.compacted(run.bytes);
    const segment = this.#segments.placeFor(run);
    const headsCheck = headsCheckOf(bytes);
    const { baseOffset, nextOffset } = run;
    const placed = new PlacedRun({ log: this, segment, bytes, baseOffset, nextOffset, headsCheck });
    placed.needsWitness = needsWitness;
    segment.place({ bytes, baseOffset });
    this.#logEnd = nextOffset;
    this.#shared.tail.add(placed);
    this.#shared.commits.append(placed);
  }

  beginEpoch(epoch: Epoch): void {
    assert(this.online, "an epoch begins in a log directory that is offline (I26)");
    const start = this.#logEnd;
    const epochs = this.#epochs.assign({ epoch, start });
    if (epochs === this.#epochs) return;
    this.#epochs = epochs;
    this.#noteDirty(this);
    this.#shared.commits.enqueue({ kind: "begin-epoch", id: this.id, epoch, start });
  }

  read(request: ReadRequest): ReadResult | Promise<ReadResult> {
    const { offset } = request;
    assert(offset >= this.#logStart, `read at ${offset}, log start ${this.#logStart}`);
    assert(offset <= this.#logEnd, `read at ${offset}, log end ${this.#logEnd}`);
    return readTail(this, request) ?? this.#reader.read(request);
  }

  offsetForTimestamp(
    timestampMs: Millis,
    below: { readonly end: Offset } = { end: this.#logEnd },
  ): Promise<TimedOffset | null | Failure> {
    return this.#times.find({ timestampMs, ...below });
  }

  offsetOfLargestTimestamp(below: { readonly end: Offset }): Promise<TimedOffset | null | Failure> {
    return this.#times.findLargest(below.end);
  }

  truncateTo(offset: Offset): Promise<void> {
    if (offset >= this.#logEnd) return Promise.resolve();
    return this.#truncate(async () => {
      if (offset >= this.#logEnd) return; // cut by the one before
      // The start may have risen to above it meanwhile, and may lie inside of the batch.
      const cut = offset < this.#logStart ? null : await this.#reader.batchAt(offset);
      if (cut === null || cut.offset < this.#logStart) return this.#resetTo(this.#logStart);
      await this.#decideCut({ kind: "truncate", id: this.id, offset: cut.offset });
      return this.#cutTo(cut);
    });
  }

  truncateFullyAndStartAt(offset: Offset, snapshot: LogSnapshot | null = null): Promise<void> {
    return this.#truncate(async () => {
      // First, since after a crash in between nobody would give it again.
      if (snapshot !== null) await this.#snapshots.expect(snapshot);
      await this.#resetTo(offset);
    });
  }

  raiseLogStart(offset: Offset): Promise<void> {
    assert(offset <= this.#logEnd, `log start ${offset} beyond the log end ${this.#logEnd}`);
    let removed: readonly Segment[] = [];
    const raise = async () => {
      if (offset <= this.#logStart || offset > this.#logEnd) return; // truncated in the meantime
      if (this.isGone) return;
      await this.#shared.commits.commit({ kind: "log-start", id: this.id, offset }, () => {
        if (this.isGone) return; // found damaged just now
        removed = this.#raise(offset);
        this.#shared.noteLogStart(this);
      });
    };
    return this.#maintenance.change(raise, () => this.#segments.tidyUp(removed));
  }

  sealExpired(highWatermark: Offset): Offset {
    if (this.#truncations > 0) return this.#logStart;
    const start = retentionStart(this.segments, {
      config: this.#config,
      logEnd: this.#logEnd,
      end: Math.min(highWatermark, this.#writtenEnd),
      nowMs: this.#shared.clock.wallMs(),
    });
    if (start <= this.#logStart) return this.#logStart;
    if (start > this.#segments.active.baseOffset) this.#segments.roll();
    return start;
  }

  reconfigure(config: LogConfig): void {
    this.#config = limitedConfig(config, this.#shared.limits);
  }

  dirtyPart(highWatermark: Offset): DirtyPart | null {
    const { compaction } = this.#config;
    if (compaction === null || !this.online || this.#truncations > 0) return null;
    return dirtyPartOf(this.segments, {
      cleanedEnd: this.cleanedEnd,
      end: Math.min(highWatermark, this.#durableEnd),
      nowMs: this.#shared.clock.wallMs(),
      config: compaction,
    });
  }

  async clean(options: CleaningOptions): Promise<CleaningReport | null> {
    const part = this.dirtyPart(options.highWatermark);
    if (part === null || this.#cleaning !== null) return null;
    this.#wasCutInPass = false;
    const pass = new CleaningPass(this.#shared, this, options).run(part);
    this.#cleaning = pass.catch(() => undefined); // whoever asked for it hears of it
    try {
      const report = await pass;
      if (report === null || this.#wasCutInPass) return null;
      this.cleanedEnd = report.end;
      this.#noteDirty(this);
      return report;
    } finally {
      this.#cleaning = null;
    }
  }

  pathOf(segment: Pick<SegmentState, "baseOffset" | "generation">): string {
    return segmentPath(this.path, { ...segment, kind: "log" });
  }

  /**
   * All that the entry names must be on the device before, the name of the new file too: recovery
   * writes nothing again of what the journal had before it.
   */
  async replace(sources: readonly Segment[], made: SegmentState): Promise<boolean> {
    let isReplaced = false;
    const swap = async () => {
      const start = this.#segments.indexOf(sources);
      const next = this.segments[start + sources.length];
      if (!this.isCleanable || start < 0 || next === undefined) return;
      this.#segments.noteFileMade();
      await this.sync();
      if (this.isGone) return; // the entry would be taken for one of the log in its place
      const before = this.segments.slice(0, start).map((segment) => segment.writtenState);
      const endOffset = next.baseOffset;
      const epochs = this.#epochs.truncateTo(endOffset);
      const state = { ...this.writtenState(), endOffset, epochs, segments: [...before, made] };
      await this.#shared.commits.commit({ kind: "cleaned", id: this.id, state }, () => {
        if (this.isGone) return; // found damaged just now
        this.#segments.replace(sources, made);
        // Or the next pass would read what this one removed, and write it down again.
        this.#shared.tail.drop(this.tail, endOffset);
        this.#reader.noteReplaced();
        this.#noteDirty(this);
        isReplaced = true;
      });
    };
    await this.#maintenance.change(swap, () => this.#segments.tidyUp(isReplaced ? sources : []));
    return isReplaced;
  }

  // In order with truncations and rising starts, and with the removal of the log's directory.
  storeSnapshot(end: Offset, content: Iterable<Uint8Array>): Promise<void> {
    return this.#maintenance.change(async () => {
      if (!this.online) return;
      if (end > this.#durableEnd) await this.#shared.commits.commit(null);
      await this.#snapshots.store(end, content);
    });
  }

  loadSnapshot({ ahead } = { ahead: false }): Promise<LogSnapshot | null> {
    return this.#maintenance.look(() => this.#snapshots.load({ ahead }));
  }

  noteWritten(run: PlacedRun, { isCached }: { readonly isCached: boolean }): void {
    run.isWritten = true;
    run.segment.noteWritten(run.position + run.bytes.length);
    if (run.position === 0) this.#segments.noteFileMade();
    this.#writtenEnd = run.nextOffset;
    this.#noteDirty(this);
    if (!isCached) return;
    this.isJournaled = false;
    this.#durableEnd = run.nextOffset;
  }

  noteDurable(run: PlacedRun | undefined): void {
    this.#durableEnd = Math.max(this.#durableEnd, run?.nextOffset ?? 0);
  }

  /** Resolves when no truncation and nothing of the kind is under way. */
  async whenIdle(): Promise<void> {
    await this.#cleaning;
    await this.#maintenance.whenIdle();
  }

  /**
   * Makes everything written durable in the segments themselves. One at a time: a second sync that
   * finds nothing left to do must not be done before the first, whose bytes it vouches for too. One
   * that failed fails all that follow, it is never tried again (I26).
   */
  sync(): Promise<void> {
    this.#syncing = this.#syncing.then(() => this.#segments.sync());
    return this.#syncing;
  }

  writtenState(): LogState {
    const segments = this.segments.filter((segment) => segment.exists);
    return {
      id: this.id,
      logStart: this.#logStart,
      endOffset: this.#writtenEnd,
      epochs: this.#epochs.truncateTo(this.#writtenEnd + 1), // never ahead of the log (I21)
      segments: segments.map((segment) => segment.writtenState),
      cut: this.#cut,
      damage: null,
      cleanedEnd: Math.min(this.cleanedEnd, this.#writtenEnd),
    };
  }

  syncedEntry(): ControlEntry {
    return { kind: "synced", id: this.id, state: this.writtenState() };
  }

  /** Writes the active segment's index, so that the next start finds it; not for a few batches. */
  async storeIndex(): Promise<void> {
    const { active } = this.#segments;
    const { indexedBytesMin } = this.#shared.limits;
    if (!active.exists || active.writtenBytes < indexedBytesMin) return;
    await active.storeIndex();
  }

  /** Takes the log out of service: nothing is appended or read any more. Its files stay. */
  retire(): void {
    this.isGone = true;
    this.#shared.tail.drop(this.tail);
  }

  /**
   * Takes the log out of the directory, durably; `onDurable` is called when that can no longer
   * fail, and `dispose` when nobody uses its files any more.
   */
  async giveUp(options: {
    readonly kind: "delete" | "set-aside";
    readonly onDurable: () => void;
    readonly dispose: () => Promise<void>;
  }): Promise<void> {
    this.#isDeleting = true; // which a cleaner sees: it makes no file in a folder that goes
    if (this.#cleaning !== null) await this.#cleaning;
    await this.#maintenance.change(async () => {
      if (options.kind === "set-aside") {
        await this.#shared.commits.commit(null);
        await this.sync(); // no journal will fill its files again
      }
      await this.#shared.commits.commit({ kind: options.kind, id: this.id }, () => {
        this.retire();
        options.onDurable();
      });
      await this.closeFiles();
      await options.dispose();
    });
  }

  /** Retires the log; what is still under way on its files must not mind that they are gone. */
  async closeFiles(): Promise<void> {
    this.retire();
    for (const segment of this.segments) {
      segment.exists = false;
      await this.#shared.cache.forget(segment.path);
    }
  }

  // A truncation holds back appends (asserted), waits until all that was appended is durable,
  // writes down what it will do, does it, syncs, and writes down that it is done: from there on
  // earlier journal entries of this log are void. Recovery ends one that was only written down.
  #truncate(action: () => Promise<void>): Promise<void> {
    this.#truncations += 1;
    const done = this.#maintenance.change(async () => {
      await this.#shared.commits.commit(null);
      await action();
      await this.sync();
      this.#cut = null;
      this.#noteDirty(this); // a checkpoint may have the cut, which the next one must not repeat
      // Damage found meanwhile was written down, and must not be void.
      if (!this.isGone) await this.#shared.commits.commit(this.syncedEntry());
      this.isJournaled = true;
    });
    return done.finally(() => {
      this.#truncations -= 1;
    });
  }

  async #decideCut(entry: ControlEntry & { kind: "truncate" | "reset" }): Promise<void> {
    await this.#shared.commits.commit(entry, () => {
      this.#cut = { offset: entry.offset, isReset: entry.kind === "reset" };
      this.#noteDirty(this);
    });
  }

  async #cutTo(cut: { segment: Segment; position: number; offset: Offset }): Promise<void> {
    const removed = this.#segments.takeBehind(cut.segment);
    this.#setEnd({ offset: cut.offset, epochs: this.#epochs.truncateTo(cut.offset) });
    await this.#segments.remove(removed);
    cut.segment.isSealed = false;
    cut.segment.isIndexStored = false;
    await cut.segment.truncate(cut.position);
  }

  async #resetTo(offset: Offset): Promise<void> {
    await this.#decideCut({ kind: "reset", id: this.id, offset });
    this.#logStart = offset;
    this.#setEnd({ offset, epochs: EpochHistory.empty });
    await this.#segments.remove(this.#segments.takeAll());
  }

  #setEnd({ offset, epochs }: { offset: Offset; epochs: EpochHistory }): void {
    this.#shared.tail.drop(this.tail);
    this.#reader.forget();
    this.#wasCutInPass = true;
    this.cleanedEnd = Math.min(this.cleanedEnd, offset);
    this.#logEnd = offset;
    this.#writtenEnd = offset;
    this.#durableEnd = offset;
    this.#epochs = epochs;
    this.#noteDirty(this);
  }

  #raise(offset: Offset): readonly Segment[] {
    this.#logStart = offset;
    this.#epochs = this.#epochs.startFrom(offset);
    this.#noteDirty(this);
    return this.#segments.takeBelow(offset);
  }
}
