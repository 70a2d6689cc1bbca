import { LogClosedError, LogCorruptError } from "../errors.ts";
import { FileError } from "../ports/files.ts";
import { JobSet } from "../ports/job-set.ts";

/**
 * - `open`: the log accepts every job.
 * - `corrupt`: the log can still be read, but its files are left as they are for a repair.
 * - `closing`: the log accepts no job and waits for those that it has accepted.
 * - `closed`: no job is running and none ever will.
 */
export type LogPhase = "open" | "corrupt" | "closing" | "closed";

/** Work that changes a log's files. */
export interface Change {
  /** Never runs concurrently with the log's other changes or with its `inspect` jobs. */
  readonly apply: () => Promise<void>;
  /**
   * Unlinks the files that `apply` took out of the log. The next change waits for it, but an
   * `inspect` job does not, because there may be a thousand segments to remove.
   */
  readonly cleanUp?: () => Promise<void>;
}

/**
 * The lifecycle of one log, and the scope in which all of its jobs run
 * (docs/design/storage.md#closing-a-log). A job that was accepted runs to its end before `close`
 * resolves, so it never has to check whether the log's directory still belongs to this log.
 */
export class LogLifecycle {
  readonly #name: string;
  readonly #onFileError: (error: FileError) => void;
  readonly #jobs = new JobSet();
  #phase: LogPhase = "open";
  #corruption: string | null = null;
  /** Settles when the last queued change has ended, including its clean-up. */
  #lastChange: Promise<unknown> = Promise.resolve();
  /** Settles when the last `apply` or `inspect` that is ready to run has ended. */
  #lastExclusive: Promise<unknown> = Promise.resolve();

  constructor(options: {
    /** The name of the log in error messages. */
    readonly name: string;
    /** Called before a change or an `inspect` job rejects with a FileError (I26). */
    readonly onFileError: (error: FileError) => void;
  }) {
    this.#name = options.name;
    this.#onFileError = options.onFileError;
  }

  get phase(): LogPhase {
    return this.#phase;
  }

  /** The reason why the log is corrupt, or null. It stays set when the log is closed. */
  get corruption(): string | null {
    return this.#corruption;
  }

  /**
   * Starts `job` immediately, concurrently with others. Rejects with LogClosedError after `close`.
   */
  run<T>(job: () => Promise<T>): Promise<T> {
    if (this.#phase === "open" || this.#phase === "corrupt") return this.#jobs.add(job());
    return Promise.reject(new LogClosedError(`The log ${this.#name} is closed`));
  }

  /** Like `run`, but `job` never sees a partly applied change. It may overtake queued changes. */
  inspect<T>(job: () => Promise<T>): Promise<T> {
    return this.run(() => this.#exclusively(job));
  }

  /**
   * Applies changes one at a time, in the order of the calls. Rejects with LogClosedError after
   * `close`, and with LogCorruptError if the log is corrupt by the time the change is due.
   */
  change(change: Change): Promise<void> {
    return this.run(() => this.changeWithinJob(change));
  }

  /** Like `change`, but for use inside an accepted job. It therefore still runs after `close`. */
  changeWithinJob({ apply, cleanUp }: Change): Promise<void> {
    return this.#enqueue(async () => {
      await this.#exclusively(() => {
        this.#checkIntact();
        return apply();
      });
      await cleanUp?.().catch((error: unknown) => this.#fail(error));
    });
  }

  /**
   * Refuses all changes that have not begun. `record` is called once the change that is running
   * has ended, so it sees the final state of the files. Returns false, and does nothing, if the log
   * is already corrupt.
   */
  markCorrupt(reason: string, record: () => void): boolean {
    if (this.#corruption !== null) return false;
    this.#corruption = reason;
    if (this.#phase === "open") this.#phase = "corrupt";
    void this.#jobs.add(this.#enqueue(async () => record()));
    return true;
  }

  /** Rejects new jobs from now on and resolves when the accepted ones have ended. */
  async close(): Promise<void> {
    if (this.#phase !== "closed") this.#phase = "closing";
    await this.#jobs.allEnded();
    this.#phase = "closed";
  }

  #checkIntact(): void {
    if (this.#corruption === null) return;
    throw new LogCorruptError(`The log ${this.#name} is corrupt: ${this.#corruption}`);
  }

  #enqueue(step: () => Promise<void>): Promise<void> {
    const done = this.#lastChange.then(step);
    this.#lastChange = Promise.allSettled([done]).then(() => undefined);
    return done;
  }

  #exclusively<T>(step: () => Promise<T>): Promise<T> {
    const done = this.#lastExclusive.then(step).catch((error: unknown) => this.#fail(error));
    this.#lastExclusive = Promise.allSettled([done]).then(() => undefined);
    return done;
  }

  #fail(error: unknown): never {
    if (error instanceof FileError) this.#onFileError(error);
    throw error;
  }
}
