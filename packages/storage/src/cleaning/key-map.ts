import type { Offset } from "@sordini/base";
import { type BatchHeader, hashWords, type RecordKeys, recordKinds } from "@sordini/records";
import type { OffsetRange } from "../types.ts";

/**
 * A slot holds three words of a hash, and the relative offset plus one, so that 0 marks a free
 * slot. The fourth word of the hash selects the slot at which probing starts.
 */
const slotWords = 4;
const slotBytes = 4 * slotWords;
const offsetWord = 3;
/** At this load factor, the search for a missing key visits 23 slots on average. */
const loadFactorMax = 0.85;
const offsetsMax = 0xffff_ffff;

/** What the map knows about the record at an offset. A latest tombstone counts as unknown. */
const states = { unknown: 0, latestValue: 1, superseded: 3 } as const;
const statesPerByte = 4;
/** The states take at most this fraction of the memory: 32 million offsets at the default size. */
const stateFractionMax = 1 / 16;

/** The records of one batch from index `start` up to `end`. */
export interface RecordRange {
  readonly baseOffset: Offset;
  readonly start: number;
  readonly end: number;
}

/**
 * Maps key hashes to their latest offsets in a flat array, like Kafka's `OffsetMap`. Its size
 * bounds the cleaner's memory. Keys that do not fit wait for the next pass.
 *
 * It also remembers which of the added records are superseded, so that the cleaner can decide about
 * most dirty batches without decompressing and hashing them again.
 */
export class KeyMap {
  readonly #slots: Int32Array;
  readonly #states: Uint8Array;
  readonly #slotsPerHash: number;
  readonly #from: Offset;
  readonly #sizeMax: number;
  #end: Offset;
  #size = 0;
  /** Nothing reads this. Storing it keeps the compiler from removing the loads of `prefetch`. */
  prefetchedBits = 0;

  /** Creates a map for the records in a range. A small range gets a small map. */
  constructor({ from, to, bytesMax }: OffsetRange & { readonly bytesMax: number }) {
    const offsets = Math.max(0, to - from);
    const stateBytes = Math.ceil(Math.min(offsets / statesPerByte, bytesMax * stateFractionMax));
    const slotsMax = Math.floor((bytesMax - stateBytes) / slotBytes);
    const slotCount = Math.max(2, Math.min(Math.ceil(offsets / loadFactorMax) + 1, slotsMax));
    this.#slots = new Int32Array(slotCount * slotWords);
    this.#states = new Uint8Array(stateBytes);
    this.#slotsPerHash = slotCount / 2 ** 32;
    this.#sizeMax = Math.floor(slotCount * loadFactorMax);
    this.#from = from;
    this.#end = Math.min(to, from + offsetsMax);
  }

  /** The number of keys in the map. */
  get size(): number {
    return this.#size;
  }

  get sizeBytes(): number {
    return this.#slots.byteLength + this.#states.byteLength;
  }

  /** The end of the map's range. It moves back to the first record whose key does not fit. */
  get end(): Offset {
    return this.#end;
  }

  /** Adds records, which must come in log order. Returns false once a record has reached `end`. */
  add(keys: RecordKeys, range: RecordRange): boolean {
    const { hashes, offsetDeltas, kinds } = keys;
    const slots = this.#slots;
    this.prefetch(keys, range);
    for (let i = range.start; i < range.end; i++) {
      const offset = range.baseOffset + (offsetDeltas[i] as number);
      if (offset >= this.#end) return false;
      if (offset < this.#from || kinds[i] === recordKinds.keyless) continue;
      const at = i * hashWords;
      const slot = this.#slotOf(hashes, at);
      const previous = (slots[slot + offsetWord] as number) >>> 0;
      if (previous !== 0) this.#mark(previous - 1, states.superseded);
      else if (this.#size < this.#sizeMax) {
        this.#size += 1;
        for (let word = 0; word < offsetWord; word++) {
          slots[slot + word] = hashes[at + word] as number;
        }
      } else {
        this.#end = offset;
        return false;
      }
      const relative = offset - this.#from;
      slots[slot + offsetWord] = relative + 1;
      if (kinds[i] === recordKinds.value) this.#mark(relative, states.latestValue);
    }
    return true;
  }

  /**
   * Loads the records' slots into the processor's cache. No branch depends on these loads, so their
   * cache misses overlap. That makes `add` four times as fast.
   */
  prefetch({ hashes }: RecordKeys, { start, end }: RecordRange): void {
    let bits = 0;
    for (let i = start; i < end; i++) {
      bits |= this.#slots[this.#firstSlotOf(hashes, i * hashWords)] as number;
    }
    this.prefetchedBits = bits;
  }

  /** Returns the latest offset of the key of record `index`, or -1 if the key is not in the map. */
  latest({ hashes }: RecordKeys, index: number): Offset {
    const stored = this.#slots[this.#slotOf(hashes, index * hashWords) + offsetWord] as number;
    return stored === 0 ? -1 : this.#from + (stored >>> 0) - 1;
  }

  /**
   * Writes a 1 to `isKept` for each record of the batch that is the latest value of its key, and a
   * 0 for each that is superseded. Returns the number of latest values, or null if some record is
   * not known to be either, or if the batch has more offsets than `isKept` has elements.
   */
  selectLatestValues(header: BatchHeader, isKept: Uint8Array): number | null {
    const start = header.baseOffset - this.#from;
    const end = header.nextOffset - this.#from;
    if (start < 0 || end > this.#states.length * statesPerByte) return null;
    if (end - start > isKept.length) return null;
    let known = 0;
    let count = 0;
    for (let relative = start; relative < end; relative++) {
      const state = ((this.#states[relative >>> 2] as number) >> (2 * (relative & 3))) & 3;
      if (state === states.unknown) continue;
      const bit = state === states.latestValue ? 1 : 0;
      isKept[known++] = bit;
      count += bit;
    }
    return known === header.recordCount ? count : null;
  }

  /** A record's state only ever gains bits, so none need to be cleared. */
  #mark(relative: number, state: number): void {
    const at = relative >>> 2;
    if (at >= this.#states.length) return;
    this.#states[at] = (this.#states[at] as number) | (state << (2 * (relative & 3)));
  }

  #firstSlotOf(hashes: Int32Array, at: number): number {
    return ((((hashes[at + 3] as number) >>> 0) * this.#slotsPerHash) | 0) * slotWords;
  }

  /** Returns the slot of the hash at word `at`, or the free slot in which it would be stored. */
  #slotOf(hashes: Int32Array, at: number): number {
    const slots = this.#slots;
    const first = hashes[at];
    let slot = this.#firstSlotOf(hashes, at);
    while (slots[slot + offsetWord] !== 0) {
      const isMatch =
        slots[slot] === first &&
        slots[slot + 1] === hashes[at + 1] &&
        slots[slot + 2] === hashes[at + 2];
      if (isMatch) return slot;
      slot += slotWords;
      if (slot === slots.length) slot = 0;
    }
    return slot;
  }
}
