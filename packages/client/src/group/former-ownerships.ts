import { partitionName } from "../cluster/topic-partitions.ts";
import type { WarnOfMove } from "../consumer/move-warnings.ts";
import type { Absence } from "./absence.ts";
import type { Ownership } from "./ownership.ts";

/** An ownership whose finished work may be kept. Without an absence, there can be no proof. */
export interface LostWork {
  readonly ownership: Ownership;
  readonly absence: Absence | null;
}

/** With a pattern, a member can see any number of topics come and go. */
const partitionsMax = 100_000;

/** Remembers how far a member had come in the partitions that it no longer owns. */
export class FormerOwnerships {
  readonly #warn: WarnOfMove;
  /** Keyed by `partitionName`, with the oldest entry first. */
  readonly #ended = new Map<string, { topicId: string; offset: number; lost: LostWork | null }>();

  constructor(warn: WarnOfMove) {
    this.#warn = warn;
  }

  onEnded(ownership: Ownership, lost: LostWork | null): void {
    const { topicId, offset } = ownership;
    this.#ended.set(partitionName(ownership), { topicId, offset, lost });
    if (this.#ended.size > partitionsMax) this.#ended.delete(this.#ended.keys().next().value ?? "");
  }

  /**
   * Lets a partition that was assigned in `epoch` continue after its finished work, if it has had
   * no other owner. One that repeated a key's old record may have died before the newer ones.
   * Without proof, only the first record stays finished, since no owner can have repeated an older
   * one. That lets members progress even if one record always costs them their partition.
   */
  onTaken(ownership: Ownership, epoch: number | undefined): void {
    const name = partitionName(ownership);
    const former = this.#ended.get(name);
    if (former === undefined) return;
    this.#ended.delete(name);
    const { topicId, offset: position, lost } = former;
    const { offset } = ownership;
    if (topicId !== ownership.topicId) {
      return this.#warn(ownership, { cause: "recreated", position, offset });
    }
    if (lost === null || !ownership.canContinue(lost.ownership)) return;
    const kept = lost.absence?.hadNoOwnerUntil(epoch) ? position : offset + 1;
    ownership.keepWorkOf(lost.ownership, kept);
    this.#warn(ownership, { cause: "unproven", position, offset: kept });
  }
}
