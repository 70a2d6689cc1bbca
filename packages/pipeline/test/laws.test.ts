import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import { type Answer, Pipeline } from "../src/index.ts";
import { type Add, ledger, refused, ScriptedLog, settled } from "./ledger.ts";

type Event =
  | { readonly kind: "submit"; readonly command: Add }
  | { readonly kind: "commit"; readonly count: number }
  | { readonly kind: "refuse"; readonly kept: number }
  | { readonly kind: "turn" | "confirm" | "settle" };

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
      kind: fc.constantFrom("turn", "turn", "confirm", "settle", "settle"),
    }),
  },
);

/**
 * Whatever commits when: each change is replayed upon the total for which it was decided (the
 * ledger asserts it), no reply tells a total that had not committed when it left, and everybody is
 * answered.
 */
test("every answer is true of the committed log", async () => {
  const property = fc.asyncProperty(
    fc.array(event, { maxLength: 40, size: "max" }),
    async (events) => {
      const log = new ScriptedLog();
      const turns: (() => void)[] = [];
      const pipeline = new Pipeline({
        core: ledger,
        log,
        limits: { entryBytesMax: 100, commandsInFlightMax: 10, bytesInFlightMax: 1_000 },
        timers: { soon: (callback) => void turns.push(callback) },
      });
      const answers: Promise<void>[] = [];
      const check = (answer: Answer<number>) => {
        expect(log.totals).toContain(answer.outcome === "done" ? answer.reply : 0);
      };
      const happen = async (next: Event): Promise<void> => {
        if (next.kind === "submit") answers.push(pipeline.submit(next.command).then(check));
        else if (next.kind === "commit") log.commit(next.count);
        else if (next.kind === "turn") turns.shift()?.();
        else if (next.kind === "confirm") log.answer();
        else if (next.kind === "refuse") log.fail(refused("busy"), next.kept);
        else await settled();
      };
      for (const next of events) await happen(next);
      for (let quiet = false; !quiet; ) {
        await settled();
        quiet = turns.length === 0 && log.waiting.length === 0;
        for (const kind of ["turn", "confirm"] as const) await happen({ kind });
        log.commit();
      }
      await Promise.all(answers);
    },
  );
  await fc.assert(property, { numRuns: 300 * inject("runsFactor") });
});
