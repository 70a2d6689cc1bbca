import { execFile } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

const cacheDirectory = join(import.meta.dirname, "../../../../node_modules/.cache/compat");

/** Reports that a program such as `go` is not installed. Callers may skip what needs it. */
export class MissingRuntimeError extends Error {
  override readonly name = "MissingRuntimeError";
}

/** Creates and returns the cache directory in which a program is installed. */
export function installDirectory(name: string): string {
  const directory = join(cacheDirectory, name);
  mkdirSync(directory, { recursive: true });
  return directory;
}

export interface RunOptions {
  readonly directory?: string;
  readonly timeoutMs?: number;
  /** The text to write to the program's stdin. */
  readonly input?: string;
}

/** Runs a program and returns its stdout. Throws MissingRuntimeError if it is not installed. */
export async function run(
  program: string,
  args: readonly string[],
  { directory, timeoutMs = 600_000, input = "" }: RunOptions = {},
): Promise<string> {
  try {
    const options = { cwd: directory, timeout: timeoutMs, maxBuffer: 64 << 20 };
    const running = promisify(execFile)(program, [...args], options);
    running.child.stdin?.on("error", () => undefined); // The program may exit without reading.
    running.child.stdin?.end(input);
    return (await running).stdout;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") throw new MissingRuntimeError(`${program} is not installed`);
    throw new Error(message, { cause: error });
  }
}
