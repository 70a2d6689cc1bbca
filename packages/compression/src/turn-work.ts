import { type OpaqueBatch, type HeaderAllowance, recordBytesMin } from "@sordini/records";
import {
  inlineBlockBytesMax,
  inlineHeadersPerTurnMax,
  inlinePackingBytesMax,
  inlinePackingsPerTurnMax,
  inlinePackedBytesPerTurnMax,
  inlineRecordsMax,
  inlineRecordsPerTurnMax,
  inlineUnpackedBytesMax,
  inlineUnpacksPerTurnMax,
} from "./limits.ts";

/** What was done in the current turn of the event loop. */
export class TurnWork {
  /** Only reading tells how many there are, so that counts them down. */
  readonly headers: HeaderAllowance = { left: inlineHeadersPerTurnMax };
  #records = 0;
  #unpacks = 0;
  #packedBytes = 0;
  #packings = 0;
  #isCounting = false;

  /** False: enough was done, or this is too much at any time. */
  take({ header, block }: OpaqueBatch): boolean {
    const isPacked = header.compression !== "none";
    // What the bytes cannot hold is found out when they end, whatever the header claims.
    const held = isPacked ? inlineUnpackedBytesMax : block.length;
    const count = Math.min(header.recordCount, held / recordBytesMin);
    if (count > inlineRecordsMax) return false;
    if (isPacked && block.length > inlineBlockBytesMax) return false;
    this.#records += count;
    if (isPacked) {
      this.#unpacks++;
      this.#packedBytes += block.length;
    }
    this.#count();
    return (
      this.#records <= inlineRecordsPerTurnMax &&
      this.#unpacks <= inlineUnpacksPerTurnMax &&
      this.#packedBytes <= inlinePackedBytesPerTurnMax
    );
  }

  /** The same for records that are to be packed in another way. */
  takePacking({ block }: OpaqueBatch): boolean {
    if (block.length > inlinePackingBytesMax) return false;
    this.#packings++;
    this.#count();
    return this.#packings <= inlinePackingsPerTurnMax;
  }

  #count(): void {
    if (this.#isCounting) return;
    this.#isCounting = true;
    setImmediate(this.#nextTurn);
  }

  readonly #nextTurn = (): void => {
    this.#isCounting = false;
    this.#packings = 0;
    this.#records = 0;
    this.#unpacks = 0;
    this.#packedBytes = 0;
    this.headers.left = inlineHeadersPerTurnMax;
  };
}
