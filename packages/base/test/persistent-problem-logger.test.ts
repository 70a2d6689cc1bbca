import { expect, test } from "vitest";
import { PersistentProblemLogger } from "../src/index.ts";

/** Updates a logger once per second, and returns the lines that it logged. */
function linesOf(seconds: number, hasProblem: (second: number) => boolean): string[] {
  let now = 0;
  const lines: string[] = [];
  const keep = (message: string) => void lines.push(`${now / 1_000} ${message}`);
  const logger = new PersistentProblemLogger({
    log: { debug: keep, info: keep, warn: keep, error: keep },
    clock: { monotonicMs: () => now, wallMs: () => now },
    resolvedMessage: "over",
  });
  for (let second = 0; second <= seconds; second++) {
    now = second * 1_000;
    logger.update(hasProblem(second) ? { logMessage: "waits", fields: {} } : null);
  }
  return lines;
}

test("a problem is logged after a delay, then with backoff, and once when it is resolved", () => {
  expect(linesOf(200, (second) => second >= 10 && second < 190)).toEqual([
    "12 waits",
    "16 waits",
    "24 waits",
    "40 waits",
    "72 waits",
    "132 waits",
    "190 over",
  ]);
});

test("a brief problem is not logged", () => {
  expect(linesOf(60, (second) => second % 3 === 1)).toEqual([]);
});

test("a flapping problem is logged no more often than a steady one", () => {
  const lines = linesOf(600, (second) => second % 10 < 5);
  expect(lines.filter((line) => line.endsWith("waits")).length).toBeLessThan(14);
});

test("a much later problem restarts the backoff", () => {
  const lines = linesOf(700, (second) => second < 100 || second > 500);
  expect(lines.filter((line) => /^50\d /.test(line))).toEqual(["503 waits", "507 waits"]);
});
