import { assert, type EpochStart, type Offset, Prng, randomBelow } from "@sordini/base";
import type { MemoryFiles } from "@sordini/storage-testing";
import type { LogConfig, PartitionLog, StorageLimits } from "../src/index.ts";
import { cleaningUpTo, compaction, type FoundRecord, recordsOf } from "./cleaning-world.ts";
import {
  batchAt,
  concatenated,
  config,
  createLog,
  logId,
  memoryFiles,
  type Opened,
  openOn,
  readAll,
  tinyLimits,
} from "./world.ts";

// Checks recovery against a model. After any operations, a crash at any point and the loss of any
// unsynced sectors, each reopened log must be a prefix of what was appended and contain every batch
// that was reported durable. A `CrashScenario` runs one seed: it repeatedly opens, checks, works
// and crashes.

interface Batch {
  /** The log learns of its leader epoch from this batch, and not from `beginEpoch`. */
  readonly startsEpoch: boolean;
  /** The log end offset before the append. */
  readonly from: Offset;
  readonly base: Offset;
  readonly next: Offset;
  readonly bytes: Uint8Array;
}

/** The expected state of one log. */
interface Model {
  readonly index: number;
  batches: Batch[];
  /** The offsets below which nothing may be lost in a power loss, and in a kill. */
  floorOnPowerLoss: Offset;
  floorOnKill: Offset;
  logStart: Offset;
  epoch: number;
  /** The epochs that were started, and those of them that a flush has made durable. */
  begun: readonly EpochStart[];
  durablyBegun: readonly EpochStart[];
  durability: LogConfig["durability"];
  /**
   * Appends in page-cache mode end here. They are guaranteed only after a later append is synced.
   */
  cachedEnd: Offset;
  /** Truncations stay above this offset, or they could remove the only record left for a key. */
  cleanedEnd: Offset;
  /** An operation in flight, which may or may not take effect in a crash. */
  pending: { kind: "truncate" | "reset" | "log-start"; offset: Offset } | undefined;
  isDeleting: boolean;
  isCreating: boolean;
}

const logCount = 3;

/** With this larger journal, recovery finds appends to segments that the cleaner has replaced. */
const largeJournal = {
  journalFileBytes: 1 << 16,
  checkpointBytes: 1 << 17,
  checkpointBytesPerLog: 1 << 16,
};

/** With these limits, about half of the appends bypass the journal. */
const frequentDirectSyncs = { directBytesMin: 200, directBytesMax: 600 };

export class CrashScenario {
  readonly #rng: Prng;
  /** Generates offset gaps, as in a compacted topic. Null disables them. */
  readonly #gaps: Prng | null;
  /** Generates keys and triggers cleaning. Null disables both. */
  readonly #keys: Prng | null;
  readonly #limits: Partial<StorageLimits>;
  /** True if retention often empties a log, which learns of new epochs from their batches. */
  readonly #expiresOften: boolean;
  #files: MemoryFiles = memoryFiles();
  #models = new Map<number, Model>();
  #opened: Opened | undefined;
  #wasKilled = false;
  #crashesAfter = 0;
  #onCrash: () => void = () => undefined;
  /** The situations that occurred, so that the test can assert its coverage. */
  readonly seen = new Set<string>();

  constructor(
    seed: number,
    { hasGaps = false, isCleaned = false, syncsDirectly = false, expiresOften = false } = {},
  ) {
    this.#expiresOften = expiresOften;
    this.#rng = new Prng(seed);
    this.#gaps = hasGaps ? new Prng(seed) : null;
    this.#keys = isCleaned ? new Prng(seed) : null;
    const isLarge = this.#keys !== null && randomBelow(this.#keys, 2) === 0;
    const limits = isLarge || expiresOften ? { ...tinyLimits, ...largeJournal } : tinyLimits;
    this.#limits = syncsDirectly ? { ...limits, ...frequentDirectSyncs } : limits;
  }

  async run(crashCount: number): Promise<void> {
    for (let crash = 0; crash < crashCount; crash++) {
      await this.#openAndCheck();
      await this.#untilCrash(this.#below(400), () => this.#work());
    }
    await this.#openAndCheck();
    await this.#opened?.directory.close();
    await this.#openAndCheck({ crashesFirst: false });
    assert(this.#opened?.directory.wasCleanShutdown === true, "the shutdown was not clean");
  }

  #below(bound: number): number {
    return randomBelow(this.#rng, bound);
  }

  async #untilCrash(operations: number, action: () => Promise<void>): Promise<void> {
    const crashed = new Promise<void>((resolve) => {
      this.#onCrash = resolve;
    });
    this.#crashesAfter = operations + 1;
    this.#files.onOperation = () => {
      this.#crashesAfter -= 1;
      if (this.#crashesAfter === 0) this.#crash();
      // Some operations are delayed, so that concurrent ones complete out of order.
      return this.#below(8) === 0 ? microtasks(this.#below(60)) : undefined;
    };
    const files = this.#files;
    const done = action().then(() => {
      if (files === this.#files) this.#crash();
    });
    await Promise.race([done, crashed]);
  }

  #crash(): void {
    const dead = this.#files;
    this.#wasKilled = this.#below(4) === 0;
    this.#files = this.#wasKilled ? dead.kill() : dead.losePower(this.#rng);
    this.seen.add(this.#wasKilled ? "kill" : "power loss");
    this.#onCrash();
  }

  async #openAndCheck({ crashesFirst = true } = {}): Promise<void> {
    let wasOnlyKilled = this.#wasKilled;
    const isCrashing = () => crashesFirst && this.#below(3) === 0;
    while (isCrashing()) {
      this.seen.add("crash during recovery");
      await this.#untilCrash(this.#below(40), async () => void (await this.#open()));
      wasOnlyKilled &&= this.#wasKilled; // A power loss may take what recovery has not synced.
    }
    this.#wasKilled = wasOnlyKilled;
    this.#files.onOperation = undefined;
    this.#opened = await this.#open();
    const [corrupt] = this.#opened.directory.corruptLogs();
    assert(corrupt === undefined, `corrupt: ${corrupt?.reason}`);
    for (const index of [...this.#models.keys()]) await this.#check(index);
    for (const { id } of this.#opened.directory.logs()) {
      assert(this.#models.has(id.partition), `log ${id.partition} has come back`);
    }
  }

  async #open(): Promise<Opened> {
    const opened = await openOn(this.#files, { limits: this.#limits });
    const files = this.#files;
    opened.onProgress = (logs) => {
      if (files === this.#files) this.#noteProgress(logs);
    };
    return opened;
  }

  #noteProgress(logs: readonly PartitionLog[]): void {
    for (const log of logs) {
      const model = this.#models.get(log.id.partition);
      const isCurrent = this.#opened?.directory.get(log.id) === log;
      if (model === undefined || !isCurrent || model.pending?.kind === "reset") continue;
      // Only followers get gaps or new epochs from batches, and they report only durable offsets.
      const copied = model.batches.find(
        ({ from, base, startsEpoch }) => (base > from || startsEpoch) && from >= log.durableEnd,
      );
      const kept = Math.min(log.writtenEnd, copied?.from ?? Infinity);
      model.floorOnKill = Math.max(model.floorOnKill, kept);
      if (model.durability === "page-cache" || log.durableEnd <= model.cachedEnd) continue;
      model.floorOnPowerLoss = Math.max(model.floorOnPowerLoss, log.durableEnd);
    }
  }

  async #check(index: number): Promise<void> {
    const model = this.#models.get(index) as Model;
    const log = this.#opened?.directory.get(logId(index));
    if (log === undefined) {
      assert(model.isDeleting || model.isCreating, `log ${index} is gone`);
      this.#models.delete(index);
      return;
    }
    const { pending } = model;
    const wasReset =
      (pending?.kind === "reset" && log.logStart === pending.offset) ||
      pending?.kind === "truncate"; // Truncating within the log's first batch empties the log.
    if (wasReset && log.logEnd === log.logStart) model.batches = [];
    else await this.#checkBytes(model, log);
    this.#checkEpochs(model, log);
    model.batches = model.batches.filter((batch) => batch.next <= log.logEnd);
    model.logStart = log.logStart;
    model.floorOnPowerLoss = log.logEnd;
    model.floorOnKill = log.logEnd;
    model.pending = undefined;
    model.isDeleting = false;
    model.isCreating = false;
    this.#keepEpochs(model, log);
    log.reconfigure(this.#configOf(model));
  }

  #configOf({ durability }: Model): LogConfig {
    if (this.#keys === null) return { ...config, durability };
    return { ...config, durability, compaction, segmentBytesMax: 600 };
  }

  async #checkBytes(model: Model, log: PartitionLog): Promise<void> {
    const { pending } = model;
    let floor = this.#wasKilled ? model.floorOnKill : model.floorOnPowerLoss;
    let startMax = model.logStart;
    if (pending?.kind === "truncate") {
      const truncatedEnd =
        model.batches.find((batch) => batch.next > pending.offset)?.from ?? floor;
      floor = Math.min(floor, truncatedEnd);
    }
    if (pending?.kind === "log-start") startMax = Math.max(startMax, pending.offset);
    assert(log.logEnd >= floor, `log ${model.index} ends at ${log.logEnd}, not at ${floor}`);
    assert(log.logStart >= model.logStart, `log start ${log.logStart} < ${model.logStart}`);
    assert(log.logStart <= startMax, `log start ${log.logStart} > ${startMax}`);
    if (log.logStart === log.logEnd) return; // The start may be within a lost batch.
    const expected = model.batches.filter(
      ({ base, next }) => next > log.logStart && base < log.logEnd,
    );
    assert((expected.at(-1)?.next ?? log.logEnd) === log.logEnd, "the log ends inside a batch");
    const bytes = await readAll(log);
    const appended = concatenated(expected.map((batch) => batch.bytes));
    if (this.#keys !== null) return checkKeys(recordsOf(appended), recordsOf(bytes), log.logStart);
    const isPrefix = same(bytes, appended);
    assert(isPrefix, `log ${model.index} is no prefix of what was appended`);
  }

  #checkEpochs(model: Model, log: PartitionLog): void {
    const { entries } = log.epochs;
    for (const { start } of entries) assert(start <= log.logEnd, `epoch ahead: ${start} (I21)`);
    for (const { base, next, bytes } of model.batches) {
      // The last deleted record keeps its epoch, so that an emptied log can still be compared.
      const offset = Math.max(base, log.logStart - 1);
      if (offset >= next || offset >= log.logEnd) continue;
      assert(log.epochs.epochOf(offset) === bytes[15], `wrong epoch at offset ${offset} (I21)`);
    }
    if (model.pending?.kind === "truncate" || model.pending?.kind === "reset") return;
    for (const { epoch, start } of model.durablyBegun) {
      if (start > log.logEnd || start < log.logStart) continue;
      const isKept = entries.some((found) => found.start === start && found.epoch >= epoch);
      assert(isKept, `epoch ${epoch} at ${start} is forgotten (B29)`);
    }
  }

  async #work(): Promise<void> {
    const files = this.#files;
    for (let step = 0; step < 120 && files === this.#files; step++) {
      const index = this.#below(logCount);
      const model = this.#models.get(index);
      const log = this.#opened?.directory.get(logId(index));
      if (model === undefined || log === undefined) await this.#create(index);
      else {
        await this.#step(model, log);
        await this.#clean(model, log);
      }
      if (files === this.#files) await microtasks(this.#below(12));
    }
  }

  async #step(model: Model, log: PartitionLog): Promise<void> {
    const roll = this.#below(100);
    if (this.#expiresOften && roll < 15) await this.#expire(model, log);
    else if (this.#expiresOften && roll < 25) model.epoch += 1;
    else if (roll < 70) this.#append(model, log);
    else if (roll < 80) await this.#flush();
    else if (roll < 86) this.#beginEpoch(model, log);
    else if (roll < 92) await this.#truncate(model, log);
    else if (roll < 93) await this.#reset(model, log);
    else if (roll < 95) await this.#raise(model, log);
    else if (roll < 96) await this.#expire(model, log);
    else if (roll < 98) this.#switchDurability(model, log);
    else if (roll < 99) await this.#delete(model);
    else await readAll(log);
  }

  /** Occasionally starts a cleaning pass, which usually runs concurrently with later steps. */
  async #clean(model: Model, log: PartitionLog): Promise<void> {
    if (this.#keys === null || randomBelow(this.#keys, 6) > 0 || !log.online) return;
    const files = this.#files;
    const highWatermark = log.durableEnd;
    model.cleanedEnd = highWatermark;
    const cleaning = log.clean(cleaningUpTo(highWatermark)).then(
      (report) => void (report !== null && this.seen.add("cleaned")),
      (error: unknown) => {
        if (files === this.#files) throw error;
      },
    );
    if (randomBelow(this.#keys, 3) === 0) await cleaning;
  }

  async #create(index: number): Promise<void> {
    const durability = this.#below(4) === 0 ? "page-cache" : "fsync";
    this.#models.set(index, {
      index,
      batches: [],
      floorOnPowerLoss: 0,
      floorOnKill: 0,
      logStart: 0,
      epoch: 0,
      begun: [],
      durablyBegun: [],
      durability,
      cachedEnd: 0,
      cleanedEnd: 0,
      pending: undefined,
      isDeleting: false,
      isCreating: true,
    });
    const model = this.#models.get(index) as Model;
    await createLog(this.#opened as Opened, logId(index), this.#configOf(model));
    model.isCreating = false;
  }

  #append(model: Model, log: PartitionLog): void {
    const baseOffset = log.logEnd;
    const batches: Batch[] = [];
    let next = baseOffset;
    for (let count = 1 + this.#below(3); count > 0; count--) {
      const records = 1 + this.#below(3);
      const valueBytes = this.#below(30) === 0 ? 2500 : this.#below(200);
      const base = next + this.#nextGap();
      const gapOffsets = this.#nextGap();
      const options = { records, gapOffsets, valueBytes, epoch: model.epoch };
      const keys = this.#keys;
      const key = () => `${keys === null ? 0 : randomBelow(keys, 12)}`;
      const bytes = batchAt(base, keys === null ? options : { ...options, key });
      const startsEpoch = next === baseOffset && log.epochs.lastEpoch !== model.epoch;
      batches.push({ from: next, base, next: base + records + gapOffsets, bytes, startsEpoch });
      next = base + records + gapOffsets;
    }
    model.batches.push(...batches);
    const bytes = concatenated(batches.map((batch) => batch.bytes));
    if (bytes.length > 2048) this.seen.add("append too large for the journal");
    log.append({ bytes, baseOffset, nextOffset: next });
  }

  /** Returns the size of the next offset gap. */
  #nextGap(): number {
    if (this.#gaps === null || randomBelow(this.#gaps, 3) > 0) return 0;
    this.seen.add("gap");
    return randomBelow(this.#gaps, 20);
  }

  async #flush(): Promise<void> {
    const before = [...this.#models.values()].map((model) => ({ model, begun: model.begun }));
    await this.#opened?.directory.flush();
    for (const { model, begun } of before) model.durablyBegun = begun;
  }

  #beginEpoch(model: Model, log: PartitionLog): void {
    model.epoch += 1;
    model.begun = [...model.begun, { epoch: model.epoch, start: log.logEnd }];
    log.beginEpoch(model.epoch);
    this.seen.add("epoch");
  }

  async #truncate(model: Model, log: PartitionLog): Promise<void> {
    const drawn = log.logStart + this.#below(log.logEnd - log.logStart + 1);
    const offset = Math.max(drawn, model.cleanedEnd);
    if (offset >= log.logEnd) return; // This would be a no-op, which guarantees nothing.
    model.pending = { kind: "truncate", offset };
    await log.truncateTo(offset);
    model.batches = model.batches.filter((batch) => batch.next <= offset);
    this.seen.add("truncation");
    this.#settle(model, log);
  }

  async #reset(model: Model, log: PartitionLog): Promise<void> {
    const offset = log.logEnd + 1 + this.#below(10);
    model.pending = { kind: "reset", offset };
    await log.truncateFullyAndStartAt(offset);
    model.batches = [];
    this.seen.add("reset");
    this.#settle(model, log);
  }

  async #raise(model: Model, log: PartitionLog): Promise<void> {
    const offset = log.logStart + this.#below(log.durableEnd - log.logStart + 1);
    model.pending = { kind: "log-start", offset };
    await log.raiseLogStart(offset);
    assert(log.logStart === offset, `log start ${log.logStart} instead of ${offset}`);
    model.logStart = offset;
    model.pending = undefined;
  }

  /** Lets retention delete everything that is durable. */
  async #expire(model: Model, log: PartitionLog): Promise<void> {
    const offset = log.durableEnd;
    model.pending = { kind: "log-start", offset };
    log.reconfigure({ ...log.config, retentionBytes: 0 });
    await log.raiseLogStart(log.sealExpired(offset));
    if (log.logStart === offset && offset > model.logStart) this.seen.add("all expired");
    log.reconfigure({ ...log.config, retentionBytes: -1 });
    model.logStart = log.logStart;
    model.pending = undefined;
  }

  /** After a truncation, the remaining records are durable in either mode. */
  #settle(model: Model, log: PartitionLog): void {
    model.logStart = log.logStart;
    model.floorOnPowerLoss = log.logEnd;
    model.floorOnKill = log.logEnd;
    model.cachedEnd = 0;
    this.#keepEpochs(model, log);
    model.pending = undefined;
  }

  #keepEpochs(model: Model, log: PartitionLog): void {
    const kept = new Set(log.epochs.entries.map(({ epoch }) => epoch));
    model.begun = model.begun.filter(({ epoch }) => kept.has(epoch));
    model.durablyBegun = model.begun;
  }

  #switchDurability(model: Model, log: PartitionLog): void {
    model.durability = model.durability === "fsync" ? "page-cache" : "fsync";
    log.reconfigure(this.#configOf(model));
    model.cachedEnd = log.logEnd;
    this.seen.add("durability switched");
  }

  async #delete(model: Model): Promise<void> {
    model.isDeleting = true;
    const deleting = this.#opened?.directory.delete(logId(model.index));
    await deleting;
    this.#models.delete(model.index);
    this.seen.add("deletion");
  }
}

async function microtasks(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await Promise.resolve();
}

/** Asserts that each remaining record is unchanged, and each removed one is superseded (I44). */
function checkKeys(
  appended: readonly FoundRecord[],
  left: readonly FoundRecord[],
  logStart: Offset,
): void {
  const known = new Map(appended.map((record) => [record.offset, JSON.stringify(record)]));
  const last = new Map<string | null, Offset>();
  for (const record of left) {
    const was = known.get(record.offset);
    const is = JSON.stringify(record);
    assert(was === is, `found ${is}, but ${was} was appended`);
    last.set(record.key, record.offset);
  }
  for (const { key, offset } of appended) {
    const isThere = offset < logStart || (last.get(key) ?? -1) >= offset;
    assert(isThere, `key ${key} at ${offset} was removed without a later record (I44)`);
  }
}

function same(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}
