import * as fc from "fast-check";

// Generators of values that are often invalid.

export const int32 = fc.oneof(
  fc.integer({ min: -2, max: 6 }),
  fc.constantFrom(101, 102, 103, 2 ** 31 - 1, -(2 ** 31)),
);
export const int64 = fc.oneof(
  fc.integer({ min: -4, max: 6 }),
  fc.constantFrom(2 ** 31, 2 ** 48, Number.MAX_SAFE_INTEGER, 2 ** 53, -(2 ** 62), -(2 ** 63)),
);
const oddWords = ["", ".", "..", "__proto__", "constructor", "1", "-1", "1e3", "a b", "a.b", "a_b"];
export const text = fc.oneof(
  fc.constantFrom(...oddWords, "\ud800", "a\udfff", "\0", "x".repeat(300), "é".repeat(99_999)),
  fc.string({ unit: "binary", maxLength: 9 }),
);
