// Reports event-loop stalls on stderr. A process loads this file with `--import`. It is plain
// JavaScript because Node's type stripping would add 10 MB to the process.
//
// A late timer indicates a stall, but on a busy machine every timer is late. The probe therefore
// reports the thread's CPU time if that is shorter. It may underestimate a stall by one period.

const periodMs = 5;
const reportedMsMin = 2;

let ranAtMs = performance.now();
let cpuMs = threadCpuMs();

setInterval(() => {
  const nowMs = performance.now();
  const nowCpuMs = threadCpuMs();
  const stallMs = Math.min(nowMs - ranAtMs - periodMs, nowCpuMs - cpuMs);
  if (stallMs >= reportedMsMin) process.stderr.write(`${JSON.stringify({ stallMs })}\n`);
  ranAtMs = nowMs;
  cpuMs = nowCpuMs;
}, periodMs).unref();

function threadCpuMs() {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
