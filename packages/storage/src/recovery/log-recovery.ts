import type { Epoch, EpochHistory, EpochStart, Offset } from "@sordini/base";
import {
  baseOffsetAt,
  batchSizeAt,
  leaderEpochAt,
  magicAtByte,
  nextOffsetAt,
} from "@sordini/records";
import { LogDamagedError } from "../errors.ts";
import { headsCheckOf, isRunIntact, type JournalEntry } from "../journal/journal-format.ts";
import { readRun } from "../journal/journal-scan.ts";
import { emptyLogState, type LogState, type SegmentState } from "../journal/log-state.ts";
import { restBytesMax } from "../limits.ts";
import { type ScannedBatch, scanBatches } from "../log/batch-scan.ts";
import { logDirectoryName } from "../log/names.ts";
import type { FileCache } from "../ports/file-cache.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import type { LogPlan, PlannedRun } from "./recovery-plan.ts";
import { SegmentFiles } from "./segment-files.ts";

/** What recovery of a log needs. */
export interface RecoveryContext extends StoragePorts {
  readonly directory: string;
  readonly cache: FileCache;
  /** The names of the folders that were found in the directory. */
  readonly folders: ReadonlySet<string>;
}

/** A log as recovery leaves it. */
export interface RecoveredLog {
  readonly state: LogState;
  /** What its segments surely hold: `state`, unless there is a rest. */
  readonly synced: LogState;
  /** What leads from `synced` to `state`, for a journal: the segments hold it unsynced. */
  readonly rest: readonly JournalEntry[];
}

/** A log without a rest. */
export function wholly(state: LogState): RecoveredLog {
  return { state, synced: state, rest: [] };
}

/** Bytes that may still be journaled instead of synced, over all logs. */
export interface RestBudget {
  bytesLeft: number;
}

/**
 * Brings one log's files to what `plan` says: journaled runs are written again, everything is
 * checked from the last synced point on, and what follows the first bad batch is cut away, unless
 * bytes that were durable would go with it: then the log is damaged and nothing of it is removed.
 * Can be repeated: a crash at any point leaves a log that the same plan recovers.
 *
 * Of thousands of logs most have a few batches more than at the last synced point. To sync each
 * took most of a start, and held up everybody else's syncs: as long as `budget` allows, such a log
 * has a rest, which one sync makes durable for all of them.
 */
export async function recoverLog(
  context: RecoveryContext,
  plan: LogPlan,
  budget: RestBudget,
): Promise<RecoveredLog> {
  if (plan.state.damage !== null) return wholly(plan.state);
  const name = logDirectoryName(plan.id);
  const path = `${context.directory}/${name}`;
  if (!context.folders.has(name)) await context.files.makeDirectory(path);
  const segments = await SegmentFiles.find(context, path, plan.state);
  const recovery = new LogRecovery(context, { plan, segments, budget });
  try {
    return await recovery.run();
  } catch (error) {
    if (error instanceof LogDamagedError) return wholly(await recovery.damaged(error.message));
    throw error;
  }
}

interface LogEnd {
  readonly offset: Offset;
  /** The segment in which it lies, and where. */
  readonly segmentBase: Offset;
  readonly position: number;
}

class LogRecovery {
  readonly #context: RecoveryContext;
  readonly #plan: LogPlan;
  readonly #budget: RestBudget;
  readonly #segments: SegmentFiles;
  readonly #scanned = new Map<Offset, SegmentState>();
  readonly #epochs: EpochStart[];
  #durableEnd: Offset;
  /** Where a run begins that was durable, and is wrong in the journal and in its segment. */
  #soundEnd: Offset = Number.MAX_SAFE_INTEGER;
  #firstBase: Offset = 0;

  constructor(
    context: RecoveryContext,
    options: {
      readonly plan: LogPlan;
      readonly segments: SegmentFiles;
      readonly budget: RestBudget;
    },
  ) {
    const { plan, segments, budget } = options;
    this.#context = context;
    this.#plan = plan;
    this.#segments = segments;
    this.#budget = budget;
    this.#epochs = [...plan.epochs];
    this.#durableEnd = plan.state.endOffset;
  }

  async run(): Promise<RecoveredLog> {
    if (this.#plan.cut?.isReset === true) return wholly(await this.#reset(this.#plan.cut.offset));
    this.#firstBase = this.#findFirstBase();
    if (this.#isAllBelowStart()) return wholly(await this.#startEmpty());
    this.#checkSynced();
    await this.#replay();
    await this.#removeBelowStart();
    await this.#segments.removeLeftovers();
    const end = await this.#scan();
    this.#checkEnd(end);
    if (this.#plan.logStart > end.offset) return wholly(await this.#startEmpty());
    return this.#finish(end);
  }

  /**
   * The log for a repair, which has no journal any more: where it began and ended, and the epochs
   * of which the checkpoint or a sound run in the journal knows. No batch's CRC covers its epoch.
   * Those runs go to their segments first: the journal may have their only copy.
   */
  async damaged(damage: string): Promise<LogState> {
    const { state, runs, epochs, logStart } = this.#plan;
    const known = [...epochs];
    let { endOffset } = state;
    for (const { group, entry, isSurelyDurable } of runs) {
      const run = await readRun(this.#context, group, entry);
      if (run === null && !isSurelyDurable) break;
      if (run !== null) known.push(...epochsIn(run.bytes, endOffset));
      if (run !== null && this.#hasPlaceFor(entry))
        await this.#segments.write(run.segmentBase, run);
      endOffset = entry.nextOffset;
    }
    await this.#segments.sync({ hasNewNames: false });
    endOffset = Math.max(endOffset, logStart);
    const history = extended(state.epochs, known, endOffset);
    return { ...state, logStart, endOffset, epochs: history, damage };
  }

  /** From here on a truncation takes everything; without one, beyond every offset. */
  get #cutOffset(): Offset {
    return this.#plan.cut?.offset ?? Number.MAX_SAFE_INTEGER;
  }

  /** Not behind a gap: that a file is short may be all that tells of its damage. */
  #hasPlaceFor({ segmentBase, position }: PlannedRun["entry"]): boolean {
    const isWithin = segmentBase >= this.#firstBase && segmentBase < this.#cutOffset;
    return isWithin && position <= (this.#segments.sizeOf(segmentBase) ?? 0);
  }

  /**
   * Writes the journaled runs to their segments again; those there already become the same bytes.
   */
  async #replay(): Promise<void> {
    for (const { group, entry, isSurelyDurable } of this.#plan.runs) {
      // Segments outside of the log's new bounds may be removed already.
      if (entry.segmentBase >= this.#cutOffset) continue;
      const run = await readRun(this.#context, group, entry);
      if (entry.segmentBase < this.#firstBase) {
        // It may be the only witness of the epoch in which the log goes on.
        if (run !== null) this.#epochs.push(...epochsIn(run.bytes, baseOffsetAt(run.bytes, 0)));
        continue;
      }
      if (run === null && !isSurelyDurable) return; // the last group is torn: it was never reported
      if (run !== null) await this.#segments.write(run.segmentBase, run);
      else if (!(await this.#isInSegment(entry))) {
        const start = Math.max(this.#durableEnd, entry.segmentBase);
        this.#soundEnd = Math.min(this.#soundEnd, start);
      }
      this.#durableEnd = entry.nextOffset;
    }
  }

  /**
   * A durable run that the journal has lost may still be in its segment. That it is the same one
   * only the journal's entry can tell: no CRC of a batch covers its leader epoch.
   */
  async #isInSegment(entry: PlannedRun["entry"]): Promise<boolean> {
    const { segmentBase, position, length, headsCheck } = entry;
    if (!this.#segments.has(segmentBase)) return false;
    const bytes = await this.#segments.read(segmentBase, { position, length });
    const { crc32c } = this.#context;
    return bytes.length === length && isRunIntact(bytes, { headsCheck, crc32c });
  }

  /**
   * The first segment that the log's start leaves; those before it may or may not be removed yet.
   */
  #findFirstBase(): Offset {
    const { state, runs, logStart } = this.#plan;
    const known = state.segments.map(({ baseOffset }) => baseOffset);
    const journaled = runs.map(({ entry }) => entry.segmentBase);
    const found = this.#segments.found.map(({ baseOffset }) => baseOffset);
    const below = [...known, ...journaled, ...found].filter((base) => base <= logStart);
    return Math.max(known[0] ?? state.endOffset, ...below);
  }

  /**
   * The log's start rose to its durable end or beyond, and the file to go on from is not there: not
   * made yet, or already removed by a recovery that crashed in its turn.
   */
  #isAllBelowStart(): boolean {
    const { state, runs, logStart } = this.#plan;
    const lastEnd = runs.at(-1)?.entry.nextOffset ?? state.endOffset;
    return lastEnd <= logStart && !this.#segments.has(this.#firstBase);
  }

  async #startEmpty(): Promise<LogState> {
    const { id, state, logStart } = this.#plan;
    const epochs = this.#historyUpTo(logStart).startFrom(logStart);
    // Of thousands of logs most may be as empty as they were: nothing of them is to be synced.
    const wasEmpty = state.segments.length === 0 && state.logStart === logStart;
    const isUntouched = wasEmpty && this.#segments.found.length === 0;
    const empty = isUntouched ? emptyLogState(id, logStart) : await this.#reset(logStart);
    return { ...empty, epochs };
  }

  async #removeBelowStart(): Promise<void> {
    for (const { baseOffset } of this.#segments.found) {
      if (baseOffset < this.#firstBase) await this.#segments.remove(baseOffset);
    }
  }

  /** What was synced before must be there, before anything is written over a gap (F15, F16). */
  #checkSynced(): void {
    const { segments, endOffset } = this.#plan.state;
    const { cut } = this.#plan;
    const isCutBelow = cut !== null && cut.offset <= endOffset;
    for (const [index, { baseOffset, sizeBytes }] of segments.entries()) {
      if (baseOffset < this.#firstBase) continue;
      if (isCutBelow && baseOffset >= this.#scanStart.segmentBase) return; // perhaps cut already
      this.#expectSize(baseOffset, { sizeBytes, isExact: index < segments.length - 1 });
    }
  }

  #expectSize(
    baseOffset: Offset,
    { sizeBytes, isExact }: { sizeBytes: number; isExact: boolean },
  ): void {
    const path = this.#segments.pathOf(baseOffset);
    const actual = this.#segments.sizeOf(baseOffset);
    if (actual === undefined) throw new LogDamagedError(`${path} is missing`);
    if (actual === sizeBytes || (!isExact && actual > sizeBytes)) return;
    throw new LogDamagedError(`${path} has ${actual} bytes instead of ${sizeBytes}`);
  }

  /** The last synced point; for a truncation below it, the start of the segment to be cut. */
  get #scanStart(): LogEnd {
    const { state, cut } = this.#plan;
    const active = state.segments.at(-1);
    if (active === undefined || active.baseOffset < this.#firstBase) {
      return { offset: this.#firstBase, segmentBase: this.#firstBase, position: 0 };
    }
    if (cut !== null && cut.offset <= state.endOffset) {
      const holder = state.segments.findLast((segment) => segment.baseOffset <= cut.offset);
      const segmentBase = holder?.baseOffset ?? active.baseOffset;
      return { offset: segmentBase, segmentBase, position: 0 };
    }
    const { baseOffset: segmentBase, sizeBytes: position } = active;
    return { offset: state.endOffset, segmentBase, position };
  }

  /** Follows valid batches from segment to segment, as far as they go or the truncation allows. */
  async #scan(): Promise<LogEnd> {
    let end = this.#scanStart;
    const endMax = Math.min(this.#soundEnd, this.#cutOffset);
    for (;;) {
      end = await this.#scanSegment(end, endMax);
      const isWhole = (this.#segments.sizeOf(end.segmentBase) ?? 0) === end.position;
      if (!this.#segments.has(end.offset) || end.offset === end.segmentBase) return end;
      if (!isWhole || end.offset >= endMax) return end;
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
    const begun = new Set([...this.#plan.state.epochs.entries, ...this.#plan.epochs].map(startOf));
    const scan = { segment, position, offset, end };
    for await (const batch of scanBatches(this.#context, scan)) {
      if (batch.nextOffset > endMax) break;
      const batchEpoch = leaderEpochAt(batch.bytes, 0);
      if (!this.#isOfKnownEpoch(batch, batchEpoch)) break;
      if (batch.nextOffset > this.#durableEnd && !this.#continuesLog(batch, epoch)) break;
      if (batchEpoch !== epoch || begun.has(batch.offset)) {
        this.#epochs.push({ epoch: batchEpoch, start: batch.offset });
      }
      epoch = batchEpoch;
      offset = batch.nextOffset;
      position = batch.position + batch.sizeBytes;
      maxTimestamp = Math.max(maxTimestamp, batch.maxTimestamp);
    }
    const createdMs = known?.createdMs ?? this.#context.clock.wallMs();
    const identity = known?.sizeBytes === position ? known.identity : 0;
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

  /** Below the last synced point the log's history knows better than a batch, as for readers. */
  #isOfKnownEpoch({ nextOffset }: ScannedBatch, epoch: Epoch): boolean {
    const { endOffset, epochs } = this.#plan.state;
    const known = nextOffset <= endOffset ? epochs.epochOf(nextOffset - 1) : -1;
    return known < 0 || known === epoch;
  }

  /**
   * No CRC covers offset, epoch and format, so a batch of which only its segment tells must have
   * those that follow from the log before it. No other was durable (`PlacedRun.needsWitness`).
   */
  #continuesLog({ bytes, offset }: ScannedBatch, epochBefore: Epoch | undefined): boolean {
    if (baseOffsetAt(bytes, 0) !== offset || bytes[magicAtByte] !== 2) return false;
    const epoch = leaderEpochAt(bytes, 0);
    if (epoch === epochBefore) return true;
    const history = extended(this.#plan.state.epochs, this.#epochs, offset);
    return history.lastEpoch >= 0 && epoch === history.lastEpoch;
  }

  #checkEnd(end: LogEnd): void {
    const expected = Math.min(this.#durableEnd, this.#plan.cut?.offset ?? this.#durableEnd);
    if (end.offset >= expected) return;
    const place = `${this.#segments.pathOf(end.segmentBase)} at byte ${end.position}`;
    const lost = `records from offset ${end.offset} to ${expected} were durable`;
    throw new LogDamagedError(`no valid batch in ${place}, though ${lost}`);
  }

  async #finish(end: LogEnd): Promise<RecoveredLog> {
    const { state, logStart } = this.#plan;
    await this.#cutAt(end);
    const before = state.segments.filter((each) => !this.#scanned.has(each.baseOffset));
    const segments = [
      ...before.filter((each) => each.baseOffset < end.segmentBase),
      ...this.#scanned.values(),
    ].filter((each) => this.#segments.has(each.baseOffset));
    segments.sort((a, b) => a.baseOffset - b.baseOffset);
    const epochs = this.#historyUpTo(end.offset).startFrom(logStart);
    // What is appended behind a cut was never cleaned.
    const ends = { endOffset: end.offset, cleanedEnd: Math.min(state.cleanedEnd, end.offset) };
    const recovered = { ...state, logStart, ...ends, epochs, segments, cut: null };
    const rest = await this.#takeRest(recovered);
    if (rest !== null) return { state: recovered, synced: state, rest };
    await this.#sync();
    return wholly(recovered);
  }

  /**
   * What the log has more than at the last synced point, if that is a few batches at the end of one
   * segment and nothing else changed; null when its files are to be synced.
   */
  async #takeRest({ id, endOffset, epochs }: LogState): Promise<JournalEntry[] | null> {
    const { cut, logStart, state } = this.#plan;
    if (cut !== null || logStart !== state.logStart) return null;
    const [grown, ...others] = this.#unsynced();
    if (grown === undefined || others.length > 0) return null;
    const { baseOffset: segmentBase, from: position, to } = grown;
    const length = to - position;
    if (!this.#segments.isOnlyChange(segmentBase)) return null;
    if (length <= 0 || length > restBytesMax || length > this.#budget.bytesLeft) return null;
    this.#budget.bytesLeft -= length;
    await this.#segments.writeAgain(segmentBase, { position, length });
    const bytes = await this.#segments.read(segmentBase, { position, length });
    const begun = epochs.entries.filter(({ start }) => start >= state.endOffset);
    const headsCheck = headsCheckOf(bytes);
    return [
      ...begun.map((each) => ({ kind: "begin-epoch", id, ...each }) as const),
      { kind: "append", id, segmentBase, position, nextOffset: endOffset, bytes, headsCheck },
    ];
  }

  /** Segments that differ from what the last synced point knows, and the bytes that it lacks. */
  #unsynced(): { baseOffset: Offset; from: number; to: number }[] {
    return [...this.#scanned].flatMap(([baseOffset, { sizeBytes }]) => {
      const known = this.#plan.state.segments.find((each) => each.baseOffset === baseOffset);
      if (known?.sizeBytes === sizeBytes) return [];
      return [{ baseOffset, from: known?.sizeBytes ?? 0, to: sizeBytes }];
    });
  }

  /** Removes what lies behind the end. */
  async #cutAt(end: LogEnd): Promise<void> {
    for (const { baseOffset } of this.#segments.found) {
      if (baseOffset > end.segmentBase) await this.#segments.remove(baseOffset);
    }
    const sizeBytes = this.#segments.sizeOf(end.segmentBase) ?? 0;
    if (sizeBytes > end.position) await this.#segments.truncate(end.segmentBase, end.position);
  }

  async #reset(offset: Offset): Promise<LogState> {
    for (const { baseOffset } of this.#segments.found) await this.#segments.remove(baseOffset);
    await this.#segments.removeLeftovers();
    await this.#segments.syncFolder();
    return emptyLogState(this.#plan.id, offset);
  }

  /**
   * Everything that was scanned may be in the page cache only, and so may the names of files that
   * the last synced point does not know. One that was removed may come back: it is removed again.
   */
  async #sync(): Promise<void> {
    for (const { baseOffset, from, to } of this.#unsynced()) {
      if (!this.#segments.has(baseOffset)) continue;
      await this.#segments.writeAgain(baseOffset, { position: from, length: to - from });
    }
    const known = new Set(this.#plan.state.segments.map(({ baseOffset }) => baseOffset));
    const hasNewNames = this.#segments.found.some(({ baseOffset }) => !known.has(baseOffset));
    await this.#segments.sync({ hasNewNames });
  }

  /** None that begins beyond the end (I21), nor in what a truncation takes. */
  #historyUpTo(end: Offset): EpochHistory {
    const { cut, state } = this.#plan;
    if (cut === null) return extended(state.epochs, this.#epochs, end);
    const within = this.#epochs.filter(({ start }) => start < end);
    return extended(state.epochs.truncateTo(cut.offset), within, end);
  }
}

function startOf({ start }: EpochStart): Offset {
  return start;
}

/**
 * Epochs of the last synced point, of the journal and of the batches themselves, in the order of
 * their starts, up to `end`. At one offset a batch has the last word: an epoch that only began
 * there wrote nothing.
 */
function extended(synced: EpochHistory, later: readonly EpochStart[], end: Offset): EpochHistory {
  let history = synced.truncateTo(end + 1);
  for (const { epoch, start } of later.toSorted((a, b) => a.start - b.start)) {
    const isNews = start <= end && start >= (history.entries.at(-1)?.start ?? 0);
    if (!isNews || epoch < history.truncateTo(start).lastEpoch) continue;
    history = history.assign({ epoch, start });
  }
  return history;
}

/** Of a run that follows on `start`. */
function epochsIn(run: Uint8Array, start: Offset): EpochStart[] {
  const found: EpochStart[] = [];
  let offset = start;
  for (let at = 0; at < run.length; at += batchSizeAt(run, at)) {
    const epoch = leaderEpochAt(run, at);
    if (epoch !== found.at(-1)?.epoch) found.push({ epoch, start: offset });
    offset = nextOffsetAt(run, at);
  }
  return found;
}
