import { setMaxListeners } from "node:events";
import { Fifo } from "@sordini/base";
import type { AssignedPartition } from "../consumer/assigned-partition.ts";
import type { TopicPartition } from "../types/topic.ts";

export interface GroupPartition extends TopicPartition {
  readonly topicId: string;
}

/** A record, or a batch, that was taken for the program. */
export interface Work {
  readonly claim: Claim;
  readonly offset: number;
  readonly nextOffset: number;
  isFinished: boolean;
}

/** How far a partition has come. A greater offset is further only within one round. */
export interface Progress {
  readonly offset: number;
  /** Grows whenever reading goes on from elsewhere. */
  readonly round: number;
}

/**
 * One partition for as long as this member has it, and how much of it is finished. A partition that
 * comes back is another claim: nothing that was begun under the old one can be committed.
 */
export class Claim implements GroupPartition {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly assigned: AssignedPartition;
  /** Aborted when no more work may begin ... */
  readonly revoked = new AbortController();
  /** ... and when another member may have the partition. */
  readonly released = new AbortController();
  /** `onAssigned` has returned: until then the program may choose another start. */
  isAccepted = false;
  /** In the order of offsets. Invariant: the first is not finished. */
  readonly #open = new Fifo<Work>();
  #offset: number;
  #round = 0;
  #committed: Progress;

  /** `committed`: the group's offset; negative: it has none. */
  constructor(assigned: AssignedPartition, committed: number) {
    this.topic = assigned.topic;
    this.topicId = assigned.topicId;
    this.partition = assigned.partition;
    this.assigned = assigned;
    this.#offset = assigned.position;
    this.#committed = { offset: committed, round: 0 };
    if (this.#offset < committed) this.moveTo(this.#offset); // it was out of range
    // Each handler may listen, and Node warns of a leak at the eleventh.
    setMaxListeners(0, this.revoked.signal, this.released.signal);
  }

  get isRevoked(): boolean {
    return this.revoked.signal.aborted;
  }

  get isReleased(): boolean {
    return this.released.signal.aborted;
  }

  /** All before it is finished. */
  get offset(): number {
    return this.#offset;
  }

  get round(): number {
    return this.#round;
  }

  /** Work from the first unfinished one on: what a crash would repeat. */
  get openCount(): number {
    return this.#open.length;
  }

  /** What there is to commit: all before it is finished. Null: the group is as far already. */
  get uncommitted(): Progress | null {
    if (this.isReleased) return null; // the rest is for its next owner
    const isNews = this.#offset > this.#committed.offset || this.#round > this.#committed.round;
    return isNews ? { offset: this.#offset, round: this.#round } : null;
  }

  committed(progress: Progress): void {
    this.#committed = progress;
  }

  open({ offset, nextOffset }: Pick<Work, "offset" | "nextOffset">): Work {
    const work = { claim: this, offset, nextOffset, isFinished: false };
    this.#open.push(work);
    return work;
  }

  finish(work: Work): void {
    work.isFinished = true;
    while (this.#open.first?.isFinished === true) {
      this.#offset = (this.#open.shift() as Work).nextOffset;
    }
  }

  /** Reading goes on at `offset`: what was taken before counts no more, finished or not. */
  moveTo(offset: number): void {
    this.#open.drain();
    this.#offset = offset;
    this.#round += 1;
  }
}
