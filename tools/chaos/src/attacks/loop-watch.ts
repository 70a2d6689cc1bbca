// This module is preloaded into each node of an attacked cluster. It measures the duration of
// event-loop ticks from the lateness of a timer. A tick is also long when other processes occupy
// the cores, so the thread's CPU time is measured separately. On SIGUSR2 it logs the measurements
// and resets them.

import { createHistogram } from "node:perf_hooks";

/** The sampling interval, which is also the largest error of a measured duration. */
const pollMs = 4;

let [wallMs, cpuMicros] = [performance.now(), usedMicros()];
const ticks = createHistogram();
let cpuMsMax = 0;
setInterval(() => {
  const [nowMs, nowMicros] = [performance.now(), usedMicros()];
  ticks.record(Math.max(1, Math.round(nowMs - wallMs)));
  cpuMsMax = Math.max(cpuMsMax, (nowMicros - cpuMicros) / 1000);
  [wallMs, cpuMicros] = [nowMs, nowMicros];
}, pollMs).unref();

process.on("SIGUSR2", () => {
  const stats = { p99Ms: ticks.percentile(99), msMax: ticks.max, cpuMsMax: Math.round(cpuMsMax) };
  process.stderr.write(`${JSON.stringify({ ...stats, msg: "Event loop delay" })}\n`);
  ticks.reset();
  cpuMsMax = 0;
});

/** Returns the CPU time of the main thread in microseconds. */
function usedMicros(): number {
  const { user, system } = process.threadCpuUsage();
  return user + system;
}
