import { execFile } from "node:child_process";
import { join } from "node:path";

export const chartDirectory = join(import.meta.dirname, "../../../../deploy/helm/sordini");

/** Runs a program with `input` on its stdin, and returns its stdout. Rejects with its stderr. */
export function run([program = "", ...args]: readonly string[], input = ""): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, { maxBuffer: 64 << 20 }, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(new Error(`${error.message.trim()}\n${stdout}`.trim()));
    });
    // If the program exits without reading its input, its exit code tells why.
    child.stdin?.on("error", () => {}).end(input);
  });
}
