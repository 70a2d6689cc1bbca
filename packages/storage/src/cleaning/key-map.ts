import { assert, type Offset } from "@sordini/base";
import { hashWords, type RecordKeys } from "@sordini/records";

/** A slot holds a hash and the relative offset plus one. An offset field of 0 marks a free slot. */
const slotWords = hashWords + 1;
const slotBytes = 4 * slotWords;
/** Above this load factor, linear probing visits too many slots. */
const loadFactorMax = 0.75;
const relativeOffsetMax = 0xffff_fffe;

/**
 * Maps key hashes to their latest offsets, in a flat array with 20 bytes per slot, like Kafka's
 * `OffsetMap`. Its size bounds the cleaner's memory. Keys that do not fit wait for the next pass.
 */
export class KeyMap {
  readonly #slots: Uint32Array;
  readonly #slotCount: number;
  readonly #base: Offset;
  readonly #sizeMax: number;
  #size = 0;

  constructor(options: {
    /** The lowest offset that will be stored. */
    readonly base: Offset;
    /** An upper bound on the number of keys, so that a small log gets a small map. */
    readonly keysMax: number;
    readonly bytesMax: number;
  }) {
    const wanted = Math.ceil(options.keysMax / loadFactorMax) + 1;
    this.#slotCount = Math.max(2, Math.min(wanted, Math.floor(options.bytesMax / slotBytes)));
    this.#slots = new Uint32Array(this.#slotCount * slotWords);
    this.#sizeMax = Math.max(1, Math.floor(this.#slotCount * loadFactorMax));
    this.#base = options.base;
  }

  /** The number of keys in the map. */
  get size(): number {
    return this.#size;
  }

  get sizeBytes(): number {
    return this.#slots.byteLength;
  }

  /**
   * Records `offset` as the latest offset of the key of record `index`. Offsets must increase from
   * call to call. Returns false if the map is full.
   */
  put(keys: Pick<RecordKeys, "hashes">, index: number, offset: Offset): boolean {
    const relative = offset - this.#base;
    assert(relative >= 0, `offset ${offset} in a map that begins at ${this.#base}`);
    if (relative > relativeOffsetMax) return false;
    const slot = this.#slotOf(keys.hashes, index);
    if (this.#slots[slot + hashWords] === 0) {
      if (this.#size === this.#sizeMax) return false;
      this.#size += 1;
      const hash = keys.hashes.subarray(index * hashWords, (index + 1) * hashWords);
      this.#slots.set(hash, slot);
    }
    this.#slots[slot + hashWords] = relative + 1;
    return true;
  }

  /** Returns the latest offset of the key of record `index`, or -1 if the key is not in the map. */
  latest(keys: Pick<RecordKeys, "hashes">, index: number): Offset {
    const relative = this.#slots[this.#slotOf(keys.hashes, index) + hashWords] as number;
    return relative === 0 ? -1 : this.#base + relative - 1;
  }

  /** Returns the key's slot, or the free slot in which it would be stored. */
  #slotOf(hashes: Uint32Array, index: number): number {
    const slots = this.#slots;
    const at = index * hashWords;
    let slot = ((hashes[at] as number) % this.#slotCount) * slotWords;
    while (slots[slot + hashWords] !== 0) {
      let word = 0;
      while (word < hashWords && slots[slot + word] === hashes[at + word]) word++;
      if (word === hashWords) return slot;
      slot += slotWords;
      if (slot === slots.length) slot = 0;
    }
    return slot;
  }
}
