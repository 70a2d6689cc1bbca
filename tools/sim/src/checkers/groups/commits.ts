import type { Millis } from "@sordini/base";
import { InvariantViolation } from "../cluster-view.ts";

/** A commit or deletion of an offset, from when it was sent until it can no longer take effect. */
interface Write {
  /** Null for a deletion. */
  readonly offset: number | null;
  readonly sentMs: Millis;
  /** Infinity if the outcome is unknown, because the write may still take effect. */
  endedMs: Millis;
  isAcknowledged: boolean;
  isRefused: boolean;
}

/** An OffsetFetch response. A null offset means that the group has none. */
interface Fetch {
  readonly offset: number | null;
  readonly requestedMs: Millis;
  readonly respondedMs: Millis;
}

const initialState: Write = {
  offset: null,
  sentMs: Number.NEGATIVE_INFINITY,
  endedMs: Number.NEGATIVE_INFINITY,
  isAcknowledged: false,
  isRefused: false,
};

/**
 * OffsetsNeverRegress (I41) for one group and partition. Every commit has a unique offset, so a
 * response identifies the write that it reflects. The history is checked at the end of a run, when
 * it is known which partitions were lost with a disk.
 */
export class Commits {
  /** The writes, indexed by id. The id of a commit is its offset. */
  readonly #writes: Write[] = [initialState];
  readonly #fetches: Fetch[] = [];

  /** Records that a commit is being sent, and returns the offset to commit. */
  begin(nowMs: Millis): number {
    return this.#add(this.#writes.length, nowMs);
  }

  /** Records that a deletion of the offset, or of its group, is being sent, and returns its id. */
  beginDeletion(nowMs: Millis): number {
    return this.#add(null, nowMs);
  }

  acknowledged(id: number, nowMs: Millis): void {
    Object.assign(this.#writes[id] as Write, { endedMs: nowMs, isAcknowledged: true });
  }

  /** Records an error that guarantees that the write did not take effect and never will. */
  refused(id: number, nowMs: Millis): void {
    Object.assign(this.#writes[id] as Write, { endedMs: nowMs, isRefused: true });
  }

  fetched(offset: number | null, times: Omit<Fetch, "offset">): void {
    this.#fetches.push({ offset, ...times });
  }

  /** Throws at the first response that no order of the writes explains. */
  check(name: string): void {
    const acknowledged = this.#writes.filter((write) => write.isAcknowledged);
    for (const { offset, requestedMs, respondedMs } of this.#fetches) {
      const fail = (reason: string): never => {
        const text = `${name}: OffsetFetch returned ${offset ?? "no offset"} at ${respondedMs}`;
        throw new InvariantViolation("I41", `${text}, ${reason}`);
      };
      const sent = this.#writes.filter(
        (each) => each.offset === offset && each.sentMs <= respondedMs,
      );
      if (sent.length === 0) fail("which was never committed");
      const sources = sent.filter(({ isRefused }) => !isRefused);
      if (sources.length === 0) fail("whose commit was refused");
      // A write with an unknown outcome may have taken effect after any other.
      const endedMs = Math.max(...sources.map((source) => source.endedMs));
      const later = acknowledged.find(
        (each) => each.sentMs > endedMs && each.endedMs < requestedMs,
      );
      if (later === undefined) continue;
      fail(`but ${later.offset ?? "a deletion"} was acknowledged at ${later.endedMs}`);
    }
  }

  #add(offset: number | null, sentMs: Millis): number {
    const endedMs = Number.POSITIVE_INFINITY;
    this.#writes.push({ offset, sentMs, endedMs, isAcknowledged: false, isRefused: false });
    return this.#writes.length - 1;
  }
}
