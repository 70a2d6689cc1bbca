// Loaded into each node of an attacked cluster before its own code: measures how long one turn of
// its event loop lasts, by a timer that comes late when a turn is long. A turn is also long when
// others have the cores, so what it used of the CPU is told apart: that is the node's own doing. On
// SIGUSR2 it says what it has measured since the last time, as a line of the log, and begins anew.

import { createHistogram } from "node:perf_hooks";

/** A turn, or two that a look fell between, is taken longer by so much at most. */
const lookMs = 4;

let [wallMs, cpuMicros] = [performance.now(), usedMicros()];
const turns = createHistogram();
let cpuMsMax = 0;
setInterval(() => {
  const [nowMs, nowMicros] = [performance.now(), usedMicros()];
  turns.record(Math.max(1, Math.round(nowMs - wallMs)));
  cpuMsMax = Math.max(cpuMsMax, (nowMicros - cpuMicros) / 1000);
  [wallMs, cpuMicros] = [nowMs, nowMicros];
}, lookMs).unref();

process.on("SIGUSR2", () => {
  const told = { p99Ms: turns.percentile(99), msMax: turns.max, cpuMsMax: Math.round(cpuMsMax) };
  process.stderr.write(`${JSON.stringify({ ...told, msg: "turns of the event loop" })}\n`);
  turns.reset();
  cpuMsMax = 0;
});

/** By this thread alone. */
function usedMicros(): number {
  const { user, system } = process.threadCpuUsage();
  return user + system;
}
