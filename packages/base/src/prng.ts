import { assert } from "./assert.ts";
import type { Rng } from "./ports.ts";
import type { Uuid } from "./types.ts";

/**
 * A seeded generator (sfc32 by Chris Doty-Humphrey) with 128 bits of state. It passes PractRand and
 * takes a few nanoseconds per word. A seed produces the same sequence on every machine.
 */
export class Prng implements Rng {
  #a: number;
  #b: number;
  #c: number;
  #counter: number;

  constructor(seed: number) {
    assert(Number.isSafeInteger(seed), `not a safe integer: ${seed}`);
    this.#a = seed | 0;
    this.#b = Math.trunc(seed / 0x1_0000_0000) | 0;
    this.#c = 0x5eed;
    this.#counter = 1;
    for (let i = 0; i < 12; i++) this.uint32();
  }

  uint32(): number {
    const result = (this.#a + this.#b + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + result) | 0;
    return result >>> 0;
  }
}

/** Returns a uniform integer in [0, bound) by rejection sampling, for 1 <= bound <= 2^32. */
export function randomBelow(rng: Rng, bound: number): number {
  assert(Number.isInteger(bound) && bound >= 1 && bound <= 0x1_0000_0000, `bad bound ${bound}`);
  const limit = 0x1_0000_0000 - (0x1_0000_0000 % bound);
  for (;;) {
    const word = rng.uint32();
    if (word < limit) return word % bound;
  }
}

/** Returns a shuffled copy (Fisher-Yates). */
export function shuffled<T>(rng: Rng, items: readonly T[]): T[] {
  const result = [...items];
  for (let i = result.length - 1; i > 0; i--) {
    const j = randomBelow(rng, i + 1);
    [result[i], result[j]] = [result[j] as T, result[i] as T];
  }
  return result;
}

const uuidAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/** Returns a random id in Kafka's format: 22 base64url characters that do not start with "-". */
export function randomUuid(rng: Rng): Uuid {
  let text = uuidAlphabet.charAt(randomBelow(rng, 62));
  for (let i = 1; i < 21; i++) text += uuidAlphabet.charAt(randomBelow(rng, 64));
  // The last character carries only two of the 128 bits.
  return text + uuidAlphabet.charAt(randomBelow(rng, 4) * 16);
}

/** Returns true if `text` is 22 base64url characters that encode exactly 16 bytes. */
export function isUuid(text: string): boolean {
  return /^[A-Za-z0-9_-]{21}[AQgw]$/.test(text);
}
