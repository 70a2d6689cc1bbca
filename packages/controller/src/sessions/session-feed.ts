import type { Offset } from "@sordini/base";
import { type CommittedEntry, encodeRecords, type Image } from "@sordini/metadata";
import type { Entry } from "@sordini/raft";
import type { EntryLog } from "../raft-node/entry-log.ts";
import { appendBytesMax } from "../limits.ts";
import type { SharedSnapshot, SnapshotPart } from "./shared-snapshot.ts";

/** The destination of a feed. A method returns false if the feed must wait for `onDrain`. */
export interface FeedSink {
  snapshot(part: SnapshotPart): boolean;
  /** `highWatermark` is the end of the committed log. The first push may have no entries. */
  entries(entries: readonly CommittedEntry[], highWatermark: Offset): boolean;
}

/** The committed state of this controller. */
export interface CommittedLog {
  readonly log: EntryLog;
  readonly applied: Offset;
  readonly image: Image;
}

export interface SessionFeedOptions {
  readonly sink: FeedSink;
  /** The first offset that the broker needs. */
  readonly next: Offset;
  readonly committed: () => CommittedLog;
  /** Returns a snapshot that is recent enough for the log to hold every entry after it. */
  readonly snapshot: () => SharedSnapshot;
  /** Runs the callback in a later event-loop tick, unless the session has ended by then. */
  readonly soon: (callback: () => void) => void;
}

/** A snapshot that is being sent. */
interface Transfer {
  readonly snapshot: SharedSnapshot;
  /** The index of the part to be sent next. */
  readonly index: number;
}

const noRecords = encodeRecords([]);

/**
 * Pushes the committed metadata log to one broker, starting at the offset that it requested. If
 * that offset has been compacted, the feed first sends a snapshot. It sends one part per
 * event-loop tick, so that a large image does not delay other requests.
 */
export class SessionFeed {
  readonly #options: SessionFeedOptions;
  #next: Offset;
  #full = false;
  /** True if a snapshot part was encoded or sent in this tick. */
  #isYielding = false;
  /** True once the broker has been sent the high watermark, which it needs to become unfenced. */
  #announced = false;
  #transfer: Transfer | null = null;

  constructor(options: SessionFeedOptions) {
    this.#options = options;
    // Entries start at 1, but a broker without metadata requests offset 0.
    this.#next = Math.max(1, options.next);
  }

  onDrain(): void {
    this.#full = false;
    this.pump();
  }

  /** Pushes all available data until the transport is full. */
  pump(): void {
    while (!this.#full && !this.#isYielding) {
      const committed = this.#options.committed();
      if (this.#transfer !== null) this.#pushPart(this.#transfer);
      else if (this.#next <= committed.log.base) this.#beginSnapshot();
      else if (this.#next <= committed.applied || !this.#announced) this.#pushEntries(committed);
      else return;
    }
  }

  #beginSnapshot(): void {
    this.#transfer = { snapshot: this.#options.snapshot(), index: 0 };
    this.#yieldToEventLoop();
  }

  #pushPart({ snapshot, index }: Transfer): void {
    const part = snapshot.part(index);
    this.#full = !this.#options.sink.snapshot(part);
    this.#transfer = part.more ? { snapshot, index: index + 1 } : null;
    if (!part.more) this.#next = part.nextOffset;
    this.#yieldToEventLoop();
  }

  #yieldToEventLoop(): void {
    this.#isYielding = true;
    this.#options.soon(() => {
      this.#isYielding = false;
      this.pump();
    });
  }

  #pushEntries({ log, applied }: CommittedLog): void {
    const entries: CommittedEntry[] = [];
    let bytes = 0;
    for (const entry of log.range({ from: this.#next, to: applied })) {
      const committed = toCommittedEntry(entry);
      bytes += committed.records.length;
      if (entries.length > 0 && bytes > appendBytesMax) break;
      entries.push(committed);
    }
    this.#next += entries.length;
    this.#announced = true;
    this.#full = !this.#options.sink.entries(entries, applied + 1);
  }
}

/** Raft control entries are sent as empty batches, so that the offsets have no gaps. */
function toCommittedEntry({ index, term, leadershipId, body }: Entry): CommittedEntry {
  const records = body.kind === "records" ? body.payload : noRecords;
  return { offset: index, epoch: term, leadershipId, records };
}
