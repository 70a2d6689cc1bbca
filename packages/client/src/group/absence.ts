/**
 * The time from a member's removal until its return. It proves that no other member has owned its
 * partitions, without relying on that member's commits (docs/design/sdk.md#returning-members).
 */
export class Absence {
  /** Whether the group was seen to have no members before this one joined again. */
  wasGroupEmpty = false;
  readonly #lastEpoch: number;

  /** `lastEpoch` is the last generation or member epoch in which the member had its partitions. */
  constructor(lastEpoch: number) {
    this.#lastEpoch = lastEpoch;
  }

  /**
   * Returns true if a partition that is assigned in `epoch` has had no other owner. Becoming empty
   * takes the group one epoch and the return another, so any other member would have added a third.
   */
  hadNoOwnerUntil(epoch: number | undefined): boolean {
    return this.wasGroupEmpty && epoch === this.#lastEpoch + 2;
  }
}
