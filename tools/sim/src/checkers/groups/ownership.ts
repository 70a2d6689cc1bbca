import type { Millis } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";

/** A member, as it sees itself. */
export interface Owner {
  readonly name: string;
  /** Its generation, or its member epoch. */
  readonly generation: number;
  /** When it sent the last request that its coordinator has taken. */
  readonly heardMs: Millis;
  /** So long its coordinator waits for it at least, whatever it waits for. */
  readonly patienceMs: Millis;
}

/**
 * GroupOwnsPartitionOnce (I39): who of one group believes to have which partition. A partition is
 * given to somebody else once its owner has let go of it, or was silent for so long that it was
 * given up. What the owner believes is what counts: it reads as long as it does.
 */
export class Ownership {
  readonly #groupId: string;
  readonly #owners = new Map<string, Owner>();
  /** Who had a partition in a generation. */
  readonly #generations = new Map<string, string>();

  constructor(groupId: string) {
    this.#groupId = groupId;
  }

  /** `owner` was told that it has the partition. */
  given(partition: string, owner: Owner, nowMs: Millis): void {
    const before = this.#owners.get(partition);
    // An answer that was under way for a whole session may arrive after that of the next owner: the
    // same history as the other way round, and its receiver is the one who was given up.
    const isOvertaken =
      before !== undefined &&
      owner.generation < before.generation &&
      nowMs - owner.heardMs >= owner.patienceMs;
    if (!isOvertaken) this.#owners.set(partition, owner);
    const key = `${partition} in ${owner.generation}`;
    const first = this.#generations.get(key) ?? owner.name;
    this.#generations.set(key, owner.name);
    const what = `${partition} of ${this.#groupId} is given to ${owner.name}`;
    if (first !== owner.name) {
      const text = `${what} in generation ${owner.generation}, in which ${first} had it`;
      throw new InvariantViolation("I39", text);
    }
    if (before === undefined || before.name === owner.name || isOvertaken) return;
    const silentMs = nowMs - before.heardMs;
    if (silentMs >= before.patienceMs) return;
    const text = `${what}, and ${before.name} has it, who was heard from ${silentMs} ms ago`;
    throw new InvariantViolation("I39", text);
  }

  /**
   * The latest generation below the owner's in which another member had the partition, or 0. A
   * commit of the owner with that generation must be refused (I40, KIP-1251).
   */
  lastGenerationOfOthers(partition: string, { name, generation }: Owner): number {
    for (let earlier = generation - 1; earlier > 0; earlier--) {
      if ((this.#generations.get(`${partition} in ${earlier}`) ?? name) !== name) return earlier;
    }
    return 0;
  }

  /** Its owner was heard from. */
  renewed(partition: string, owner: Owner): void {
    if (this.#owners.get(partition)?.name === owner.name) this.#owners.set(partition, owner);
  }

  letGo(partition: string, name: string): void {
    if (this.#owners.get(partition)?.name === name) this.#owners.delete(partition);
  }

  /** Partitions by owner, as they believe. */
  get owned(): ReadonlyMap<string, string> {
    return new Map([...this.#owners].map(([partition, { name }]) => [partition, name]));
  }
}
