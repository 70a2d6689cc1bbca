import { FileError } from "../ports/files.ts";

/**
 * The order of the work on one log's files, other than appends and reads of records. Changes come
 * one at a time, as they were asked for. A look sees none of them half done, but does not wait for
 * their tidying up, which may be to remove a thousand segments (seed 2846).
 */
export class Maintenance {
  readonly #onFileError: (error: FileError) => void;
  #changes: Promise<void> = Promise.resolve();
  #exclusive: Promise<void> = Promise.resolve();

  /** What fails half-way leaves files that nobody may trust: `onFileError` hears it first (I26). */
  constructor(onFileError: (error: FileError) => void) {
    this.#onFileError = onFileError;
  }

  /** `tidyUp` follows `action`, before the next change; it touches nothing that a look reads. */
  change(action: () => Promise<void>, tidyUp?: () => Promise<void>): Promise<void> {
    const done = this.#changes.then(async () => {
      await this.look(action);
      await tidyUp?.().catch(this.#failed);
    });
    this.#changes = done.then(ended, ended);
    return done;
  }

  /** Runs alone, and may overtake changes that have not begun. */
  look<T>(action: () => Promise<T>): Promise<T> {
    const done = this.#exclusive.then(action).catch(this.#failed);
    this.#exclusive = done.then(ended, ended);
    return done;
  }

  async whenIdle(): Promise<void> {
    await this.#changes;
    await this.#exclusive;
  }

  readonly #failed = (error: unknown): never => {
    if (error instanceof FileError) this.#onFileError(error);
    throw error;
  };
}

/** Whoever asked for it hears how. */
function ended(): void {}
