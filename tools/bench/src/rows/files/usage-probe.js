// Prints what a process has used as its last line on stderr. It is JavaScript, because loading
// TypeScript would add to what it measures.
import { readFileSync, writeSync } from "node:fs";

process.once("exit", () => {
  const { user, system } = process.cpuUsage();
  const kibibytes = /^VmHWM:\s+(\d+)/m.exec(readFileSync("/proc/self/status", "utf8"))?.[1];
  const usage = { cpuSeconds: (user + system) / 1e6, peakMb: (Number(kibibytes) * 1024) / 1e6 };
  writeSync(2, `\n${JSON.stringify(usage)}\n`);
});
