// An automatic commit covers every record that a loop has moved past, even if the output of that
// record was aborted (docs/design/sdk.md#loops).

/** The part of a `LoopInput` that holds need. */
interface Input {
  readonly owner: { readonly round: number; readonly openCount: number };
  readonly from: number;
  readonly to: number;
  readonly round: number;
  readonly deliveredAt: number;
  readonly itemOffset: number;
  readonly writtenTo: number;
  readonly batch: { readonly cursor: { readonly position: number } | null } | null;
  hold: Hold | null;
}

/** What the inputs of one loop have in common. */
export interface Loop {
  readonly groupId: string;
  readonly commitsAutomatically: boolean;
  /** Whether the application has passed the consumer or its group to `sendOffsets`. */
  isNamed: boolean;
}

/** The offset that an input's automatic commits must not pass. */
export interface Hold {
  readonly offset: number;
  readonly round: number;
  /** The offset after the aborted records. */
  readonly end: number;
  /** Whether the loop had one of the records while the transaction was open. */
  readonly isCertain: boolean;
  readonly abort: HeldAbort;
  isReported: boolean;
}

/** The holds that one abort has placed on the inputs of one loop. */
export class HeldAbort {
  readonly #holds = new Map<Input, Hold>();
  /** For each input, a function that tells whether the loop has not moved on since the abort. */
  readonly #stays: readonly (() => boolean)[];

  /** `beganAt` is comparable with `deliveredAt`. */
  constructor(inputs: readonly Input[], beganAt: number) {
    this.#stays = inputs.map((input) => {
      const { deliveredAt } = input;
      // A retry of a whole batch reads it with a new iterator, so this one stays where it was.
      const cursor = input.batch?.cursor;
      const position = cursor?.position;
      return () => input.deliveredAt === deliveredAt && cursor?.position === position;
    });
    for (const input of inputs) {
      const { from, to, round, owner, writtenTo, itemOffset, deliveredAt } = input;
      const isOpen = owner.openCount > 0;
      // A record may have several transactions, so an earlier one does not complete it.
      const offset = Math.max(from, isOpen ? Math.min(writtenTo, itemOffset) : writtenTo);
      if (offset >= to || round !== owner.round || holdOf(input) !== null) continue;
      const isCertain = isOpen || deliveredAt > beganAt;
      input.hold = { offset, round, end: to, isCertain, abort: this, isReported: false };
      this.#holds.set(input, input.hold);
    }
  }

  /** Whether the loop has received nothing since, so that a transaction would be a retry. */
  get isRetriable(): boolean {
    if (![...this.#holds].some(([input, hold]) => input.hold === hold)) return false;
    return this.#stays.every((stays) => stays());
  }

  /** Whether a seek or a commit shows that the application knows of the abort. */
  get isHandled(): boolean {
    return [...this.#holds].some(
      ([input, hold]) => input.hold !== hold || input.owner.round !== hold.round,
    );
  }

  onRetried(): void {
    for (const [input, hold] of this.#holds) if (input.hold === hold) input.hold = null;
  }
}

/** Returns the hold that is in force. After a handled abort, uncertain records were filtered. */
export function holdOf({ hold, owner }: Input): Hold | null {
  if (hold === null || hold.round !== owner.round) return null;
  return hold.isCertain || !hold.abort.isHandled ? hold : null;
}
