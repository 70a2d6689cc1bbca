import type { Millis } from "@sordini/base";
import type { Runtime } from "../runtime/runtime.ts";
import type { Ownership, Work } from "./ownership.ts";

const message =
  "Processing ended after its partition was lost, and may have overwritten a newer result of the " +
  "next owner. To prevent that, make each write conditional on the record's offset";

/** Warns once for each lost ownership whose work has ended when another member may have had it. */
export class LateWork {
  readonly #runtime: Runtime;
  readonly #group: string;
  readonly #hasLease: (nowMs?: Millis) => boolean;
  /** The first offset that ended without a lease. A frozen member learns of its loss only later. */
  readonly #suspects = new Map<Ownership, number>();
  readonly #reported = new WeakSet<Ownership>();

  constructor(runtime: Runtime, group: string, hasLease: (nowMs?: Millis) => boolean) {
    this.#runtime = runtime;
    this.#group = group;
    this.#hasLease = hasLease;
  }

  onEnded({ ownership, offset }: Work, nowMs?: Millis): void {
    if (ownership.isReleased) this.#report(ownership, offset);
    else if (!this.#hasLease(nowMs) && !this.#suspects.has(ownership)) {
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
    const { log, printWarning } = this.#runtime;
    const { topic, partition } = ownership;
    const group = this.#group;
    if (log !== undefined) return log.warn({ group, topic, partition, offset }, message);
    printWarning?.(`${message} (group "${group}", offset ${offset} of ${topic}-${partition})`);
  }
}
