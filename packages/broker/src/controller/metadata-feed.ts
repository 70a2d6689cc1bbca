import { MalformedError, type Offset, snapshotBytesMax } from "@sordini/base";
import {
  applyEntries,
  type CommittedEntry,
  decodeRecords,
  deltaBetween,
  emptyImage,
  type Image,
  type MetadataDelta,
  replayAll,
} from "@sordini/metadata";

export interface MetadataChange {
  readonly delta: MetadataDelta;
  readonly image: Image;
  /** The offset of the first entry that is not in the image. */
  readonly nextOffset: Offset;
}

export interface MetadataFeedOptions {
  /** Called after each replayed batch or snapshot, even if the image is unchanged. */
  readonly onReplayed?: (nextOffset: Offset) => void;
  /** See `BrokerOptions.applyEntries`. */
  readonly applyEntries?: typeof applyEntries | undefined;
}

/**
 * Builds the metadata image from the snapshots and entries that controller sessions deliver, and
 * publishes each change. Entries that were already applied are skipped, so `nextOffset` never
 * decreases, even when the active controller changes (I12).
 */
export class MetadataFeed {
  readonly #onChange: (change: MetadataChange) => void;
  readonly #onReplayed: (nextOffset: Offset) => void;
  readonly #applyEntries: typeof applyEntries;
  #image: Image = emptyImage;
  #nextOffset: Offset = 0;
  #leadershipId: number | undefined;
  #snapshot: PartialSnapshot | undefined;

  constructor(onChange: (change: MetadataChange) => void, options: MetadataFeedOptions = {}) {
    this.#onChange = onChange;
    this.#onReplayed = options.onReplayed ?? (() => undefined);
    this.#applyEntries = options.applyEntries ?? applyEntries;
  }

  /** The offset of the first entry that has not been applied. */
  get nextOffset(): Offset {
    return this.#nextOffset;
  }

  /** The leadership id of the last applied entry, which the controller compares with its log. */
  get leadershipId(): number | undefined {
    return this.#leadershipId;
  }

  /** Discards any partial snapshot from the previous session. */
  beginSession(): void {
    this.#snapshot = undefined;
  }

  /**
   * Adds one part of a snapshot. The snapshot becomes visible only after its last part (B25).
   * Throws MalformedError if the part is invalid.
   */
  onSnapshot(part: {
    nextOffset: Offset;
    leadershipId?: number | undefined;
    records: Uint8Array;
    more: boolean;
  }): void {
    this.#snapshot ??= { nextOffset: part.nextOffset, image: emptyImage, sizeBytes: 0 };
    const snapshot = this.#snapshot;
    if (part.nextOffset !== snapshot.nextOffset) {
      throw new MalformedError("Received parts of two different metadata snapshots");
    }
    snapshot.sizeBytes += part.records.length;
    if (snapshot.sizeBytes > snapshotBytesMax) {
      throw new MalformedError(`The metadata snapshot exceeds ${snapshotBytesMax} bytes`);
    }
    snapshot.image = replayAll(snapshot.image, decodeRecords(part.records));
    if (part.more) return;
    this.#snapshot = undefined;
    if (snapshot.nextOffset < this.#nextOffset) return; // The current image is newer.
    const before = this.#image;
    this.#image = snapshot.image;
    this.#nextOffset = snapshot.nextOffset;
    this.#leadershipId = part.leadershipId;
    this.#publish(deltaBetween({ before, after: this.#image }));
    this.#onReplayed(this.#nextOffset);
  }

  /** Applies the entries as one change. Throws MalformedError for an invalid entry or a gap. */
  onEntries(entries: readonly CommittedEntry[]): void {
    const newEntries: CommittedEntry[] = [];
    let nextOffset = this.#nextOffset;
    for (const entry of entries) {
      if (entry.offset < nextOffset) continue;
      // The Raft log starts at offset 1, but a broker without metadata requests offset 0.
      if (entry.offset !== nextOffset && nextOffset + entry.offset !== 1) {
        throw new MalformedError(`Expected metadata entry ${nextOffset}, but got ${entry.offset}`);
      }
      newEntries.push(entry);
      nextOffset = entry.offset + 1;
    }
    const applied = this.#applyEntries(this.#image, newEntries);
    this.#nextOffset = nextOffset;
    if (newEntries.length > 0) this.#leadershipId = newEntries.at(-1)?.leadershipId;
    if (applied !== null) {
      this.#image = applied.image;
      this.#publish(applied.delta);
    }
    this.#onReplayed(nextOffset);
  }

  #publish(delta: MetadataDelta): void {
    this.#onChange({ delta, image: this.#image, nextOffset: this.#nextOffset });
  }
}

interface PartialSnapshot {
  readonly nextOffset: Offset;
  image: Image;
  sizeBytes: number;
}
