// The thread that generates the ticks of a Pacer. It sleeps with `Atomics.wait`, which uses no CPU
// and is precise, whereas event-loop timers fire about a millisecond late.

import { parentPort, workerData } from "node:worker_threads";

const { periodMs } = workerData as { readonly periodMs: number };
const cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
const startMs = nowMs();

for (let tick = 0; ; tick++) {
  const dueMs = startMs + tick * periodMs;
  const waitMs = dueMs - nowMs();
  if (waitMs > 0) Atomics.wait(cell, 0, 0, waitMs);
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
  parentPort?.postMessage(dueMs);
}

// Unlike `performance.now()`, this clock has the same origin in all threads.
function nowMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
