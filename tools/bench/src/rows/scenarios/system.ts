// What the scenarios need from Sordini and from BullMQ.

/** A job's value, which tells the worker what to do. */
export interface Work {
  readonly id: number;
  readonly blockMs?: number;
  readonly waitMs?: number;
  readonly end?: "crash" | "throw";
  /** The job calls the rate-limited API, which refuses it this many times even below the limit. */
  readonly apiRefusals?: number;
}

export interface WorkerSettings {
  readonly concurrency: number;
  readonly startsPerSecond?: number;
}

export interface QueueSettings {
  readonly name: string;
  readonly attempts: number;
  /** Redis has no retention, and ignores this. */
  readonly retentionMs?: number;
}

/** Resolves to "postpone" if the job should run again after `postponeMs`. */
export type WorkHandler = (work: Work) => Promise<"done" | "postpone">;

export const postponeMs = 1_000;
export const backoffMs = 100;

/** One client's handle of a queue. Disposing of it stops its worker in good order. */
export interface ScenarioQueue extends AsyncDisposable {
  add(work: Work, options?: { readonly id?: string; readonly delayMs?: number }): Promise<unknown>;
  repeat(work: Work, cron: string): Promise<unknown>;
  stopRepeating(): Promise<unknown>;
  run(handler: WorkHandler, settings: WorkerSettings): Promise<void>;
  counts(): Promise<{ readonly unfinished: number; readonly dead: number }>;
}

export interface Servers extends AsyncDisposable {
  readonly address: string;
  /** Ends and starts each server in turn. */
  restart(signal: "SIGTERM" | "SIGKILL"): Promise<void>;
}

export interface System {
  start(): Promise<Servers>;
  /** Connects a new client, and creates the queue if it is missing. */
  open(address: string, settings: QueueSettings): Promise<ScenarioQueue>;
}
