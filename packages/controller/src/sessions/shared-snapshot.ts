import type { Offset } from "@sordini/base";
import { encodeImage, type Image } from "@sordini/metadata";
import type { LeadershipId, OfLeadership } from "@sordini/raft";
import { snapshotParts } from "../limits.ts";

/** One part of a snapshot, for a broker that needs entries that have been compacted. */
export interface SnapshotPart extends OfLeadership {
  /** The offset after the last entry that the snapshot covers. It is the same in all parts. */
  readonly nextOffset: Offset;
  readonly records: Uint8Array;
  readonly more: boolean;
}

/**
 * A metadata snapshot that all broker sessions share. Each part is encoded once and then cached.
 * When many brokers start together, encoding the image for each of them would stall the controller
 * for longer than an election timeout.
 */
export class SharedSnapshot {
  /** The offset after the last entry that the snapshot covers. */
  readonly nextOffset: Offset;
  readonly #leadershipId: LeadershipId | undefined;
  readonly #unencoded: Iterator<Uint8Array, void>;
  readonly #encoded: Uint8Array[] = [];

  /** Encodes the first part. Every image has at least one. */
  constructor(image: Image, nextOffset: Offset, last: OfLeadership = {}) {
    this.#leadershipId = last.leadershipId;
    this.nextOffset = nextOffset;
    this.#unencoded = encodeImage(image, snapshotParts);
    this.#encodeNext();
  }

  /**
   * Returns the part at `index`, and encodes the next one if necessary to learn whether more
   * follow. Each caller must request the parts in order.
   */
  part(index: number): SnapshotPart {
    if (index + 1 === this.#encoded.length) this.#encodeNext();
    const records = this.#encoded[index] as Uint8Array;
    return {
      nextOffset: this.nextOffset,
      leadershipId: this.#leadershipId,
      records,
      more: index + 1 < this.#encoded.length,
    };
  }

  #encodeNext(): void {
    const next = this.#unencoded.next();
    if (next.done !== true) this.#encoded.push(next.value);
  }
}
