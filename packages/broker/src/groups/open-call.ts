import { type Failure, failure, type Millis } from "@sordini/base";
import type { CallId, GroupReply } from "@sordini/coordinators";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";

/** Somebody who asked something of a group. The first answer counts. */
export class OpenCall<R = GroupReply> extends Deadline {
  readonly id: CallId;
  readonly #wheel: DeadlineWheel;
  readonly #tell: (reply: R | Failure) => void;
  #isOver = false;

  constructor(id: CallId, wheel: DeadlineWheel, tell: (reply: R | Failure) => void) {
    super();
    this.id = id;
    this.#wheel = wheel;
    this.#tell = tell;
  }

  /** Nobody waits for an answer any more. */
  get isOver(): boolean {
    return this.#isOver;
  }

  /** Waits for an answer no longer than this. */
  start(timeoutMs: Millis): void {
    this.#wheel.add(this, timeoutMs);
  }

  /** It waits for other members now, for as long as these take. */
  keepOpen(): void {
    this.#wheel.remove(this);
  }

  answer(reply: R | Failure): void {
    this.#wheel.remove(this);
    if (!this.#isOver) this.#tell(reply);
    this.#isOver = true;
  }

  /** Nobody listens any more. */
  cancel(): void {
    this.#wheel.remove(this);
    this.#isOver = true;
  }

  override onDue(): void {
    const what = "the group's coordinator could not reach enough brokers in time";
    this.answer(failure("COORDINATOR_NOT_AVAILABLE", what));
  }
}
