// The schemas of option values. Each message completes the sentence "The option must be ...".

import { quoted } from "@sordini/base";
import * as v from "valibot";

export const string = v.string("a string");
export const boolean = v.boolean("true or false");
export const callback = v.function("a function");
export const number = v.number("a number");
export const stringOrCallback = v.union([string, callback], "a string or a function");

/** It does not use `instanceof`, because a test runner's sandbox can have its own AbortSignal. */
export const signal = v.custom(
  (value) => value === null || "aborted" in Object(value),
  "an AbortSignal, such as an AbortController's .signal",
);

export const int32 = v.message(
  v.pipe(
    v.number(),
    v.check((value) => value === (value | 0)),
  ),
  "a 32-bit integer",
);

/** Accepts any value, for an option that is validated where it is read. */
export const anything = v.unknown();

/** Accepts the safe integers from `min` upwards. */
export function atLeast(min: number): v.GenericSchema {
  return v.custom(
    (value) => Number.isSafeInteger(value) && (value as number) >= min,
    () => `an integer of at least ${min}`,
  );
}

/** Accepts the numbers from `min` to `max`. */
export function between(min: number, max: number): v.GenericSchema {
  return v.message(v.pipe(v.number(), v.minValue(min), v.maxValue(max)), `from ${min} to ${max}`);
}

/** Accepts exactly these strings. */
export function oneOf(choices: readonly string[]): v.GenericSchema {
  return v.picklist(choices, () => `one of ${choices.map((choice) => quoted(choice)).join(", ")}`);
}
