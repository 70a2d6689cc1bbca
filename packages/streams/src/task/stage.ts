import { Fifo } from "@sordini/base";
import type { Schedule, ScheduledEntry } from "../contracts/operator.ts";
import type { SourceNode } from "../contracts/plan.ts";
import type { BufferedStore } from "./buffered-store.ts";
import type { DueEntries, DueEntry } from "./due-entries.ts";
import type { Executor } from "./executor.ts";
import { chooseInput, type Input } from "./input.ts";
import { type Handoff, Job, type Receiver } from "./job.ts";

/** A store with scheduled entries, and the operator that handles them. */
export interface ScheduledStore {
  readonly name: string;
  readonly store: BufferedStore;
  readonly entries: DueEntries;
  readonly take: Schedule["take"];
  readonly onDue: (entry: ScheduledEntry) => void;
}

/** Where a stage gets its jobs from. */
export interface Feed {
  /** Runs the step of the next job and returns that job, or returns null if none is ready. */
  runNext(): Job | null;
}

/** Where a stage puts its jobs. */
export interface Destination {
  readonly isFull: boolean;
  push(job: Job): void;
}

export interface StageOptions {
  readonly executor: Executor;
  readonly schedules: readonly ScheduledStore[];
  readonly feed: Feed;
  readonly destination: Destination;
}

/**
 * The nodes between two `mapAsync` boundaries. A stage handles every due entry before its next
 * job, so the jobs that it passes on depend only on its stores and on the jobs that it receives.
 */
export class Stage {
  readonly #options: StageOptions;
  #isScanning = false;

  constructor(options: StageOptions) {
    this.#options = options;
  }

  /** Whether the last call of `step` had to wait for a scan. */
  get isScanning(): boolean {
    return this.#isScanning;
  }

  /** Runs one step, and returns false if none is possible now. */
  step(): boolean {
    const { destination } = this.#options;
    if (destination.isFull) return false;
    const job = this.#runNext();
    if (job === null) return false;
    destination.push(job);
    return true;
  }

  #runNext(): Job | null {
    for (const schedule of this.#options.schedules) {
      const entry = schedule.entries.next();
      this.#isScanning = entry === "scanning";
      if (entry === "scanning") return null;
      if (entry !== null) return this.#expire(schedule, entry);
    }
    return this.#options.feed.runNext();
  }

  #expire({ name, store, take, onDue }: ScheduledStore, entry: DueEntry): Job {
    const { executor } = this.#options;
    const job = new Job({ kind: "entry", store: name, key: entry.key, value: entry.value });
    let taken: ScheduledEntry = entry;
    const remove = (key: string): void => {
      store.delete(key);
      if (take !== undefined) taken = take(entry);
    };
    // The deletion is a step of its own, so that an entry that fails does not become due again.
    executor.run(job, remove, entry.key);
    executor.run(job, onDue, taken);
    return job;
  }
}

/** Feeds the first stage with the records of the source topics. */
export class RecordFeed implements Feed {
  readonly #inputs: readonly Input[];
  readonly #receivers: ReadonlyMap<SourceNode, Receiver>;
  readonly #executor: Executor;

  constructor(
    inputs: readonly Input[],
    receivers: ReadonlyMap<SourceNode, Receiver>,
    executor: Executor,
  ) {
    this.#inputs = inputs;
    this.#receivers = receivers;
    this.#executor = executor;
  }

  runNext(): Job | null {
    const input = chooseInput(this.#inputs);
    if (input === null) return null;
    const { record, message, failure } = input.take();
    const job = new Job({ kind: "record", record });
    if (message !== null) {
      this.#executor.run(job, this.#receivers.get(input.source) as Receiver, message);
    } else if (failure !== null) {
      job.failure = { label: input.source.label, error: failure.error };
    } else {
      job.addEffect("nullValue");
    }
    return job;
  }
}

/** The jobs between two stages. A job leaves when all its calls, and all earlier jobs, are done. */
export class JobQueue implements Feed, Destination {
  readonly jobs = new Fifo<Job>();
  readonly #lengthMax: number;
  readonly #executor: Executor;

  constructor(lengthMax: number, executor: Executor) {
    this.#lengthMax = lengthMax;
    this.#executor = executor;
  }

  get isFull(): boolean {
    return this.jobs.length >= this.#lengthMax;
  }

  push(job: Job): void {
    this.jobs.push(job);
  }

  runNext(): Job | null {
    const job = this.jobs.first;
    if (job === undefined || job.pendingCalls > 0) return null;
    this.jobs.shift();
    const { handoffs } = job;
    job.handoffs = null;
    if (handoffs !== null) this.#executor.run(job, deliverAll, handoffs);
    return job;
  }
}

function deliverAll(handoffs: readonly Handoff[]): void {
  for (const handoff of handoffs) handoff.deliver();
}
