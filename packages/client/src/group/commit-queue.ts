import type { SordiniError } from "../errors.ts";
import { commitMetadataLengthMax, groupOffsetsPerRequestMax } from "../limits.ts";
import type { Claim, Progress } from "./claim.ts";

export interface CommitEntry {
  readonly claim: Claim;
  /** Default: what is finished when the commit is sent. */
  readonly given?: Progress;
  readonly metadata?: string;
}

/** What is sent to the coordinator next. It stays the next until it is settled. */
export interface Commit {
  readonly offsets: ReturnType<typeof offsetOf>[];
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
    if (this.#queued.size === 0 && dueOf(all).length === 0) return;
    const parts = inRequests(all).map((entries) => ({ entries, ...Promise.withResolvers<void>() }));
    for (const part of parts) this.#queued.add(part);
    this.#onAdded();
    await Promise.all(parts.map(({ promise }) => promise));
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

/** At least one. A request that is too large would end the stream, and the membership with it. */
function inRequests(all: readonly CommitEntry[]): CommitEntry[][] {
  const requests: CommitEntry[][] = [];
  let entries: CommitEntry[] = [];
  let metadataLength = 0;
  for (const entry of all) {
    if (entries.length >= groupOffsetsPerRequestMax || metadataLength >= commitMetadataLengthMax) {
      requests.push(entries);
      entries = [];
      metadataLength = 0;
    }
    entries.push(entry);
    metadataLength += entry.metadata?.length ?? 0;
  }
  return [...requests, entries];
}

function dueOf(entries: readonly CommitEntry[]) {
  return entries.flatMap(({ claim, given, metadata = "" }) => {
    const progress = given ?? claim.uncommitted;
    return progress === null ? [] : [{ claim, progress, metadata }];
  });
}

function offsetOf({ claim, progress, metadata }: ReturnType<typeof dueOf>[number]) {
  const { topicId, partition, position, leaderEpoch } = claim.assigned;
  const { offset } = progress;
  // Of what was not read the epoch may be a later one, and Kafka's clients would see a truncation.
  return {
    topicId,
    partition,
    offset,
    metadata,
    leaderEpoch: offset > position ? -1 : leaderEpoch,
  };
}
