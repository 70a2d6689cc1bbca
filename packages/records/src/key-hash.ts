import { wordAt } from "@sordini/base";

/** Makes hashes that nobody can foresee who does not know it: four random 32-bit words. */
export type HashSecret = readonly [number, number, number, number];

/** 32-bit words of one hash: with fewer, two keys of a large topic might share one some day. */
export const hashWords = 4;

/**
 * Writes the hash of the bytes from `start` to `end` to `into`, from word `at` on. Two keys of one
 * hash are one key to a cleaner, which would drop the record of the other. So it is a keyed one:
 * HalfSipHash with one round a word and three at the end, of 64 bits, with two secrets. Whoever
 * names a key cannot choose it to meet that of somebody else.
 */
export function hashKey(
  bytes: Uint8Array,
  { start, end }: { readonly start: number; readonly end: number },
  { secret, into, at }: { secret: HashSecret; into: Uint32Array; at: number },
): void {
  halfSipHash(bytes, { start, end }, { low: secret[0], high: secret[1], into, at });
  halfSipHash(bytes, { start, end }, { low: secret[2], high: secret[3], into, at: at + 2 });
}

/**
 * All rounds are one loop, over the words of the key, one with its length and its last bytes, and
 * six zeros: that keeps the state in local variables, which makes it fast.
 */
function halfSipHash(
  bytes: Uint8Array,
  { start, end }: { readonly start: number; readonly end: number },
  { low, high, into, at }: { low: number; high: number; into: Uint32Array; at: number },
): void {
  const length = end - start;
  const wordEnd = start + (length & ~3);
  let v0 = low | 0;
  let v1 = (high ^ 0xee) | 0;
  let v2 = (0x6c796765 ^ low) | 0;
  let v3 = (0x74656462 ^ high) | 0;
  let position = start;
  for (let left = (length >> 2) + 1 + 2 * finalRounds; left > 0; left--) {
    let word = 0;
    if (position < wordEnd) word = wordAt(bytes, position);
    else if (position === wordEnd) word = lastWord(bytes, { wordEnd, end, length });
    position += 4;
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
    if (left === 2 * finalRounds + 1) v2 ^= 0xee;
    else if (left === finalRounds + 1) {
      into[at] = v1 ^ v3;
      v1 ^= 0xdd;
    }
  }
  into[at + 1] = v1 ^ v3;
}

const finalRounds = 3;

function lastWord(
  bytes: Uint8Array,
  { wordEnd, end, length }: { wordEnd: number; end: number; length: number },
): number {
  let word = length << 24;
  for (let at = wordEnd; at < end; at++) word |= (bytes[at] as number) << (8 * (at - wordEnd));
  return word;
}
