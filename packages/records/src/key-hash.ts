import { wordAt } from "@sordini/base";

/** The key of the hash function: four random 32-bit words that make the hashes unpredictable. */
export type HashSecret = readonly [number, number, number, number];

/** The size of a hash in 32-bit words. With fewer, two keys of a large topic might collide. */
export const hashWords = 4;

const finalRounds = 3;

/**
 * Hashes keys into consecutive words of an array, and allocates nothing for a key.
 *
 * The cleaner treats keys with equal hashes as one key, so a collision would lose a record. The
 * hash is therefore keyed, which prevents a client from crafting a collision. It consists of two
 * 64-bit HalfSipHash-1-3 values with different secrets.
 */
export class KeyHasher {
  readonly #secret: Int32Array;
  /** Holds `hashWords` words per key. */
  readonly hashes: Int32Array;
  /** The index of the key whose hash the next call writes. */
  index = 0;

  constructor(secret: HashSecret, keysMax: number) {
    this.#secret = new Int32Array(secret);
    this.hashes = new Int32Array(keysMax * hashWords);
  }

  /**
   * Hashes the bytes from `start` to `end`. All rounds of a half run in one loop, so that the state
   * stays in registers. The loop consumes the key's full words, then a word with the length and the
   * remaining bytes, and then six zero words for finalization.
   */
  hash(bytes: Uint8Array, start: number, end: number): void {
    const { hashes } = this;
    const wordCount = (end - start) >> 2;
    let lastWord = (end - start) << 24;
    for (let at = start + 4 * wordCount, shift = 0; at < end; at++, shift += 8) {
      lastWord |= (bytes[at] as number) << shift;
    }
    for (let half = 0; half < hashWords; half += 2) {
      const at = this.index * hashWords + half;
      const low = this.#secret[half] as number;
      const high = this.#secret[half + 1] as number;
      let v0 = low;
      let v1 = high ^ 0xee;
      let v2 = 0x6c796765 ^ low;
      let v3 = 0x74656462 ^ high;
      for (let round = -wordCount | 0, position = start; round <= 2 * finalRounds; round++) {
        let word = 0;
        if (round < 0) {
          word = wordAt(bytes, position);
          position += 4;
        } else if (round === 0) word = lastWord;
        else if (round === 1) v2 ^= 0xee;
        else if (round === finalRounds + 1) {
          hashes[at] = v1 ^ v3;
          v1 ^= 0xdd;
        }
        v3 ^= word;
        v0 = (v0 + v1) | 0;
        v1 = ((v1 << 5) | (v1 >>> 27)) ^ v0;
        v0 = (v0 << 16) | (v0 >>> 16);
        v2 = (v2 + v3) | 0;
        v3 = ((v3 << 8) | (v3 >>> 24)) ^ v2;
        v0 = (v0 + v3) | 0;
        v3 = ((v3 << 7) | (v3 >>> 25)) ^ v0;
        v2 = (v2 + v1) | 0;
        v1 = ((v1 << 13) | (v1 >>> 19)) ^ v2;
        v2 = (v2 << 16) | (v2 >>> 16);
        v0 ^= word;
      }
      hashes[at + 1] = v1 ^ v3;
    }
  }
}
