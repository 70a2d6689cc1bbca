import {
  ByteReader,
  ByteWriter,
  crc32c,
  crc32cOfRange,
  type EpochStart,
  type Offset,
} from "@sordini/base";
import { attributesAtByte, leaderEpochAt, nextOffsetAt } from "@sordini/records";

const magic = 0x53_52_53_31;

/** Identifies the content of a segment file, as it does for an index. */
interface SegmentIdentity {
  readonly identity: number;
  readonly sizeBytes: number;
}

/**
 * The checksum and the leader epochs of a segment, which its `.checksum` file holds once it is
 * sealed. The checksum is the CRC-32C of the first 21 bytes of every batch. Those include the
 * batch's own CRC, so it covers the whole file without a second pass over the records.
 */
export class SegmentChecksum {
  readonly #epochs: EpochStart[] = [];
  #endOffset: Offset;
  #crc = 0;

  constructor(baseOffset: Offset) {
    this.#endOffset = baseOffset;
  }

  /** Adds the segment's next batch, which starts at byte `at`. */
  add(bytes: Uint8Array, at: number): void {
    const epoch = leaderEpochAt(bytes, at);
    if (epoch !== this.#epochs.at(-1)?.epoch) this.#epochs.push({ epoch, start: this.#endOffset });
    this.#endOffset = nextOffsetAt(bytes, at);
    this.#crc = crc32cOfRange(bytes, { start: at, end: at + attributesAtByte, seed: this.#crc });
  }

  /** Returns the content of the file, which ends with a CRC of its own. */
  encode({ identity, sizeBytes }: SegmentIdentity): Uint8Array {
    const writer = new ByteWriter(64).uint32(magic).int64(identity).uint32(sizeBytes);
    writer.int64(this.#endOffset).uint32(this.#epochs.length);
    for (const { epoch, start } of this.#epochs) writer.int32(epoch).int64(start);
    writer.uint32(this.#crc);
    return writer.uint32(crc32c(writer.written)).written;
  }

  /**
   * Compares with a file. It is "unusable" if it is corrupt, or has another identity, size or list
   * of epochs: it then describes batches that a truncation or a power loss has removed.
   */
  compare(file: Uint8Array, segment: SegmentIdentity): "same" | "different" | "unusable" {
    const own = this.encode(segment);
    if (file.length !== own.length) return "unusable";
    const trailer = new ByteReader(file, file.length - 8);
    const stored = trailer.uint32();
    if (trailer.uint32() !== crc32c(file.subarray(0, -4))) return "unusable";
    if (own.subarray(0, -8).some((byte, i) => byte !== file[i])) return "unusable";
    return stored === this.#crc ? "same" : "different";
  }
}
