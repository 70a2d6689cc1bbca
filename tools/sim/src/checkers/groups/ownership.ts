import type { Millis } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";

/** A group member's own view of its membership. */
export interface Owner {
  readonly name: string;
  /** The generation or member epoch. */
  readonly generation: number;
  /** When the member sent the last request that the coordinator accepted. */
  readonly lastContactMs: Millis;
  /** The shortest time for which the coordinator waits before it removes the member. */
  readonly timeoutMsMin: Millis;
}

/**
 * Checks GroupOwnsPartitionOnce (I39) for one group. A partition may be reassigned only after its
 * owner has released it or has timed out. The checker tracks the members' own views, because a
 * member keeps consuming for as long as it considers itself the owner.
 */
export class Ownership {
  readonly #groupId: string;
  readonly #owners = new Map<string, Owner>();
  /** The owner of each partition in each generation. */
  readonly #generations = new Map<string, string>();

  constructor(groupId: string) {
    this.#groupId = groupId;
  }

  /** Records that `owner` received the partition in an assignment. Throws if it is still owned. */
  assigned(partition: string, owner: Owner, nowMs: Millis): void {
    const before = this.#owners.get(partition);
    // A response that was delayed for a whole session may arrive after the next owner's response.
    // The member that receives it has then already timed out, so the current owner stays.
    const isOvertaken =
      before !== undefined &&
      owner.generation < before.generation &&
      nowMs - owner.lastContactMs >= owner.timeoutMsMin;
    if (!isOvertaken) this.#owners.set(partition, owner);
    const key = `${partition} in ${owner.generation}`;
    const first = this.#generations.get(key) ?? owner.name;
    this.#generations.set(key, owner.name);
    const what = `${partition} of ${this.#groupId} is assigned to ${owner.name}`;
    if (first !== owner.name) {
      const text = `${what} in generation ${owner.generation}, in which ${first} had it`;
      throw new InvariantViolation("I39", text);
    }
    if (before === undefined || before.name === owner.name || isOvertaken) return;
    const silentMs = nowMs - before.lastContactMs;
    if (silentMs >= before.timeoutMsMin) return;
    const text = `${what}, but its owner ${before.name} was active ${silentMs} ms ago`;
    throw new InvariantViolation("I39", text);
  }

  /**
   * Returns the latest generation before the owner's in which another member had the partition, or
   * 0. If the owner commits with that generation, the commit must be refused (I40, KIP-1251).
   */
  lastGenerationOfOthers(partition: string, { name, generation }: Owner): number {
    for (let earlier = generation - 1; earlier > 0; earlier--) {
      if ((this.#generations.get(`${partition} in ${earlier}`) ?? name) !== name) return earlier;
    }
    return 0;
  }

  /** Records that the coordinator accepted another request from the owner. */
  renewed(partition: string, owner: Owner): void {
    if (this.#owners.get(partition)?.name === owner.name) this.#owners.set(partition, owner);
  }

  released(partition: string, name: string): void {
    if (this.#owners.get(partition)?.name === name) this.#owners.delete(partition);
  }

  /** The name of each partition's owner. */
  get owned(): ReadonlyMap<string, string> {
    return new Map([...this.#owners].map(([partition, { name }]) => [partition, name]));
  }
}
