import { Deadline } from "./deadline.ts";
import { IsolatedThread } from "./isolated-thread.ts";
import { type MemoryLimits, memoryLimitsOf } from "./memory-limits.ts";
import type { Call, Report, ThreadEnd, WorkerFunctions } from "./protocol.ts";

export interface WorkerLimits {
  /** How long one call may work. Queuing, the thread's start and `withoutDeadline` do not count. */
  readonly deadlineMs: number;
  /** The size of the thread's heap. The default is 256, and a small container lowers it. */
  readonly heapMiB?: number;
  /** How many calls may wait behind the running one. The default is 100. */
  readonly queuedMax?: number;
  /** How long the thread lives without a call. The default is 30 seconds. */
  readonly idleMs?: number;
}

export type CallResult<T> = { readonly ok: true; readonly value: T } | CallFailure;

export interface CallFailure {
  readonly ok: false;
  /**
   * "threw", "deadline" and "memory" are caused by the call's input. "unavailable" is not: the
   * queue is full, the worker is closed, or its thread did not start.
   */
  readonly reason: "threw" | "deadline" | "memory" | "unavailable";
  /** For "threw", this is the message of the error. */
  readonly message: string;
}

/** How long one call may wait for its thread to start and to load libraries. */
const loadingMsMax = 60_000;

interface PendingCall {
  readonly call: Call;
  readonly resolve: (result: CallResult<unknown>) => void;
}

interface RunningCall extends PendingCall {
  readonly working: Deadline;
  readonly loading: Deadline;
}

/**
 * Runs work on untrusted input in a worker thread, one call at a time. A call that exceeds its
 * deadline or the heap fails, and the next call gets a new thread. The thread starts on the first
 * call, stops when it is idle, and never keeps the process alive.
 *
 * The thread has its own process, so not even a crash reaches the caller. That process ends
 * if its buffers, which are outside the heap, grow by several hundred MiB.
 *
 * @example
 * // sum-worker.ts
 * const functions = { sum: (numbers: number[]) => numbers.reduce((a, b) => a + b) };
 * export type SumFunctions = typeof functions;
 * serveCalls(functions);
 *
 * // The caller imports only the type.
 * const worker = new BoundedWorker<SumFunctions>(urlOfSumWorker, { deadlineMs: 1000 });
 * await worker.call("sum", [1, 2]); // { ok: true, value: 3 }
 */
export class BoundedWorker<Functions extends WorkerFunctions> {
  readonly #module: URL;
  readonly #limits: Required<WorkerLimits>;
  readonly #memory: MemoryLimits;
  readonly #queue: PendingCall[] = [];
  #running: RunningCall | null = null;
  #thread: IsolatedThread | null = null;
  #terminated: Promise<unknown> = Promise.resolve();
  #idleTimer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** `module` is a file that calls `serveCalls`. */
  constructor(module: URL, limits: WorkerLimits) {
    this.#module = module;
    this.#limits = { heapMiB: 256, queuedMax: 100, idleMs: 30_000, ...limits };
    this.#memory = memoryLimitsOf(this.#limits.heapMiB);
  }

  /** Calls a function of the module with a copy of `input`. It never rejects. */
  call<Name extends keyof Functions & string>(
    name: Name,
    input: Parameters<Functions[Name]>[0],
  ): Promise<CallResult<Awaited<ReturnType<Functions[Name]>>>> {
    if (this.#isClosed) return Promise.resolve(closed);
    if (this.#running !== null && this.#queue.length >= this.#limits.queuedMax) {
      return Promise.resolve(unavailable("Too many requests are waiting for the worker thread"));
    }
    return new Promise((resolve) => {
      this.#queue.push({ call: { name, input }, resolve: resolve as PendingCall["resolve"] });
      if (this.#running === null) this.#runNext();
    });
  }

  /** Fails all calls as "unavailable", and waits until the thread has stopped. */
  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { resolve } of this.#queue.splice(0)) resolve(closed);
    this.#abort(closed);
    clearTimeout(this.#idleTimer);
    await this.#terminated;
  }

  #runNext(): void {
    clearTimeout(this.#idleTimer);
    const pending = this.#queue.shift();
    if (pending === undefined) {
      this.#idleTimer = setTimeout(() => this.#stopThread(), this.#limits.idleMs).unref();
      return;
    }
    const { deadlineMs } = this.#limits;
    const message = `The work took longer than ${deadlineMs} ms`;
    const working = new Deadline(deadlineMs, () =>
      this.#abort({ ok: false, reason: "deadline", message }),
    );
    const loading = new Deadline(loadingMsMax, () =>
      this.#abort(unavailable(`The worker thread did not start within ${loadingMsMax} ms`)),
    );
    this.#running = { ...pending, working, loading };
    loading.resume();
    void this.#send(this.#running);
  }

  async #send(running: RunningCall): Promise<void> {
    // Waiting for the previous process to exit keeps two full heaps from existing at once.
    if (this.#thread === null) await this.#terminated;
    if (this.#running !== running) return;
    try {
      this.#thread ??= new IsolatedThread(this.#module, {
        memory: this.#memory,
        onReport: (report) => this.#onReport(report),
        onEnd: (end) => this.#onEnd(end),
      });
      this.#thread.send(running.call);
    } catch (error) {
      this.#onEnd({ kind: "ended", isOutOfMemory: false, reason: (error as Error).message });
    }
  }

  #onReport(report: Report): void {
    switch (report.kind) {
      case "working":
        this.#running?.loading.pause();
        return this.#running?.working.resume();
      case "loading":
        this.#running?.working.pause();
        return this.#running?.loading.resume();
      case "returned":
        return this.#finish({ ok: true, value: report.value });
      case "threw":
        return this.#finish({ ok: false, reason: "threw", message: report.message });
    }
  }

  #onEnd({ isOutOfMemory, reason }: ThreadEnd): void {
    if (isOutOfMemory) {
      const message = `The work needed more than ${this.#memory.heapMiB} MiB of memory`;
      this.#abort({ ok: false, reason: "memory", message });
    } else {
      this.#abort(unavailable(`The worker thread failed: ${reason}`));
    }
  }

  #abort(failure: CallFailure): void {
    this.#stopThread();
    this.#finish(failure);
  }

  #finish(result: CallResult<unknown>): void {
    if (this.#running === null) return;
    const { working, loading, resolve } = this.#running;
    this.#running = null;
    working.pause();
    loading.pause();
    resolve(result);
    this.#runNext();
  }

  #stopThread(): void {
    const stopping = Promise.all([this.#terminated, this.#thread?.terminate()]);
    this.#terminated = stopping.then(() => undefined);
    this.#thread = null;
  }
}

const closed = unavailable("The worker thread was closed");

function unavailable(message: string): CallFailure {
  return { ok: false, reason: "unavailable", message };
}
