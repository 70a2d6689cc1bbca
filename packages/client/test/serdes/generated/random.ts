// Seeded choices that no library upgrade can change, because digests depend on them.

/** A schema in some form, with a function that makes values for it. Some of those are invalid. */
export interface Generated<Schema> {
  readonly schema: Schema;
  readonly value: () => unknown;
}

export const strings = [
  ...["", "a", "A", "order-17", "1.50", "é", "zażółć", "日本語", "😀", "\ufffd", "\ufeffx", "\0"],
  ...['"', "\\", '\\"', "9007199254740993", "{[,", "x".repeat(24), "x".repeat(25)],
  ...["x".repeat(64), "é".repeat(24), "é".repeat(64), "日本".repeat(300)],
];
export const names = ["a", "b", "c", "userId", "constructor", "toString", "__proto__"];
export const keys = [...names, "", "0", "7", "é", "length"];
export const doubles = [0, -0, 1, -1.5, 0.1, 1e21, 2 ** 53, 1e-7, 3.5e38];

const oddValues = [
  ...[undefined, null, true, Number.NaN, Infinity, -0, 0.5, 2 ** 31, 2 ** 53, 1n, 2n ** 63n],
  ...[-(2n ** 63n) - 1n, 10n ** 400n, "\ud800", "x", "12", new Date(0), new Date(Number.NaN)],
  ...[[], {}, new Map(), Uint8Array.of(1), { "\udc00": 1 }, { toJSON: () => 2n ** 60n }],
];

export class Random {
  #state: number;
  #names = 0;

  constructor(seed: number) {
    this.#state = Math.imul(seed + 1, 0x9e3779b1) | 1;
  }

  below(limit: number): number {
    this.#state ^= this.#state << 13;
    this.#state ^= this.#state >>> 17;
    this.#state ^= this.#state << 5;
    return Math.floor(((this.#state >>> 0) / 2 ** 32) * limit);
  }

  pick<T>(options: readonly T[]): T {
    return options[this.below(options.length)] as T;
  }

  list<T>(lengthMax: number, make: (index: number) => T): T[] {
    return Array.from({ length: this.below(lengthMax + 1) }, (_, index) => make(index));
  }

  typeName(): string {
    return `T${this.#names++}`;
  }

  /** Returns a signed integer next to a power of two, where encodings change their length. */
  integer(bits: number): bigint {
    const power = 2n ** BigInt(this.below(bits));
    const noise = BigInt(this.pick([-1, 0, 1, this.below(2 ** 30)]));
    return BigInt.asIntN(bits, this.pick([power, -power]) + noise);
  }

  /** Returns a value of the schema, or now and then one that it probably refuses. */
  valueOf({ value }: Generated<unknown>): unknown {
    return this.below(25) === 0 ? this.pick(oddValues) : value();
  }

  map(item: Generated<unknown>): object {
    return Object.fromEntries(this.list(3, () => [this.pick(keys), this.valueOf(item)]));
  }

  /** Some objects have another order, missing or undeclared fields, or getters. */
  object(fields: ReadonlyMap<string, Generated<unknown>>): object {
    const entries = [...fields]
      .filter(() => this.below(8) > 0)
      .map(([name, field]): [string, unknown] => [name, this.valueOf(field)]);
    if (this.below(3) === 0) entries.reverse();
    if (this.below(8) === 0) entries.push([this.pick(["user_id", "other", "1"]), 1]);
    if (this.below(10) > 0) return Object.fromEntries(entries);
    const getters = entries.map(([name, part]) => [name, { get: () => part, enumerable: true }]);
    const object = Object.defineProperties({}, Object.fromEntries(getters));
    return this.pick([object, Object.create(object)]);
  }
}
