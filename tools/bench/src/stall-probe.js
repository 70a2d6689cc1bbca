// Loaded into a process with `--import`: tells on stderr of every turn of its event loop that took
// long. Plain JavaScript, since Node's stripper of types would cost the process 10 MB.
//
// A timer that is late was kept waiting by one turn. Where other programs have the processor, every
// timer is late; so a turn counts with the processor time of its thread, if that is less. It may
// have been longer than what is told, by the period at most.

const periodMs = 5;
const toldMsMin = 2;

let ranAtMs = performance.now();
let cpuMs = threadCpuMs();

setInterval(() => {
  const nowMs = performance.now();
  const nowCpuMs = threadCpuMs();
  const turnMs = Math.min(nowMs - ranAtMs - periodMs, nowCpuMs - cpuMs);
  if (turnMs >= toldMsMin) process.stderr.write(`${JSON.stringify({ turnMs })}\n`);
  ranAtMs = nowMs;
  cpuMs = nowCpuMs;
}, periodMs).unref();

function threadCpuMs() {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
