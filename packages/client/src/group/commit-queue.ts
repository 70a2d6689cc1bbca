import { inChunks } from "../cluster/chunks.ts";
import type { SordiniError } from "../errors.ts";
import { partitionsPerRequestMax } from "../limits.ts";
import type { Claim } from "./claim.ts";

export interface CommitEntry {
  readonly claim: Claim;
  /** Default: what is finished when the commit is sent. */
  readonly offset?: number;
  readonly metadata?: string;
}

/** What is sent to the coordinator next. It stays the next until it is settled. */
export interface Commit {
  readonly offsets: { topicId: string; partition: number; offset: number; metadata: string }[];
  readonly settle: (refusal: SordiniError | null) => void;
}

interface Queued extends PromiseWithResolvers<void> {
  readonly entries: readonly CommitEntry[];
}

/**
 * A member's commits, in the order in which they were asked for. The coordinator checks the epoch
 * of a commit but not its partitions: that none is sent for a partition that was given up, where it
 * would move the next owner's offset, is seen to here (I41).
 */
export class CommitQueue {
  readonly #queued = new Set<Queued>();
  readonly #onAdded: () => void;

  constructor(onAdded: () => void) {
    this.#onAdded = onAdded;
  }

  /** Resolves once it, and all before it, are committed; for however long that takes. */
  async add(all: readonly CommitEntry[]): Promise<void> {
    await inChunks(all, partitionsPerRequestMax, async (entries) => {
      if (this.#queued.size === 0 && dueOf(entries).length === 0) return [];
      const queued = { entries, ...Promise.withResolvers<void>() };
      this.#queued.add(queued);
      this.#onAdded();
      await queued.promise;
      return [];
    });
  }

  next(): Commit | null {
    for (const queued of this.#queued) {
      const due = dueOf(queued.entries);
      const settle: Commit["settle"] = (refusal) => {
        this.#queued.delete(queued);
        if (refusal !== null) return queued.reject(refusal);
        for (const { claim, progress } of due) claim.committed(progress);
        queued.resolve();
      };
      const gone = due.find(({ claim }) => claim.isReleased);
      if (gone !== undefined) settle(gone.claim.released.signal.reason as SordiniError);
      else if (due.length === 0) settle(null);
      else return { offsets: due.map(offsetOf), settle };
    }
    return null;
  }

  /** The partitions are lost. */
  failAll(why: unknown): void {
    for (const { reject } of this.#queued) reject(why);
    this.#queued.clear();
  }
}

function dueOf(entries: readonly CommitEntry[]) {
  return entries.flatMap(({ claim, offset, metadata = "" }) => {
    const progress = offset === undefined ? claim.uncommitted : { offset, round: claim.round };
    return progress === null ? [] : [{ claim, progress, metadata }];
  });
}

function offsetOf({ claim, progress, metadata }: ReturnType<typeof dueOf>[number]) {
  return { topicId: claim.topicId, partition: claim.partition, offset: progress.offset, metadata };
}
