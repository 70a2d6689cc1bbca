import { closeSync, createReadStream, createWriteStream, openSync, writeSync } from "node:fs";
import { createInterface } from "node:readline";
import { pipeline } from "node:stream/promises";
import { UsageError } from "@sordini/toolkit/flags";
import { type HistoryEvent, HistoryVerifier, type Verdict } from "@sordini/toolkit/history";

const bufferedCharactersMax = 64 * 1024;

/**
 * Writes the history of a run as JSON lines. Blocks are written synchronously, so memory use is
 * bounded at any rate, and a crash loses at most one block.
 */
export class HistoryFile {
  readonly path: string;
  readonly #file: number;
  #block = "";

  /** Creates or overwrites the file. Throws if that fails. */
  constructor(path: string) {
    this.path = path;
    this.#file = openSync(path, "w");
  }

  write(event: HistoryEvent): void {
    this.#block += `${JSON.stringify(event)}\n`;
    if (this.#block.length >= bufferedCharactersMax) this.#flush();
  }

  close(): void {
    this.#flush();
    closeSync(this.#file);
  }

  #flush(): void {
    if (this.#block !== "") writeSync(this.#file, this.#block);
    this.#block = "";
  }
}

/** Creates the history file. Throws UsageError if `path` is not writable. */
export function openHistory(path: string): HistoryFile {
  try {
    return new HistoryFile(path);
  } catch (error) {
    const message = `--history ${path} cannot be written: ${(error as Error).message}`;
    throw new UsageError(message, { cause: error });
  }
}

/** Runs every checker on a history file, after passing each event through `adjust`. */
export async function checkHistoryFile(
  path: string,
  adjust = (event: HistoryEvent) => event,
): Promise<Verdict> {
  const verifier = new HistoryVerifier();
  for await (const line of createInterface({ input: createReadStream(path) })) {
    verifier.add(adjust(JSON.parse(line) as HistoryEvent));
  }
  return verifier.verdict();
}

/** Saves the history of a workload, with one value in each line. */
export function saveJsonLines(path: string, values: readonly object[]): Promise<void> {
  const lines = values.values().map((value) => `${JSON.stringify(value)}\n`);
  return pipeline(lines, createWriteStream(path));
}
