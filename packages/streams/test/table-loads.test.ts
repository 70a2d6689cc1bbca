// A table's load and a replay must end, with the right rows, whatever happens to their topics.

import { expect, test } from "vitest";
import type { Replay } from "../src/contracts/parts.ts";
import type { Subtopology } from "../src/contracts/plan.ts";
import type { Sources } from "../src/index.ts";
import { BoundedTask } from "../src/task/replay/bounded-task.ts";
import { buildPlan } from "../src/topology/build-plan.ts";
import { TaskHarness, text, valuesOf } from "./task/harness.ts";

function joinOf(repartition: boolean): Subtopology {
  const define = ({ stream, table }: Sources) =>
    stream(text("orders"))
      .join(table(text("rows"), { repartition }), (_order, row) => row)
      .to(text("out"));
  return buildPlan("a", define).subtopologies.find((each) => each.tableLoads) as Subtopology;
}

const truncated = {
  readEnds: async () => new Map([["rows", 5]]),
  rereadEnds: async () => new Map([["rows", 0]]),
};

test("a load ends if its table is truncated", async () => {
  const harness = new TaskHarness(joinOf(false), truncated);
  harness.append("rows", [["k", "Ada"]]);
  harness.append("orders", [["k", "order"]]);
  await harness.run();
  expect(valuesOf(await harness.commit())).toEqual(["Ada"]);
});

test("a load finds a row that compaction has moved beyond the load's end offset", async () => {
  // Offset 0 was the older version of the row at offset 1, which was written during the load.
  const ends = [1];
  const readEnds = async () => new Map([["rows", ends.pop() ?? 2]]);
  const harness = new TaskHarness(joinOf(false), { readEnds });
  harness.skip("rows");
  harness.task.setAtEnd("rows", false);
  harness.append("orders", [["k", "order"]]);
  await harness.run();
  harness.append("rows", [["k", "Ada"]]);
  await harness.run();
  expect(valuesOf(await harness.commit())).toEqual(["Ada"]);
});

async function replayRowsTo(to: { offset: number } | null) {
  const subtopology = joinOf(false);
  const from = { offset: 0 };
  const ranges = new Map(Object.entries({ orders: { from, to: from }, rows: { from, to } }));
  const { options } = new TaskHarness(subtopology, truncated);
  const task = new BoundedTask({ subtopology, ranges } as unknown as Replay, options, () => {});
  await new Promise(setImmediate);
  return task.run(Infinity);
}

test("a replay ends if the table that it loads is truncated", async () => {
  expect(await replayRowsTo(null)).toBe("idle");
});

test("a replay also loads the updates that were written during its table's load", async () => {
  const subtopology = joinOf(false);
  const from = { offset: 0 };
  const ranges = new Map(Object.entries({ orders: { from, to: from }, rows: { from, to: null } }));
  // The table grows by 10 offsets during the first load, and by 10 more during the second.
  const ends = [100, 110, 120, 130];
  const readEnds = async () => new Map([["rows", ends.shift() as number]]);
  const { options } = new TaskHarness(subtopology, { readEnds });
  const task = new BoundedTask({ subtopology, ranges } as unknown as Replay, options, () => {});
  for (const nextOffset of [100, 110, 120]) {
    await new Promise(setImmediate);
    expect(task.needs("rows")).toBe(true);
    task.append("rows", Object.assign([], { nextOffset, uncompressedBytes: 0 }));
  }
  expect(task.needs("rows")).toBe(false);
});

test("a replay fails if its source has lost records that the app has processed", async () => {
  await expect(replayRowsTo({ offset: 5 })).rejects.toThrow("rows-0 has lost records");
});

test("the newer update wins if it overtakes one from another partition in a load", async () => {
  const topic = "a-rows-keys-repartition";
  let end = 0;
  const harness = new TaskHarness(joinOf(true), {
    readEnds: async () => new Map([[topic, Math.min(++end, 2)]]),
  });
  harness.append(topic, [["k", "s 1 20 20 'rows'new"]]);
  await harness.run();
  harness.append(topic, [["k", "s 0 10 10 'rows'old"]]);
  harness.task.advise(topic, { endOffset: 2, isUpstreamIdle: true });
  harness.task.advise("orders", { endOffset: 1 });
  harness.append("orders", [["k", "order"]]);
  await harness.run();
  expect(valuesOf(await harness.commit())).toEqual(["new"]);
});
