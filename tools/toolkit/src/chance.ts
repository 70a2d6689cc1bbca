import { assert, Prng, randomBelow, type Rng } from "@sordini/base";

/** Draws random values from a seed. The same seed always produces the same values. */
export class Chance {
  readonly rng: Rng;

  constructor(source: number | Rng) {
    this.rng = typeof source === "number" ? new Prng(source) : source;
  }

  /** Returns an integer from `min` to `max`, both inclusive. */
  between(min: number, max: number): number {
    return min + randomBelow(this.rng, max - min + 1);
  }

  /** Returns a number in [min, max), with a resolution of one millionth of the range. */
  within(min: number, max: number): number {
    return min + ((max - min) * randomBelow(this.rng, 1_000_000)) / 1_000_000;
  }

  /** Returns true with the given probability, from 0 to 1. */
  isHit(probability: number): boolean {
    return this.within(0, 1) < probability;
  }

  pick<T>(items: readonly T[]): T {
    assert(items.length > 0, "cannot pick from an empty list");
    return items[randomBelow(this.rng, items.length)] as T;
  }
}
