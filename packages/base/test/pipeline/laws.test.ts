import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { type Outcome, CommandPipeline } from "../../src/pipeline/index.ts";
import { type Add, ledger, refused, ScriptedLog, settled } from "./ledger.ts";

type Event =
  | { readonly kind: "submit"; readonly command: Add }
  | { readonly kind: "commit"; readonly count: number }
  | { readonly kind: "refuse"; readonly kept: number }
  | { readonly kind: "tick" | "confirm" | "settle" };

const event: fc.Arbitrary<Event> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant("submit" as const),
      command: fc.record({
        amount: fc.integer({ min: -3, max: 4 }),
        pauses: fc.constantFrom(0, 0, 0, 1, 3),
      }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("commit" as const),
      count: fc.integer({ min: 1, max: 3 }),
    }),
  },
  fc.record({ kind: fc.constant("refuse" as const), kept: fc.integer({ min: 0, max: 2 }) }),
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constantFrom("tick", "tick", "confirm", "settle", "settle"),
    }),
  },
);

/**
 * Under any schedule, each change is replayed on the total that it was planned on (the ledger
 * asserts this), no reply reports a total that had not committed, and every command completes.
 */
test("every reply is consistent with the committed log", async () => {
  const property = fc.property(fc.array(event, { maxLength: 40, size: "max" }), async (events) => {
    const log = new ScriptedLog();
    const ticks: (() => void)[] = [];
    const pipeline = new CommandPipeline({
      core: ledger,
      log,
      limits: { entryBytesMax: 100, commandsInFlightMax: 10, bytesInFlightMax: 1_000 },
      timers: { soon: (callback) => void ticks.push(callback) },
    });
    const results: Promise<void>[] = [];
    const check = (result: Outcome<number>) => {
      expect(log.totals).toContain(result.outcome === "done" ? result.reply : 0);
    };
    const apply = async (next: Event): Promise<void> => {
      if (next.kind === "submit") results.push(pipeline.submit(next.command).then(check));
      else if (next.kind === "commit") log.commit(next.count);
      else if (next.kind === "tick") ticks.shift()?.();
      else if (next.kind === "confirm") log.confirmAll();
      else if (next.kind === "refuse") log.fail(refused("busy"), next.kept);
      else await settled();
    };
    for (const next of events) await apply(next);
    for (let isIdle = false; !isIdle;) {
      await settled();
      isIdle = ticks.length === 0 && log.waiting.length === 0;
      for (const kind of ["tick", "confirm"] as const) await apply({ kind });
      log.commit();
    }
    await Promise.all(results);
  });
  await fc.assert(property, { numRuns: 300 * inject("runsFactor") });
});
