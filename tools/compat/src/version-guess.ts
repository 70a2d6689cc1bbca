import { join } from "node:path";
import { run } from "@sordini/toolkit/install";
import { outcomeOf, type Result } from "./checks/run-checks.ts";
import { adaptersDirectory } from "./clients/adapters-directory.ts";

/**
 * Checks the Kafka version that franz-go derives from the ApiVersions response, which Redpanda
 * Console and other tools display. Rejects with a MissingRuntimeError if Go is not installed.
 */
export async function runVersionGuess(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const directory = join(adaptersDirectory, "go");
  const guess = (await run("go", ["run", "./kversion", bootstrap], { directory })).trim();
  const check = `franz-go's \`kversion\` guesses Kafka 3.5 or newer: "${guess}"`;
  const result = await outcomeOf(check, checkGuess(guess));
  onResult(result);
  return [result];
}

/** A guess is one version or a range, such as "at least v3.7" or "between v3.5 and v3.6". */
async function checkGuess(guess: string): Promise<void> {
  const [, major, minor] = /^(?:at least |between )?v(\d+)\.(\d+)/.exec(guess) ?? [];
  const isRecent = Number(major) > 3 || (Number(major) === 3 && Number(minor) >= 5);
  if (!isRecent) throw new Error(`franz-go guesses "${guess}"`);
}
