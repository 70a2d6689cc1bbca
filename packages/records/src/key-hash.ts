import { wordAt } from "@sordini/base";

/** The key of the hash function: four random 32-bit words that make the hashes unpredictable. */
export type HashSecret = readonly [number, number, number, number];

/** The size of a hash in 32-bit words. With fewer, two keys of a large topic might collide. */
export const hashWords = 4;

/**
 * Hashes the bytes from `start` to `end`, and writes the hash to `into` at word `at`.
 *
 * The cleaner treats keys with equal hashes as one key, so a collision would lose a record. The
 * hash is therefore keyed, which prevents a client from crafting a collision. It consists of two
 * 64-bit HalfSipHash-1-3 values with different secrets.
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
 * Runs all rounds in one loop, so that the state stays in local variables, which is faster. The
 * loop consumes the key's full words, then a word with the length and the remaining bytes, and then
 * six zero words for finalization.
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
