import { execFile } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { MissingRuntimeError } from "../adapter.ts";

const packageFolder = join(import.meta.dirname, "..", "..");

/** Programs that speak for clients in other languages. */
export const adaptersFolder = join(packageFolder, "adapters");

/** Where a client is kept for later runs; not part of the repository. */
export function installFolder(name: string): string {
  const folder = join(packageFolder, "..", "..", "node_modules", ".cache", "compat", name);
  mkdirSync(folder, { recursive: true });
  return folder;
}

export interface RunOptions {
  readonly folder?: string;
  readonly timeoutMs?: number;
  /** For its standard input. */
  readonly input?: string;
}

/** What the program printed. Throws MissingRuntimeError where there is no such program. */
export async function run(
  program: string,
  words: readonly string[],
  { folder, timeoutMs = 600_000, input = "" }: RunOptions = {},
): Promise<string> {
  try {
    const options = { cwd: folder, timeout: timeoutMs, maxBuffer: 64 << 20 };
    const running = promisify(execFile)(program, [...words], options);
    running.child.stdin?.on("error", () => undefined); // It did not want to read.
    running.child.stdin?.end(input);
    return (await running).stdout;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") throw new MissingRuntimeError(`there is no ${program} here`);
    throw new Error(message, { cause: error });
  }
}
