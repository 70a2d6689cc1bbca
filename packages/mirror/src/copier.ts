import { setTimeout as sleep } from "node:timers/promises";
import { chunkBytesMax, eachInParallel } from "@sordini/base";
import { SordiniError } from "@sordini/client";
import type { FetchedBatches } from "@sordini/client/internal";
import { asMirrorError, MirrorError } from "./errors.ts";
import { type Append, PartitionCopy } from "./partition-copy.ts";
import { retryMs } from "./read.ts";
import { type Clusters, codeOf, nameOf, offsetIn, type Offsets } from "./side.ts";
import { DivergedError, type Pair, partitionsOf } from "./survey.ts";

/** The size of one fetch from each of the source's brokers, in total. */
const fetchBytesMax = 8 << 20;
/** A loop starts with fetches of this size, and doubles it for as long as they are quick. */
const fetchBytesMin = 128 << 10;
/** A longer fetch keeps the other partitions waiting, and may be taken for a lost one. */
const slowFetchMs = 2_000;
/** No fetch starts while this much waits for Sordini's leaders. */
const appendingBytesMax = 32 << 20;
const fetchWaitMs = 500;
/** The shortest time between two small fetches. It trades delay for fewer, larger requests. */
const roundMsMin = 100;
/** After this time, the next fetch starts without the partitions that are still being appended. */
const appendWaitMs = 500;
/** A shorter failure is not reported, because it is usually a change of leader. */
const quietFailureMs = 3_000;
const retryMsMax = 5_000;

interface Task {
  readonly partition: PartitionCopy;
  /** True during its fetch or append. Only one of them runs at a time. */
  isBusy: boolean;
  /** False before the first append and after a failed one, when an empty one comes next. */
  knowsEnd: boolean;
  servedAtMs: number;
  retryAtMs: number;
  failure: { readonly error: MirrorError; readonly sinceMs: number } | null;
}

/**
 * Copies records with one loop for each broker of the source. It keeps nothing that has failed to
 * append, and fetches it again instead, so an outage costs no memory.
 */
export class Copier {
  /** The bytes that have been fetched so far. */
  fetchedBytes = 0;
  readonly #clusters: Clusters;
  readonly #bytesPerMs: number;
  /** The key has the mirror's topic id, so that a fresh copy gets new tasks. */
  #tasks = new Map<string, Task>();
  /** The size of the next fetch from each broker that has a loop. */
  readonly #loops = new Map<number, number>();
  /** Rejects with an unexpected exception of any loop. */
  readonly #crash = Promise.withResolvers<never>();
  #appendingBytes = 0;
  #throttledUntilMs = 0;

  constructor(clusters: Clusters, { bytesPerSecond = Infinity } = {}) {
    this.#clusters = clusters;
    this.#bytesPerMs = bytesPerSecond / 1000;
  }

  /** The log end offsets of the mirrors, as far as they are known. */
  get ends(): Offsets {
    const known = [...this.#tasks.values()].filter(({ partition }) => partition.end >= 0);
    return new Map(known.map(({ partition }) => [nameOf(partition.copy), partition.end]));
  }

  /** The number of offsets that are left to copy. */
  get lag(): number | "unknown" {
    const tasks = [...this.#tasks.values()];
    if (tasks.some(({ partition, failure }) => failure || partition.sourceEnd < 0))
      return "unknown";
    return tasks.reduce((sum, { partition }) => sum + partition.lag, 0);
  }

  /** An error of each topic that is not being copied in full at the moment. */
  get failures(): ReadonlyMap<string, MirrorError> {
    const failures = new Map<string, MirrorError>();
    for (const { partition, failure } of this.#tasks.values()) {
      if (failure !== null) failures.set(partition.copy.topic, failure.error);
    }
    return failures;
  }

  /** Replaces the set of mirrors to copy. */
  async follow(mirrors: readonly Pair[]): Promise<void> {
    const { source, target } = this.#clusters;
    const all = mirrors.flatMap(({ copy }) => partitionsOf(copy));
    for (const side of [source, target]) await side.call(({ metadata }) => metadata.include(all));
    const previous = this.#tasks;
    this.#tasks = new Map();
    for (const pair of mirrors) {
      for (const { topicId, partition } of partitionsOf(pair.copy)) {
        const key = `${topicId}/${partition}`;
        const known = previous.get(key);
        if (known) known.partition.pair = pair;
        this.#tasks.set(key, known ?? taskOf(new PartitionCopy(this.#clusters, pair, partition)));
      }
    }
  }

  /** Copies until `isDone`, which is called ten times a second, returns true or throws. */
  async runUntil(isDone: () => boolean): Promise<void> {
    try {
      await Promise.race([this.#superviseUntil(isDone), this.#crash.promise]);
    } finally {
      this.#tasks = new Map();
    }
  }

  async #superviseUntil(isDone: () => boolean): Promise<void> {
    const { source, target } = this.#clusters;
    for (; !isDone(); await sleep(roundMsMin)) {
      // This also finds the successor of a leader that is cut off, and merely looks idle.
      for (const side of [source, target]) side.calls.metadata.tick();
      for (const task of [...this.#tasks.values()].filter(isReady)) {
        const { original } = task.partition;
        const leader = source.calls.leaderOf(original);
        if (leader === undefined) {
          this.#fail(task, new MirrorError(`On ${source.name}: ${nameOf(original)} has no leader`));
        } else if (!this.#loops.has(leader)) this.#copyFrom(leader).catch(this.#crash.reject);
      }
    }
  }

  async #copyFrom(leader: number): Promise<void> {
    const { calls } = this.#clusters.source;
    this.#loops.set(leader, fetchBytesMin);
    for (;;) {
      const all = [...this.#tasks.values()];
      const led = all.filter(({ partition }) => calls.leaderOf(partition.original) === leader);
      if (led.length === 0) break;
      const startMs = performance.now();
      const bytes =
        this.#appendingBytes < appendingBytesMax ? await this.#copyOnce(leader, led) : 0;
      this.#throttledUntilMs = Math.max(this.#throttledUntilMs, startMs) + bytes / this.#bytesPerMs;
      const isBehind = bytes > 0 && led.some((task) => isReady(task) && task.partition.lag > 0);
      const nextMs = Math.max(this.#throttledUntilMs, isBehind ? 0 : startMs + roundMsMin);
      await sleep(Math.max(0, nextMs - performance.now()));
    }
    this.#loops.delete(leader);
  }

  /** Fetches and appends once, and returns the number of bytes that were fetched. */
  async #copyOnce(leader: number, led: readonly Task[]): Promise<number> {
    const ready = led.filter(isReady);
    const appends = new Map<Task, Append>();
    for (const task of ready) task.isBusy = true;
    await this.#followStarts(ready.filter(({ knowsEnd }) => !knowsEnd));
    // Only a response's first batch may exceed the size limits, so the first partition varies.
    const tasks = ready.filter(({ knowsEnd }) => knowsEnd).sort((a, b) => rankOf(a) - rankOf(b));
    const { results, bytes } = await this.#fetch(
      leader,
      tasks,
      tasks.length === led.length ? fetchWaitMs : 0,
    );
    const fetched = new Map(tasks.map((task, index) => [task, results[index]]));
    await eachInParallel(ready, async (task) => {
      const result = fetched.get(task);
      if (result && bytesOf(result) > 0) task.servedAtMs = performance.now();
      try {
        const append = result ? await task.partition.prepare(result) : task.partition.appendOf([]);
        if (append === null) task.failure = null;
        else appends.set(task, append);
      } catch (error) {
        this.#fail(task, asMirrorError(error));
      }
    });
    this.fetchedBytes += bytes;
    for (const task of ready) task.isBusy = appends.has(task);
    const { calls } = this.#clusters.target;
    const byLeader = Map.groupBy(appends, ([, append]) => calls.leaderOf(append));
    const appended = Promise.all(Array.from(byLeader.values(), (each) => this.#append(each)));
    await Promise.race([appended.catch(this.#crash.reject), sleep(appendWaitMs)]);
    return bytes;
  }

  /** A mirror has no retention, so only the source's log start can free a full disk. */
  async #followStarts(tasks: readonly Task[]): Promise<void> {
    if (tasks.length === 0) return;
    const { source, warn } = this.#clusters;
    try {
      const starts = await source.offsets(
        tasks.map(({ partition }) => partition.original),
        "start",
      );
      for (const { partition } of tasks)
        partition.followStart(offsetIn(starts, partition.original));
    } catch (error) {
      // The next fetch reports the start too.
      warn(asMirrorError(error).message, codeOf(error));
    }
  }

  async #fetch(leader: number, tasks: readonly Task[], maxWaitMs: number) {
    const portion = Math.max(chunkBytesMax, fetchBytesMax / this.#loops.size);
    const size = Math.min(this.#loops.get(leader) ?? 0, portion);
    const maxBytes = Math.ceil(Math.min(size, this.#bytesPerMs * fetchWaitMs));
    const positions = tasks.map(({ partition }) => {
      return { ...partition.original, offset: partition.fetchOffset };
    });
    const startMs = performance.now();
    const results = await this.#clusters.source.calls.fetch(positions, { maxBytes, maxWaitMs });
    const ms = performance.now() - startMs;
    const bytes = results.reduce((sum, result) => sum + bytesOf(result), 0);
    if (ms > slowFetchMs) this.#loops.set(leader, Math.max(size / 2, fetchBytesMin));
    else if (ms < slowFetchMs / 2 && bytes > size / 2) this.#loops.set(leader, 2 * size);
    return { results, bytes };
  }

  async #append(appends: readonly (readonly [Task, Append])[]): Promise<void> {
    const { target } = this.#clusters;
    const bytes = appends.reduce((sum, [, { batches }]) => sum + batches.length, 0);
    this.#appendingBytes += bytes;
    const results = await target.calls.append(appends.map(([, append]) => append));
    this.#appendingBytes -= bytes;
    for (const [index, result] of results.entries()) {
      const [task] = appends[index] as readonly [Task, Append];
      if (result instanceof SordiniError) this.#fail(task, target.explain(result));
      else {
        // An empty append can succeed while those with records keep failing.
        if (task.knowsEnd) task.failure = null;
        task.partition.onAppended(result);
      }
      task.knowsEnd = !(result instanceof SordiniError);
      task.isBusy = false;
    }
  }

  #fail(task: Task, error: MirrorError): void {
    const { topic, topicId } = task.partition.copy;
    const nowMs = performance.now();
    const sinceMs = task.failure?.sinceMs ?? nowMs;
    task.failure = { error, sinceMs };
    const delayMs = Math.min(retryMs + (nowMs - sinceMs) / 4, retryMsMax);
    task.retryAtMs = Math.max(task.retryAtMs, nowMs + delayMs);
    if (error instanceof DivergedError) {
      for (const each of this.#tasks.values()) {
        if (each.partition.copy.topicId === topicId) each.retryAtMs = Infinity;
      }
    } else if (nowMs - sinceMs < quietFailureMs) return;
    const kind = error instanceof DivergedError ? "diverged" : codeOf(error);
    this.#clusters.warn(`${topic}: ${error.message}`, `${topicId} ${kind}`);
  }
}

function taskOf(partition: PartitionCopy): Task {
  return { partition, isBusy: false, knowsEnd: false, servedAtMs: 0, retryAtMs: 0, failure: null };
}

function bytesOf(result: FetchedBatches | SordiniError): number {
  if (result instanceof SordiniError) return 0;
  return result.batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
}

function isReady({ isBusy, retryAtMs }: Task): boolean {
  return !isBusy && (retryAtMs === 0 || retryAtMs <= performance.now());
}

/** The partition whose records have waited longest has the lowest rank. */
function rankOf({ partition, servedAtMs }: Task): number {
  return partition.lag > 0 ? servedAtMs : Number.MAX_SAFE_INTEGER;
}
