import type { Millis } from "@sordini/base";
import type { AssignedPartition } from "../consumer/assigned-partition.ts";
import type { LoopItem, LoopMember } from "../consumer/loop.ts";
import { FetchedBatch } from "../consumer/record.ts";
import type { Membership } from "./membership.ts";
import type { Ownership, Work } from "./ownership.ts";

/**
 * A group member's part of a `for await` loop. An item counts as finished when the next one is
 * requested. The loop ends only after the member has left the group.
 */
export class GroupLoop implements LoopMember {
  readonly #membership: Membership;
  readonly #needsEmptyBatches: boolean;
  /** The ownership of the latest item, which saves a lookup for most records. */
  #ownership: Ownership | undefined;
  /** The item that the loop's body is processing. */
  #work: Work | null = null;

  constructor(membership: Membership, { needsEmptyBatches }: { needsEmptyBatches: boolean }) {
    this.#membership = membership;
    this.#needsEmptyBatches = needsEmptyBatches;
  }

  join(): Promise<void> {
    return this.#membership.join();
  }

  mayDeliver(nowMs: Millis): boolean {
    return this.#membership.mayDeliver(nowMs);
  }

  deliver(item: LoopItem, partition: AssignedPartition, nowMs: Millis): boolean {
    const { ownerships, activeWork, groupId } = this.#membership;
    if (this.#ownership?.assigned !== partition) this.#ownership = ownerships.find(partition);
    const ownership = this.#ownership;
    if (ownership === undefined) return false;
    const isBatch = item instanceof FetchedBatch;
    const nextOffset = partition.position;
    if (isBatch && !this.#needsEmptyBatches && item.isEmpty) {
      ownership.skipTo(nextOffset);
      return false;
    }
    const work = ownership.open({ offset: isBatch ? item.firstOffset : item.offset, nextOffset });
    ownership.input.groupId = groupId;
    ownership.input.onDelivered(work.offset, nextOffset);
    if (isBatch) ownership.input.batch = item;
    activeWork.begin(work, nowMs);
    this.#work = work;
    return true;
  }

  finish(nowMs: Millis): void {
    this.#work?.ownership.finish(this.#work);
    this.#endWork(nowMs);
  }

  async leave(): Promise<void> {
    await this.#membership.leave();
    this.#endWork();
    this.#membership.throwIfFailed();
  }

  #endWork(nowMs?: Millis): void {
    const work = this.#work;
    if (work === null) return;
    this.#work = null;
    work.ownership.input.batch = null;
    this.#membership.activeWork.end(work, nowMs);
  }
}
