// The worker thread of seed-thread.ts. Its static imports are loaded before a bug is planted, so
// they must not include any production code.

import { enableCompileCache, flushCompileCache } from "node:module";
import { setImmediate } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { startBlockCoverage } from "../block-coverage.ts";
import { plant } from "./plant.ts";
import type { RunRequest, RunScenario, ThreadMessage, ThreadOptions } from "./protocol.ts";

// Every planted bug needs a new thread, whose start is mostly type stripping and compilation.
enableCompileCache();
const { runnerUrl, mutant, branches, progress } = workerData as ThreadOptions;
const takeBlocks = branches && (await startBlockCoverage(branches));
const planted = mutant === null ? null : plant(mutant);
const { runScenario } = (await import(runnerUrl)) as { readonly runScenario: RunScenario };
if (planted !== null && planted.unloaded.size > 0) {
  const files = [...planted.unloaded].join(", ");
  throw new Error(`the simulator does not import ${files}: nothing was planted`);
}
flushCompileCache(); // The thread is terminated, so it never gets to flush at exit.
parentPort?.on("message", (request: RunRequest) => void run(request));
post({ kind: "ready" });

async function run({ scenario }: RunRequest): Promise<void> {
  const result = await runScenario(scenario, {
    onEvent: (nowMs) => void Atomics.store(progress, 0, Math.floor(nowMs / 1_000)),
  });
  // Lets leftover callbacks run, so that their failures are attributed to this seed.
  await setImmediate();
  post({ kind: "ran", result: takeBlocks ? { ...result, blocks: await takeBlocks() } : result });
}

function post(message: ThreadMessage): void {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
  parentPort?.postMessage(message);
}
