import { partitionName } from "../cluster/topic-partitions.ts";
import type { WarnOfMove } from "../consumer/move-warnings.ts";
import type { Absence } from "./absence.ts";
import type { Ownership } from "./ownership.ts";

/** Remembers how far a member had come in the partitions that it no longer owns. */
export class FormerOwnerships {
  readonly #warn: WarnOfMove;
  /** The ownerships whose finished work may be kept, keyed by `partitionName`. */
  readonly #lost = new Map<string, { ownership: Ownership; absence: Absence | null }>();

  constructor(warn: WarnOfMove) {
    this.#warn = warn;
  }

  /** Without an absence, nothing can prove that the partition has had no other owner. */
  onLost(ownership: Ownership, absence: Absence | null): void {
    this.#lost.set(partitionName(ownership), { ownership, absence });
  }

  /**
   * Lets a partition that was assigned in `epoch` continue after its finished work, if it has had
   * no other owner. One that repeated a key's old record may have died before the newer ones.
   */
  onTaken(ownership: Ownership, epoch: number | undefined): void {
    const name = partitionName(ownership);
    const lost = this.#lost.get(name);
    this.#lost.delete(name);
    if (lost === undefined || !ownership.canContinue(lost.ownership)) return;
    if (lost.absence?.hadNoOwnerUntil(epoch)) return ownership.keepWorkOf(lost.ownership);
    const { offset } = ownership;
    this.#warn(ownership, { cause: "unproven", position: lost.ownership.offset, offset });
  }
}
