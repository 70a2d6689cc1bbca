import { expect, test } from "vitest";
import { bounded, quoted, quotedLengthMax } from "../src/index.ts";

test("short text is unchanged, and long text is truncated with an ellipsis", () => {
  expect(quoted("orders")).toBe('"orders"');
  expect(quoted("two\nlines")).toBe('"two\\nlines"');
  const whole = "x".repeat(quotedLengthMax);
  expect(bounded(whole)).toBe(whole);
  expect(bounded(`${whole}y`)).toBe(`${whole}...`);
});

test("truncation never leaves half of a surrogate pair", () => {
  const cut = `${"x".repeat(quotedLengthMax - 1)}\u{1f600}`;
  expect(bounded(cut).isWellFormed()).toBe(true);
  expect(quoted(cut).isWellFormed()).toBe(true);
});
