// The entry point of an IsolatedThread's process. The work runs in a worker thread, so that the
// main thread notices when the parent process dies, even if the work never ends.
import { serialize } from "node:v8";
import { Worker } from "node:worker_threads";
import { raiseOutOfMemoryScore } from "@sordini/platform";
import type { MemoryLimits } from "./memory-limits.ts";
import type { Call, HostMessage, Report } from "./protocol.ts";

const memoryCheckMs = 20;

const { growthMiB, resultMiB } = JSON.parse(process.argv[3] as string) as MemoryLimits;
const residentBytesMax = process.memoryUsage.rss() + growthMiB * 2 ** 20;

// If memory runs out, Linux should kill this process and not its parent.
raiseOutOfMemoryScore();

const thread = new Worker(new URL(process.argv[2] as string), { execArgv: [] });
thread.on("message", (report: Report) => send(withinResultLimit(report)));
thread.on("error", ({ code, message }: NodeJS.ErrnoException) => {
  send({ kind: "ended", isOutOfMemory: code === "ERR_WORKER_OUT_OF_MEMORY", reason: message });
});
thread.on("exit", () => send({ kind: "ended", isOutOfMemory: false, reason: "it exited" }));

// The heap limit does not cover buffers, of which a short filter can build gigabytes.
setInterval(() => {
  if (process.memoryUsage.rss() > residentBytesMax) exitAtOnce();
}, memoryCheckMs);

process.on("message", (call: Call) => thread.postMessage(call, []));
process.on("disconnect", exitAtOnce);
if (!process.connected) exitAtOnce();

function withinResultLimit(report: Report): Report {
  if (serialize(report).length <= resultMiB * 2 ** 20) return report;
  return { kind: "threw", message: `The result is larger than ${resultMiB} MiB` };
}

function send(message: HostMessage): void {
  process.send?.(message);
}

/** `process.exit` would wait for a thread that is inside native code. */
function exitAtOnce(): void {
  process.kill(process.pid, "SIGKILL");
}
