import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { waitMsMax } from "./load.ts";
import type { DrillRecord } from "./verdict.ts";

export const cli = fileURLToPath(new URL("../bin/sordini.js", import.meta.resolve("sordini")));
const reader = fileURLToPath(new URL("./ReadRestored.java", import.meta.url));

/** Prints a line with the seconds since the start. */
export function log(text: string): void {
  process.stdout.write(`${process.uptime().toFixed(0).padStart(4)} s  ${text}\n`);
}

/** Runs the CLI and returns its output. Rejects unless it exits with `exitCode`. */
export async function sordini(line: string, exitCode = 0): Promise<string> {
  log(`sordini ${line}`);
  const { stdout, stderr } = await run([process.execPath, cli, ...line.split(" ")], exitCode);
  process.stdout.write((stdout + stderr).replaceAll(/^(?=.)/gm, " ".repeat(10)));
  return stdout + stderr;
}

/** Runs ReadRestored.java, and returns a function that gives the records of a group. */
export async function readWithJava(java: readonly string[], args: readonly string[]) {
  const { stdout } = await run([...java, reader, ...args], 0);
  const lines = stdout.split("\n").map((line) => line.split(" "));
  return (group: string): DrillRecord[] =>
    lines
      .filter(([name]) => name === group)
      .map(([, partition = "", offset, key = "", ...rest]) => {
        return { partition, offset: Number(offset), key, content: rest.join(" ") };
      });
}

function run([program = "", ...args]: readonly string[], exitCode: number) {
  return new Promise<{ stdout: string; stderr: string }>((resolve, reject) => {
    const options = { timeout: waitMsMax, killSignal: "SIGKILL", maxBuffer: 256 << 20 } as const;
    execFile(program, args, options, (error, stdout, stderr) => {
      const actual = error === null ? 0 : (error.code ?? error.signal);
      if (actual === exitCode) return resolve({ stdout, stderr });
      const output = stdout.slice(-1000) + stderr;
      reject(new Error(`${args.join(" ")} exited with ${actual}, not ${exitCode}:\n${output}`));
    });
  });
}
