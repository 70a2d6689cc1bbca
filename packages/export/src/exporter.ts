import { abortable, sleep, within } from "@sordini/base";
import { systemTimers } from "@sordini/platform/system";
import { ExportError } from "./destination.ts";
import { GroupMember } from "./group-member.ts";
import { describeSameTopic } from "./manifest.ts";
import { PartitionExport, type PartitionOptions } from "./partition-export.ts";
import { Retries } from "./retries.ts";
import { discardPassed } from "./staged-files.ts";

/** How many partitions are exported at a time. It bounds the memory. */
const runningMax = 4;
const pollMsMin = 20;
const pollMsMax = 2_000;
/** How long an export that is complete waits for partitions whose progress it can commit. */
const assignmentWaitMs = 5_000;
/** How long a stop waits for calls to a store or a cluster that does not respond. */
const stopWaitMs = 3_000;

export interface ExporterOptions extends Omit<PartitionOptions, "signal"> {
  readonly group: string;
  readonly retryMs: number;
  /** By partition, where to stop. Without it, the export runs until it is stopped. */
  readonly ends: ReadonlyMap<number, number> | null;
  /** Aborted at the first fatal error, with that error. */
  readonly stop: AbortController;
  readonly signal: AbortSignal;
}

interface Task {
  readonly work: PartitionExport;
  readonly retries: Retries;
  hasSwept: boolean;
}

/** Decides which partitions are exported when. Those that are due get a claim each, in rotation. */
export class Exporter implements AsyncDisposable {
  readonly #options: ExporterOptions;
  readonly #member: GroupMember;
  /** By partition. The one that was served last comes last. */
  readonly #tasks = new Map<number, Task>();
  readonly #running = new Map<number, Promise<unknown>>();
  #changed = new AbortController();

  constructor(options: ExporterOptions) {
    this.#options = options;
    this.#member = new GroupMember({
      ...options,
      onChanged: () => this.#changed.abort(),
      onFailed: (error) => options.stop.abort(error),
    });
  }

  /** Resolves once all partitions have reached their `ends`. Rejects with the signal's reason. */
  async run(): Promise<void> {
    const { signal, maxDelayMs } = this.#options;
    const pollMs = Math.min(Math.max(maxDelayMs / 4, pollMsMin), pollMsMax);
    const retries = new Retries(this.#options);
    for (let pollAtMs = 0; !this.#isComplete;) {
      this.#changed = new AbortController();
      if (this.#assign() || performance.now() >= pollAtMs) {
        await retries.attempt(() => abortable(this.#poll(), signal));
        pollAtMs = performance.now() + pollMs;
      }
      this.#startDue();
      await this.#waitForChange(Math.max(0, pollAtMs - performance.now()));
    }
    this.#changed = new AbortController();
    if (this.#member.owned.size === 0) await this.#waitForChange(assignmentWaitMs);
    await this.#sweep();
    await abortable(this.#commit(), signal);
  }

  /** Waits until the open files are discarded, which needs an aborted signal, and leaves. */
  async [Symbol.asyncDispose](): Promise<void> {
    await within({ timers: systemTimers }, Promise.all(this.#running.values()), stopWaitMs);
    await this.#member[Symbol.asyncDispose]();
  }

  async #waitForChange(timeoutMs: number): Promise<void> {
    const { signal } = this.#options;
    await abortable(sleep(systemTimers, timeoutMs, this.#changed.signal), signal).finally(() =>
      this.#changed.abort(),
    );
  }

  get #isComplete(): boolean {
    if (this.#options.ends === null || this.#tasks.size === 0) return false;
    return this.#running.size === 0 && ![...this.#tasks.values()].some(this.#hasWork);
  }

  readonly #hasWork = ({ work }: Task): boolean => {
    const end = this.#options.ends?.get(work.chain.partition);
    return !work.isChecked || (end === undefined ? work.isDue : work.chain.position < end);
  };

  /**
   * Creates and removes tasks, and returns whether there are new ones. To reach the end, it also
   * takes on the partitions of other members, which may be dead. The claims make that safe.
   */
  #assign(): boolean {
    const wanted = this.#options.ends ?? this.#member.owned;
    for (const partition of this.#tasks.keys()) {
      if (!wanted.has(partition)) this.#tasks.delete(partition);
    }
    const added = [...wanted.keys()].filter((partition) => !this.#tasks.has(partition));
    for (const partition of added) {
      const work = new PartitionExport(partition, this.#options);
      this.#tasks.set(partition, { work, retries: new Retries(this.#options), hasSwept: false });
    }
    return added.length > 0;
  }

  async #poll(): Promise<void> {
    const { admin, topic, ends } = this.#options;
    await this.#commit();
    if (ends !== null) return;
    const { partitions } = await describeSameTopic(this.#options);
    // A partition without a leader must not delay the others.
    const online = partitions
      .filter(({ partition, leader }) => leader !== null && this.#tasks.has(partition))
      .map(({ partition }) => ({ topic, partition }));
    if (online.length === 0) return;
    const listed = await admin.listOffsets(online, "latest", { isolation: "read_committed" });
    for (const { partition, offset } of listed) {
      if (offset !== null) this.#tasks.get(partition)?.work.observe(offset);
    }
  }

  #commit(): Promise<void> {
    return this.#member.commit((partition) => {
      const work = this.#tasks.get(partition)?.work;
      return work?.isChecked ? work.chain.position : null;
    });
  }

  #startDue(): void {
    const due = [...this.#tasks].filter(
      ([partition, task]) =>
        !this.#running.has(partition) && task.retries.waitMs === 0 && this.#hasWork(task),
    );
    for (const [partition, task] of due.slice(0, runningMax - this.#running.size)) {
      this.#tasks.delete(partition);
      this.#tasks.set(partition, task);
      const running = task.retries
        .attempt(() => this.#step(task))
        .catch((error: unknown) => this.#options.stop.abort(error))
        .finally(() => {
          this.#running.delete(partition);
          this.#changed.abort();
        });
      this.#running.set(partition, running);
    }
  }

  async #step(task: Task): Promise<void> {
    const { work } = task;
    // The check is part of the attempt, because its success must not hide a failing file.
    if (!work.isChecked) await work.check();
    if (!this.#hasWork(task)) return;
    const names = await work.exportRange().catch((error: unknown) => {
      work.isChecked = false;
      throw error;
    });
    if (names.length === 0) return;
    // The previous owner may have died in these very files, and MinIO lists uploads only by name.
    if (!task.hasSwept) await this.#sweep(names);
    task.hasSwept = true;
  }

  async #sweep(names?: readonly string[]): Promise<void> {
    const { destination, warn } = this.#options;
    const positionOf = (partition: number) => this.#tasks.get(partition)?.work.chain.position ?? 0;
    try {
      await discardPassed(destination, positionOf, names);
    } catch (error) {
      if (!(error instanceof ExportError)) throw error;
      warn(`Unfinished files may be left, which cost only space: ${error.message}`);
    }
  }
}
