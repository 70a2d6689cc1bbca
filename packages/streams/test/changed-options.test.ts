// An option that changes between deployments gives right results, or is refused.

import { describe, expect, test } from "vitest";
import { type Sources, type Stream, session, tumbling } from "../src/index.ts";
import { type Row, TaskHarness, text, valuesOf } from "./task/harness.ts";

const input = text("in");
const rowsAt = (...times: number[]) => times.map((timeMs): Row => ["k", "v", timeMs]);

type Finals = (sources: Sources, graceMs: number) => Stream<string | null, unknown>;

const finals: Record<string, Finals> = {
  window: ({ stream }, graceMs) =>
    stream(input)
      .window(tumbling({ sizeMs: 10, graceMs }))
      .count("s")
      .closed(),
  session: ({ stream }, graceMs) =>
    stream(input)
      .window(session({ gapMs: 5, graceMs }))
      .count("s")
      .closed(),
  "left join": ({ stream }, graceMs) =>
    stream(input)
      .filter((value) => value !== "right")
      .leftJoin(
        stream(input).filter((value) => value === "right"),
        () => 1,
        { name: "s", withinMs: 5, graceMs },
      ),
};

describe.each(Object.entries(finals))("I136: the grace period of a %s", (_, finalsOf) => {
  /** Processes the times 1 and 50, and returns a task that continues with another grace period. */
  async function change({ fromMs, toMs }: { fromMs: number; toMs: number }) {
    const version = (graceMs: number) => (sources: Sources) => {
      finalsOf(sources, graceMs)
        .keyBy("again", () => "k")
        .window(tumbling({ sizeMs: 10, graceMs: 0 }))
        .count("next");
    };
    const old = new TaskHarness(version(fromMs));
    old.append("in", rowsAt(1, 50));
    await old.run();
    const { times } = await old.commit();
    const next = new TaskHarness(version(toMs), { stores: old.stores, times });
    return Object.assign(next, { stores: old.stores });
  }

  test("reopens nothing if it grows, and applies to what is open", async () => {
    const harness = await change({ fromMs: 0, toMs: 100 });
    harness.append("in", [["k", "right", 2], ...rowsAt(140)]);
    await harness.run();
    expect(await harness.commit()).toMatchObject({ outputs: [], counts: { late: 1 } });
    harness.append("in", rowsAt(170));
    await harness.run();
    expect(valuesOf(await harness.commit())).toEqual(["50 1"]);
  });

  test("emits what is due before any watermark if it shrinks", async () => {
    const harness = await change({ fromMs: 100, toMs: 0 });
    harness.task.run(1);
    expect(await harness.commit()).toMatchObject({ outputs: [], watermarks: [] });
    await harness.run();
    const checkpoint = await harness.commit();
    expect(valuesOf(checkpoint)).toEqual(["1 1"]);
    expect(checkpoint.watermarks).toHaveLength(1);
  });
});
