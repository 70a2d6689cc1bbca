import { assert, type Offset } from "@sordini/base";
import type { LogState, SegmentState } from "../journal/log-state.ts";
import { segmentOffsetsLimit } from "../limits.ts";
import { FileError } from "../ports/files.ts";
import type { AppendRun, LogConfig } from "../types.ts";
import { Segment, type SharedBySegments } from "./segment.ts";

/** The log whose segments they are. */
interface SegmentsOwner {
  readonly config: LogConfig;
  readonly logEnd: Offset;
  readonly isGone: boolean;
}

/** The files of one log, in offset order; the last one is active. Never none. */
export class LogSegments {
  readonly #shared: SharedBySegments;
  readonly #owner: SegmentsOwner;
  readonly path: string;
  /** Replaced when one goes: who looks through the old ones may go on. */
  #all: readonly Segment[];
  /** Files were made or removed since a sync: those that it began with are synced. */
  #isFolderDirty = false;

  constructor(
    shared: SharedBySegments,
    owner: SegmentsOwner,
    options: {
      readonly path: string;
      readonly state: LogState;
      /** What of it the files surely hold. */
      readonly synced: LogState;
    },
  ) {
    const { path, state, synced } = options;
    this.#shared = shared;
    this.#owner = owner;
    this.path = path;
    this.#all = state.segments.map((segment, index) => {
      const found = this.#segmentOf(segment, { exists: true });
      found.isSealed = index < state.segments.length - 1;
      found.isIndexStored = found.isSealed;
      const known = synced.segments[index];
      found.isDirty = known?.sizeBytes !== segment.sizeBytes;
      this.#isFolderDirty ||= known === undefined;
      return found;
    });
    if (this.#all.length === 0) this.#add();
  }

  get all(): readonly Segment[] {
    return this.#all;
  }

  get active(): Segment {
    return this.#all.at(-1) as Segment;
  }

  get sizeBytes(): number {
    return this.#all.reduce((sum, segment) => sum + segment.sizeBytes, 0);
  }

  /** Where `run` goes: a new one when the active one is full or old. */
  placeFor(run: AppendRun): Segment {
    const { active } = this;
    if (active.sizeBytes === 0) return active;
    const { segmentBytesMax, segmentAgeMsMax } = this.#owner.config;
    const size = active.sizeBytes + run.bytes.length;
    const isFull =
      size > segmentBytesMax ||
      run.nextOffset - active.baseOffset > segmentOffsetsLimit ||
      this.#shared.clock.wallMs() - active.createdMs > segmentAgeMsMax;
    return isFull ? this.roll() : active;
  }

  /** The active segment takes nothing any more; the new one. */
  roll(): Segment {
    this.active.isSealed = true;
    return this.#add();
  }

  /** A segment's file was made, whose name is not durable yet. */
  noteFileMade(): void {
    this.#isFolderDirty = true;
  }

  /** Takes away what lies behind `last`, which is active then. */
  takeBehind(last: Segment): readonly Segment[] {
    const kept = this.#all.indexOf(last) + 1;
    const taken = this.#all.slice(kept);
    this.#all = this.#all.slice(0, kept);
    return taken;
  }

  /** Takes away those that end at or below `offset`, but for the active one. */
  takeBelow(offset: Offset): readonly Segment[] {
    const firstKept = this.#all.findIndex((_, index) => {
      const next = this.#all[index + 1];
      return next === undefined || next.baseOffset > offset;
    });
    const taken = this.#all.slice(0, firstKept);
    this.#all = this.#all.slice(firstKept);
    return taken;
  }

  /** Takes away all; an empty one begins at the log's end. */
  takeAll(): readonly Segment[] {
    const taken = this.#all;
    this.#all = [];
    this.#add();
    return taken;
  }

  /** Where these stand, one after the other and as they were; -1: they do not. */
  indexOf(segments: readonly Segment[]): number {
    const start = this.#all.indexOf(segments[0] as Segment);
    const isSame = (segment: Segment, index: number): boolean =>
      segment.isSealed && this.#all[start + index] === segment;
    return segments.every(isSame) ? start : -1;
  }

  /** Puts one that was made of `sources` in their place; it is on the device. */
  replace(sources: readonly Segment[], made: SegmentState): void {
    const start = this.indexOf(sources);
    assert(start >= 0, "only what is in the log is replaced");
    const segment = this.#segmentOf(made, { exists: true });
    segment.isSealed = true;
    this.#all = this.#all.toSpliced(start, sources.length, segment);
    for (const source of sources) source.exists = false; // whoever reads it looks again
  }

  async remove(segments: readonly Segment[]): Promise<void> {
    for (const segment of segments) await segment.remove();
    if (segments.length > 0) this.#isFolderDirty = true;
  }

  /** The same while the log is in service: then its folder may become another log's. */
  async tidyUp(segments: readonly Segment[]): Promise<void> {
    for (const segment of segments) if (!this.#owner.isGone) await segment.remove();
    if (segments.length > 0) this.#isFolderDirty = true;
  }

  /** Makes everything written durable in the segments themselves. */
  async sync(): Promise<void> {
    const written = this.#all.filter((segment) => segment.isDirty);
    try {
      await Promise.all(written.map((segment) => segment.sync()));
      await this.#syncFolder();
    } catch (error) {
      const { isGone } = this.#owner;
      const wasRemoved = error instanceof FileError && error.code === "ENOENT" && isGone;
      if (!wasRemoved) throw error;
    }
    for (const segment of written) if (segment.isSealed) await segment.storeIndex();
  }

  async #syncFolder(): Promise<void> {
    if (!this.#isFolderDirty) return;
    this.#isFolderDirty = false;
    await this.#shared.files.syncDirectory(this.path);
  }

  #add(): Segment {
    const createdMs = this.#shared.clock.wallMs();
    const { logEnd: baseOffset } = this.#owner;
    const empty = { baseOffset, sizeBytes: 0, maxTimestamp: -1, createdMs };
    const segment = this.#segmentOf({ ...empty, identity: 0, generation: 0 }, { exists: false });
    this.#all = [...this.#all, segment];
    return segment;
  }

  #segmentOf(state: SegmentState, { exists }: { readonly exists: boolean }): Segment {
    const intervalBytes = this.#owner.config.indexIntervalBytes;
    return new Segment(this.#shared, { logPath: this.path, intervalBytes, state, exists });
  }
}
