import { expect, test } from "vitest";
import { violationsOf } from "../src/exactly-once/verdict.ts";

function check(outputs: string, { committedOffset = 3, sent = 3 } = {}): string[] {
  const recordsOf = (values: string) =>
    values.split(" ").map((value, offset) => ({ value, offset }));
  return violationsOf({
    sent,
    inputs: [recordsOf("a b c")],
    outputs: [recordsOf(outputs)],
    committedOffsets: [committedOffset],
  });
}

test("an output that equals the fully committed input passes", () => {
  expect(check("a b c")).toEqual([]);
});

test.each([
  ["a duplicate", check("a b b c"), '"b" was processed twice'],
  ["a missing record", check("a b"), "the input at 2 has no output"],
  ["a wrong order", check("a c b"), "the output of 2 is in the place of that of 1"],
  [
    "unprocessed input",
    check("a b", { committedOffset: 2 }),
    "ends at 3, but is committed up to 2",
  ],
  ["lost input", check("a b c", { sent: 4 }), "4 inputs were sent, but 3 are stored"],
])("%s fails", (_, violations, text) => {
  expect(violations).toEqual([expect.stringContaining(text)]);
});
