import type { FileOperation } from "@sordini/storage-testing";
import { InvariantViolation } from "./cluster-view.ts";

/** A log's directory, followed by the suffix with which it is quarantined or deleted, if any. */
const logDirectoryPattern = /^(\/logs\/[\w-]{22}-\d+)(?:\.\d+-\w+|-delete)?$/;

/**
 * NoJobOutlivesItsLog (docs/design/storage.md#closing-a-log): a log's directory is removed or
 * renamed only when no operation on it is in flight. Such an operation could hit the next log of
 * the same name.
 */
export class LogDirectoryUsers {
  readonly #inFlight = new Set<FileOperation>();

  /** Counts `operation` as in flight until `done` resolves. */
  async track(operation: FileOperation, done: Promise<void>): Promise<void> {
    this.#inFlight.add(operation);
    await done;
    this.#inFlight.delete(operation);
  }

  /** Throws InvariantViolation if `operation` removes or renames a directory that is in use. */
  check({ kind, path }: FileOperation): void {
    if (kind !== "remove" && kind !== "rename") return;
    // A quarantined directory has nothing to do with the log that has replaced it.
    if (kind === "remove" && /\.\d+-\w+$/.test(path)) return;
    const directory = logDirectoryPattern.exec(path)?.[1];
    if (directory === undefined) return;
    for (const other of this.#inFlight) {
      if (other.path !== directory && !other.path.startsWith(`${directory}/`)) continue;
      const text = `${kind} of ${directory} begins during ${other.kind} of ${other.path}`;
      throw new InvariantViolation("NoJobOutlivesItsLog", text);
    }
  }
}
