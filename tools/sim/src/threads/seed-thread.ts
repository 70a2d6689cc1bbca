import { setTimeout } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import type { SourcePatch } from "./source-patch.ts";
import type { SeedResult } from "../run/run-seed.ts";
import type { FoundViolation } from "../run/violation.ts";
import type { Scenario } from "../run/scenario.ts";
import type { RunRequest, ThreadMessage, ThreadOptions } from "./protocol.ts";

export interface SeedThreadOptions {
  /** A module that exports `runScenario`. Tests use it to replace the simulator. */
  readonly runnerUrl?: URL;
  /** A run counts as hung if it stays in one second of virtual time for this much real time. */
  readonly stallMsMax?: number;
  /** A bug to plant before the code is loaded, or null to run the unmodified code. */
  readonly mutant?: SourcePatch | null;
  /** Matches the URLs of the files whose branches are counted in `SeedResult.blocks`. */
  readonly branches?: RegExp | undefined;
}

/** A thread is hung if its progress does not change within `msMax` of real time. */
interface HangLimit {
  readonly msMax: number;
  progress(): number;
}

/** The real time in which a thread must load its modules, even on a busy machine. */
const startMsMax = 120_000;

/** A thread that uses no CPU counts as hung after this many checks. */
const hangChecksMax = 10;

const simulatorUrl = new URL("../run/run-seed.ts", import.meta.url);

/**
 * Runs scenarios one at a time on a worker thread, which has its own modules and globals. A run
 * that loops forever, exhausts memory or crashes the thread is reported as a violation of its seed,
 * and the next run gets a new thread.
 */
export class SeedThread {
  readonly #options: ThreadOptions;
  readonly #stallMsMax: number;
  #worker: Worker | null = null;

  constructor(options: SeedThreadOptions = {}) {
    const { runnerUrl = simulatorUrl, stallMsMax = 120_000, mutant = null } = options;
    const progress = new Int32Array(new SharedArrayBuffer(4));
    this.#options = { runnerUrl: runnerUrl.href, mutant, branches: options.branches, progress };
    this.#stallMsMax = stallMsMax;
  }

  /** Runs one scenario. Rejects only if the runner or the mutant cannot be loaded. */
  async run(scenario: Scenario): Promise<SeedResult> {
    this.#worker ??= await this.#start();
    try {
      const message = await next(this.#worker, this.#limitOf(this.#stallMsMax), { scenario });
      if (message.kind === "ran") return message.result;
      throw new Error(`the thread sent "${message.kind}" instead of a result`);
    } catch (error) {
      await this.close();
      return resultOfLost(scenario, violationOf(error as Error));
    }
  }

  async close(): Promise<void> {
    const worker = this.#worker;
    this.#worker = null;
    await worker?.terminate();
  }

  #limitOf(msMax: number): HangLimit {
    return { msMax, progress: () => Atomics.load(this.#options.progress, 0) };
  }

  async #start(): Promise<Worker> {
    const url = new URL("./seed-worker.ts", import.meta.url);
    // Code from the compile cache has no counters for its branches.
    const uncached = this.#options.branches && { env: { NODE_DISABLE_COMPILE_CACHE: "1" } };
    const worker = new Worker(url, { workerData: this.#options, execArgv: [], ...uncached });
    try {
      await next(worker, this.#limitOf(startMsMax));
      return worker;
    } catch (error) {
      await worker.terminate();
      throw error;
    }
  }
}

/** Sends the request, if there is one, and waits for the thread's next message. */
async function next(
  worker: Worker,
  limit: HangLimit,
  request?: RunRequest,
): Promise<ThreadMessage> {
  const settled = new AbortController();
  try {
    return await new Promise((resolve, reject) => {
      worker.once("message", resolve);
      worker.once("error", reject);
      worker.once("exit", (code) => reject(new Error(`the thread ended with exit code ${code}`)));
      watchForHang(worker, limit, settled.signal).catch(reject);
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- not a window
      if (request !== undefined) worker.postMessage(request);
    });
  } finally {
    settled.abort();
    // The worker needs its internal listeners, so only these events are cleared.
    for (const event of ["message", "error", "exit"]) worker.removeAllListeners(event);
  }
}

/** Rejects with a HangError once the thread is hung, or with an AbortError. */
async function watchForHang(worker: Worker, limit: HangLimit, signal: AbortSignal): Promise<never> {
  for (;;) {
    const before = limit.progress();
    await letRun(worker, limit.msMax, signal);
    if (limit.progress() === before) throw new HangError(limit.msMax);
  }
}

/**
 * Resolves after `msMax`, or later if the thread is starved of CPU. Otherwise an overloaded machine
 * would make correct seeds fail, and every planted bug would count as caught.
 */
async function letRun(worker: Worker, msMax: number, signal: AbortSignal): Promise<void> {
  await setTimeout(msMax / 2, null, { signal });
  const before = await worker.cpuUsage();
  for (let checks = 0; checks < hangChecksMax; checks++) {
    await setTimeout(msMax / 2, null, { signal });
    const { user, system } = await worker.cpuUsage(before);
    if ((user + system) / 1_000 >= msMax / 4) return;
  }
}

class HangError extends Error {
  override readonly name = "HangError";

  constructor(msMax: number) {
    super(`the thread made no progress for ${msMax / 1000} s`);
  }
}

function violationOf(error: Error): FoundViolation {
  return { invariant: error instanceof HangError ? "hang" : "crash", text: error.message };
}

/** Returns the result of a run whose thread crashed or hung. */
function resultOfLost({ seed }: Scenario, violation: FoundViolation): SeedResult {
  return { seed, hash: "", violation, simulatedMs: 0, events: 0, counts: {} };
}
