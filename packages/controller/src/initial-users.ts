import { isFailure, type LogSink, type Timers } from "@sordini/base";
import type { Command, CommandReply, Image, InitialCredential, Redirect } from "@sordini/metadata";

export interface InitialUsersOptions {
  readonly credentials: readonly InitialCredential[];
  /** Returns the committed metadata. */
  readonly image: () => Image;
  readonly submit: (command: Command) => Promise<CommandReply | Redirect>;
  readonly timers: Pick<Timers, "soon">;
  readonly log: LogSink;
}

/** Creates the users of `sordini.initial.users` during one term of the active controller. */
export class InitialUsers {
  readonly #options: InitialUsersOptions;
  #isSubmitting = false;

  constructor(options: InitialUsersOptions) {
    this.#options = options;
  }

  /**
   * Submits the command before any broker's registration. A broker serves only after it has
   * replayed its own registration, so it then knows the users.
   */
  start(): void {
    if (!this.#isDue) return;
    this.#isSubmitting = true;
    void this.#submit();
  }

  /** Tries again after a commit, in case the first attempt failed. */
  onCommitted(): void {
    const { timers } = this.#options;
    if (!this.#isDue) return;
    this.#isSubmitting = true;
    timers.soon(() => void this.#submit());
  }

  get #isDue(): boolean {
    const { credentials, image } = this.#options;
    return credentials.length > 0 && !this.#isSubmitting && image().scram.lastCredentialId === 0;
  }

  async #submit(): Promise<void> {
    const { credentials, submit, log } = this.#options;
    const reply = await submit({ kind: "createInitialUsers", credentials });
    this.#isSubmitting = false;
    if (isFailure<CommandReply>(reply)) {
      log.warn("Cannot create the initial users yet", { reason: reply.message });
    } else if (reply.kind === "createInitialUsers" && reply.users.length > 0) {
      log.info("Created the initial users", { users: reply.users });
    }
  }
}
