import { randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { emptyState, type State } from "./averages.ts";

/** Returns the last saved state, or an empty state on the first start. */
export function loadState(path: string): State {
  if (!fs.existsSync(path)) return emptyState();
  try {
    return JSON.parse(fs.readFileSync(path, "utf8")) as State;
  } catch (error) {
    const advice = "Repair it, or delete it to count from the start";
    throw new Error(`${path} is corrupt: ${(error as Error).message}. ${advice}.`, {
      cause: error,
    });
  }
}

/** Replaces the file atomically, so that a crash leaves either the old state or the new one. */
export function saveState(path: string, state: State): void {
  // The name is unique because a worker that has just lost the partition may be saving too.
  const temporary = `${path}.${randomUUID()}.new`;
  const file = fs.openSync(temporary, "w");
  fs.writeFileSync(file, JSON.stringify(state));
  fs.fsyncSync(file);
  fs.closeSync(file);
  fs.renameSync(temporary, path);
}
