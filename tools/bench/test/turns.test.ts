import { describe, expect, test, vi } from "vitest";
import type { Row, Samples } from "../src/measuring/row.ts";
import { takeTurns } from "../src/measuring/turns.ts";
import { fullSettings } from "../src/options.ts";
import { type Ledger, measureRounds } from "../src/rounds.ts";
import type { Version } from "../src/systems/versions.ts";

test("sides alternate, the lead-in is not counted, and a sample joins several turns", async () => {
  const order: string[] = [];
  const contenders = ["a", "b"].map((side) => ({
    side,
    turn: async (seconds: number) => order.push(`${side} ${seconds}`),
  }));
  const samples = await takeTurns(contenders, {
    seconds: 1.6,
    samples: 2,
    leadInSeconds: 0.4,
    figuresOf: ([first, second]) => ({ first: first!, second: second! }),
  });
  expect(order).toEqual(Array.from({ length: 5 }, () => ["a 0.4", "b 0.4"]).flat());
  expect(samples["b"]).toEqual([
    { first: 4, second: 6 },
    { first: 8, second: 10 },
  ]);
});

describe("rounds", () => {
  const versionOf = (side: string): Version => ({ side, version: side, programs: vi.fn() });

  /** Runs one row, whose own rate in each call is given. NaN makes that call fail. */
  async function roundsWith(ownRates: number[], { saved = [] as Samples[], isAlone = false } = {}) {
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    const firsts: string[] = [];
    const row: Row = {
      name: "row",
      title: "",
      groups: [],
      metrics: { rate: { unit: "", better: "higher" } },
      seconds: () => 1,
      async measure({ systems }) {
        firsts.push(systems[0]!.side);
        const rate = ownRates.shift()!;
        if (Number.isNaN(rate)) throw new Error("The load has failed");
        return { Sordini: [{ rate }], ...(!isAlone && { old: [{ rate: 100 }] }) };
      },
    };
    const ledger: Ledger = { roundsOf: () => saved, add: (_, round) => saved.push(round) };
    const systems = ["Sordini", "old"].map(versionOf);
    const plan = { rows: [row], systems, settings: fullSettings, roundsMax: 8 };
    const failed = await measureRounds(plan, ledger);
    return { firsts, count: saved.length, hasFailed: failed.length > 0 };
  }

  test("swap the order, and end after four if the ratio is certain", async () => {
    const { firsts } = await roundsWith([130, 131, 129, 130]);
    expect(firsts).toEqual(["Sordini", "old", "Sordini", "old"]);
  });

  test("continue in pairs while it is uncertain, up to the maximum", async () => {
    expect((await roundsWith([103, 97, 103, 97, 100, 100])).count).toBe(6);
    expect((await roundsWith([150, 70, 150, 70, 150, 70, 150, 70, 100])).count).toBe(8);
  });

  test("continue after those of an interrupted run, in the right order", async () => {
    const saved = [100, 100, 100].map((rate) => ({ Sordini: [{ rate }], old: [{ rate }] }));
    expect(await roundsWith([100], { saved })).toMatchObject({ firsts: ["old"], count: 4 });
  });

  test("are not repeated for a row that does not measure the other version", async () => {
    expect((await roundsWith([1, 2], { isAlone: true })).count).toBe(1);
  });

  test("repeat a failed row once, and then give it up", async () => {
    expect(await roundsWith([NaN, 1, 1, 1, 1])).toMatchObject({ count: 4, hasFailed: false });
    expect(await roundsWith([1, NaN, NaN, 1])).toMatchObject({ count: 1, hasFailed: true });
  });
});
