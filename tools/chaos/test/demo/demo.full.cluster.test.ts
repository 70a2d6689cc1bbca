import { expect, test } from "vitest";
import { LiveView, runDemo } from "../../src/index.ts";

const silent = new LiveView({ write: () => undefined });

test("the demo stores every flight unchanged, and processes them all", async () => {
  const report = await runDemo(silent);
  expect(report.transactions.aborted, "the kill must interrupt a transaction").toBeGreaterThan(0);
  expect(report).toMatchObject({
    flights: 20_000,
    acknowledged: 20_000,
    read: 20_000,
    kills: 2,
    lost: 0,
    reordered: 0,
    duplicated: 0,
    different: 0,
    violations: [],
    failovers: [{ client: "the Sordini SDK" }, { client: "kafkajs" }],
    transactions: { flights: 20_000, miles: 14_476_934, airports: 220, violations: [] },
    group: { processed: 20_000, skipped: 0, regressions: 0, violations: [] },
    startMs: expect.any(Number),
    failoverP50Ms: expect.any(Number),
    failoverP99Ms: expect.any(Number),
  });
});
