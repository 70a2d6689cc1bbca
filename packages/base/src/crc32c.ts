import type { Crc32c } from "./ports.ts";

// CRC-32C uses the reflected polynomial 0x1EDC6F41. This implementation is "slicing-by-8": each
// step processes eight bytes with eight independent table lookups. Servers use a native CRC for
// batches (docs/adr/0004), but below about 200 bytes this one is faster than the native call.
const polynomial = 0x82f63b78 | 0;
const tables = buildTables();
/** Entry i is the factor by which appending 2^i zero bytes multiplies a CRC. */
const zeroBytes = buildZeroBytes();

/** The portable CRC-32C. `crc32c(b, crc32c(a))` equals the CRC of a followed by b. */
export const crc32c: Crc32c = (bytes, seed = 0) => {
  const [t0, t1, t2, t3, t4, t5, t6, t7] = tables;
  let crc = ~seed;
  let i = 0;
  for (const wholeEnd = bytes.length - 7; i < wholeEnd; i += 8) {
    const low =
      crc ^
      (at(bytes, i) |
        (at(bytes, i + 1) << 8) |
        (at(bytes, i + 2) << 16) |
        (at(bytes, i + 3) << 24));
    crc =
      at(t7, low & 0xff) ^
      at(t6, (low >>> 8) & 0xff) ^
      at(t5, (low >>> 16) & 0xff) ^
      at(t4, low >>> 24) ^
      at(t3, at(bytes, i + 4)) ^
      at(t2, at(bytes, i + 5)) ^
      at(t1, at(bytes, i + 6)) ^
      at(t0, at(bytes, i + 7));
  }
  for (; i < bytes.length; i++) crc = at(t0, (crc ^ at(bytes, i)) & 0xff) ^ (crc >>> 8);
  return ~crc >>> 0;
};

/**
 * Returns the CRC of a suffix, given the CRC of the whole, the CRC of the prefix and the suffix's
 * length. Because a CRC is linear, this takes a few hundred steps and reads no data.
 */
export function crc32cOfSuffix(
  whole: number,
  prefix: { readonly crc: number; readonly followedByBytes: number },
): number {
  let shifted = prefix.crc;
  for (let i = 0, left = prefix.followedByBytes; left > 0; i++, left = Math.floor(left / 2)) {
    if (left % 2 === 1) shifted = product(shifted, at(zeroBytes, i));
  }
  return (whole ^ shifted) >>> 0;
}

/**
 * Multiplies two polynomials modulo the CRC polynomial. The highest bit represents x^0. The loop
 * uses masks instead of branches, because the CPU cannot predict a branch on random bits.
 */
function product(a: number, b: number): number {
  let sum = 0;
  for (let bits = a | 0, shifted = b; bits !== 0; bits <<= 1) {
    sum ^= shifted & (bits >> 31);
    shifted = (shifted >>> 1) ^ (polynomial & ((shifted << 31) >> 31));
  }
  return sum;
}

function at(array: Uint8Array | Int32Array, index: number): number {
  return array[index] as number;
}

type Tables = readonly [
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
  Int32Array,
];

function buildTables(): Tables {
  const built = Array.from({ length: 8 }, () => new Int32Array(256));
  const first = built[0] as Int32Array;
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1;
    first[byte] = crc;
  }
  for (let slice = 1; slice < 8; slice++) {
    const before = built[slice - 1] as Int32Array;
    const table = built[slice] as Int32Array;
    for (let byte = 0; byte < 256; byte++) {
      const crc = at(before, byte);
      table[byte] = at(first, crc & 0xff) ^ (crc >>> 8);
    }
  }
  return built as unknown as Tables;
}

function buildZeroBytes(): Int32Array {
  const factors = new Int32Array(32);
  let factor = 1 << 23; // x^8: one byte
  for (let i = 0; i < factors.length; i++) {
    factors[i] = factor;
    factor = product(factor, factor);
  }
  return factors;
}
