import { expect, test } from "vitest";
import { SerializationError } from "../src/index.ts";
import { checkJobId, workerSettings } from "../src/queue/settings.ts";
import { printedFailures } from "../src/run/failure-reports.ts";
import { runSettings } from "../src/run/settings.ts";

function print(err: unknown, timesMs = [0]): string[] {
  const lines: string[] = [];
  let nowMs = 0;
  const report = printedFailures({ monotonicMs: () => nowMs }, (line) => lines.push(line));
  for (nowMs of timesMs) {
    report({ group: "g", topic: "t", partition: 0, offset: 7, attempt: 1, isLast: false, err });
  }
  return lines;
}

test("a failure is printed with its cause and its line, and then once a minute", () => {
  const error = new TypeError("no total", { cause: new Error("no\nrow") });
  expect(print(error, [0, 1, 59_999, 60_000, 60_001])).toEqual([
    expect.stringMatching(/offset 7 of t-0.*TypeError: no total.*no row at .*reports.test.ts/),
    expect.stringContaining("4 failures so far"),
  ]);
});

test("a batch's failure blames none of its records", () => {
  const lines: string[] = [];
  const report = printedFailures({ monotonicMs: () => 0 }, (line) => lines.push(line));
  const batch = { topic: "t", partition: 0, offset: 0, lastOffset: 3 };
  report({ ...batch, group: "g", attempt: 1, isLast: true, err: new Error("invalid") });
  expect(lines).toEqual([expect.stringContaining("failed in offsets 0 to 3 of t-0")]);
});

test.each<() => unknown>([
  () => JSON.parse("secret"),
  () => JSON.parse("\n at secret:1\n"),
  () => BigInt("secret"),
  () => checkJobId("secret\ud800"),
  () => new SerializationError("got secret", { cause: new Error("secret") }),
  () => new Error("refused", { cause: "secret" }),
  () => ({ value: "secret" }),
])("no content is printed for %s", async (fail) => {
  const cause = await Promise.resolve()
    .then(fail)
    .catch((error: unknown) => error);
  const wrapped = new Error(`Failed: ${(cause as Error).message}`, { cause });
  expect([print(cause), print(wrapped)].join()).not.toContain("secret");
});

test("five attempts last over 20 s, even if jitter shortens every delay by a quarter", () => {
  for (const { backoffMsFirst, backoffMsMax } of [runSettings({}), workerSettings({})]) {
    const delays = [1, 2, 4, 8].map((factor) => Math.min(factor * backoffMsFirst, backoffMsMax));
    expect(0.75 * delays.reduce((sum, ms) => sum + ms)).toBeGreaterThan(20_000);
  }
});
