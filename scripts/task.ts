// `npm run task NAME -- ARGUMENTS` runs one of the rarely needed commands in tasks.json, and
// `npm run task` lists them. They are kept out of package.json so that its scripts stay few.

import { spawn } from "node:child_process";
import tasks from "./tasks.json" with { type: "json" };

/** Node runs these files directly, so that no shell has to quote the arguments. */
const programs: Readonly<Record<string, readonly string[]>> = {
  node: [],
  vitest: ["node_modules/vitest/vitest.mjs"],
  rspress: ["node_modules/@rspress/core/bin/rspress.js"],
};

const [name = "--help", ...args] = process.argv.slice(2);
const task = new Map(Object.entries(tasks)).get(name);
if (task !== undefined) {
  run(task.command);
} else if (name === "--help") {
  process.stdout.write(usage());
} else {
  process.stderr.write(`Unknown task "${name}".\n\n${usage()}`);
  process.exitCode = 2;
}

function run(command: string): void {
  const [program = "", ...options] = command.split(" ");
  const argv = [...(programs[program] ?? [program]), ...options, ...args];
  const child = spawn(process.execPath, argv, { stdio: "inherit" });
  // The terminal sends SIGINT to the task too, and this process waits until it has cleaned up.
  process.on("SIGINT", () => undefined);
  process.on("SIGTERM", () => child.kill());
  child.once("exit", (code) => process.exit(code ?? 1));
}

function usage(): string {
  const lines = Object.entries(tasks).map(([key, { summary }]) => `  ${key.padEnd(23)}${summary}`);
  return `Usage: npm run task NAME -- ARGUMENTS\n\n${lines.join("\n")}\n`;
}
