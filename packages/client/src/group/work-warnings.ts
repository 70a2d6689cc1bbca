import type { Runtime } from "../runtime/runtime.ts";
import type { TopicPartition } from "../types/topic.ts";
import type { Ownership, Work } from "./ownership.ts";

const messages = {
  aborted:
    "Automatic commits have stopped before the input of an aborted transaction. After an abort, " +
    "retry the record, or call consumer.seek to repeat it or consumer.commit to skip it",
  late:
    "Processing ended after its partition was lost, and may have overwritten a newer result of " +
    "the next owner. To prevent that, make each write conditional on the record's offset",
};

export type WarnOfWork = (cause: keyof typeof messages, at: TopicPartition, offset: number) => void;

/** Returns a function that logs each warning, or prints it on stderr if there is no logger. */
export function workWarnings({ log, printWarning }: Runtime, group: string): WarnOfWork {
  return (cause, { topic, partition }, offset) => {
    const message = messages[cause];
    if (log !== undefined) return log.warn({ group, topic, partition, offset }, message);
    printWarning?.(`${message} (group "${group}", offset ${offset} of ${topic}-${partition})`);
  };
}

/** Warns once for each lost ownership whose work has ended when another member may have had it. */
export class LateWork {
  readonly #warn: WarnOfWork;
  readonly #hasLease: () => boolean;
  /** The first offset that ended without a lease. A frozen member learns of its loss only later. */
  readonly #suspects = new Map<Ownership, number>();
  readonly #reported = new WeakSet<Ownership>();

  constructor(warn: WarnOfWork, hasLease: () => boolean) {
    this.#warn = warn;
    this.#hasLease = hasLease;
  }

  onEnded({ ownership, offset }: Work): void {
    if (ownership.isReleased) this.#report(ownership, offset);
    else if (!this.#hasLease() && !this.#suspects.has(ownership)) {
      this.#suspects.set(ownership, offset);
    }
  }

  onLost(): void {
    for (const [ownership, offset] of this.#suspects) this.#report(ownership, offset);
    this.#suspects.clear();
  }

  /** A renewed lease shows that the member has owned its partitions all along. */
  forgetIfRenewed(): void {
    if (this.#hasLease()) this.#suspects.clear();
  }

  #report(ownership: Ownership, offset: number): void {
    if (this.#reported.has(ownership)) return;
    this.#reported.add(ownership);
    this.#warn("late", ownership, offset);
  }
}
