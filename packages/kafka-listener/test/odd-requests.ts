import { crc32c, randomBelow, type Rng } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { type Api, zeroUuid } from "@sordini/wire";

// Generates requests that match their schemas but have values that no normal client sends: extreme,
// empty, as long as possible, or null. The fuzzer of `wire` corrupts frames, and few of those reach
// a handler; all of these do.

type Fields = Api["request"];
type Field = Fields[string];

/** Names and ids that exist in the cluster. */
export interface Known {
  readonly names: readonly string[];
  readonly ids: readonly string[];
}

const oddTexts = ["", "x".repeat(32_767), "€".repeat(10_922), "__proto__", "\0", "..", "1", "-1"];
const settingNames = ["retention.ms", "segment.ms", "delete.retention.ms", "cleanup.policy"];
const settingValues = ["0", "9223372036854775807", "compact"];
const usual = [0, 0, 0, 1, 1, -1, 2];
const extremes = {
  int8: [4, 127, -128],
  int16: [32_767, -32_768],
  int32: [2 ** 31 - 1, -(2 ** 31), -2],
  int64: [Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER, -2, -3],
} as const;

export class OddRequests {
  readonly #rng: Rng;
  readonly #known: Known;

  constructor(rng: Rng, known: Known) {
    this.#rng = rng;
    this.#known = known;
  }

  /** Generates a message. The encoder omits the fields that the version lacks. */
  of(fields: Fields, version: number): Record<string, unknown> {
    const entries = Object.entries(fields).map(([name, { type, options }]) => {
      const { nullable = Number.POSITIVE_INFINITY } = options;
      const isNull = (nullable === true || version >= nullable) && this.#oneIn(3);
      return [name, isNull ? null : this.#value(type, name, version)];
    });
    return Object.fromEntries(entries) as Record<string, unknown>;
  }

  #value(type: Field["type"], name: string, version: number): unknown {
    switch (type.kind) {
      case "bool":
        return this.#oneIn(2);
      case "float64":
        return this.#pick([0, -1, 1e9, Number.NaN, Number.POSITIVE_INFINITY]);
      case "uint16":
        return this.#pick([0, 65_535]);
      case "int8":
      case "int16":
      case "int32":
      case "int64": {
        const isWait = /wait|timeout/i.test(name); // The broker would really wait that long.
        return this.#pick(!isWait && this.#oneIn(5) ? extremes[type.kind] : usual);
      }
      case "uuid":
        return this.#pick([zeroUuid, "AAAAAAAAAAAAAAAAAAAAAQ", ...this.#known.ids]);
      case "string":
        return this.#text(name);
      case "bytes":
        return name === "records" ? this.#batch() : new Uint8Array(this.#pick([0, 1, 9]));
      case "array":
        return Array.from({ length: this.#pick([0, 1, 1, 2]) }, () =>
          this.#value(type.entry, name, version),
        );
      case "struct":
        return this.of(type.fields, version);
    }
  }

  #text(name: string): string {
    if (this.#oneIn(4)) return this.#pick(oddTexts);
    if (name === "value") return this.#pick(settingValues);
    return this.#pick(name === "name" && this.#oneIn(3) ? settingNames : this.#known.names);
  }

  #batch(): Uint8Array {
    const builder = new BatchBuilder({ bytesMax: 1_000 });
    const record = { key: this.#pick(["k", null]), value: this.#pick(["v", null]) };
    builder.append(record, this.#pick([...usual, ...extremes.int64]));
    return builder.build({ crc32c });
  }

  #oneIn(count: number): boolean {
    return randomBelow(this.#rng, count) === 0;
  }

  #pick<T>(values: readonly T[]): T {
    return values[randomBelow(this.#rng, values.length)] as T;
  }
}
