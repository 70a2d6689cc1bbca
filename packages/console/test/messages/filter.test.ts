import { expect, onTestFinished, test } from "vitest";
import { createMessagesWorker, Inspection } from "../../src/api/messages/inspection.ts";
import type { Conditions } from "../../src/api/messages/model.ts";
import { buildBatch, requestFor, rowsOf } from "./logs.ts";

const records = [
  { key: "a", value: '{"id":9007199254740993,"tags":["x"],"constructor":1}' },
  {
    key: "b",
    value: '{"id":9007199254740992,"price":1.5}',
    headers: [{ key: "Trace", value: "T1" }],
  },
  { key: "c", value: null },
  { key: null, value: Uint8Array.of(0xff, ...Buffer.from("inside")) },
];

async function offsetsOf(conditions: Conditions): Promise<number[]> {
  return (await rowsOf("preview", records, { conditions })).map(({ offset }) => offset);
}

test.each([
  ["value.id == 9007199254740993", [0]],
  ["value.price > 1 && key == 'b'", [1]],
  ["value == null", [2]],
  ["key == null", [3]],
  ["headers['Trace'] == 'T1'", [1]],
  ["value.tags.exists(tag, tag.matches('^x$'))", [0]],
  ["value.constructor == 1", [0]],
  ["partition == 0 && offset >= 2 && timestampMs == 0", [2, 3]],
])("the filter %s", async (filter, offsets) => {
  expect(await offsetsOf({ filter })).toEqual(offsets);
});

test.each([
  ["PRICE", [1]],
  ["trace", [1]],
  ["t1", [1]],
  ["inside", [3]],
])("the search for %s", async (search, offsets) => {
  expect(await offsetsOf({ search })).toEqual(offsets);
});

test.each([
  ["value.id ==", "Unexpected token"],
  ["vaule.id == 1", "Unknown variable: vaule"],
  ["offset + 1", "must be true or false"],
])("the filter %s is refused", async (filter, reason) => {
  await expect(offsetsOf({ filter })).rejects.toThrow(reason);
});

test("S26: a filter runs no code, and is stopped at its time limit", async () => {
  const worker = createMessagesWorker(1_000);
  onTestFinished(() => worker.close());
  const inspection = new Inspection(worker, { schemaRegistry: () => expect.unreachable() }, null);
  const value = JSON.stringify({ text: `${"a".repeat(100)}!`, list: Array<number>(1_000).fill(0) });
  const run = (filter: string) =>
    inspection.examine(
      requestFor("preview", buildBatch(0, [{ value }]), { conditions: { filter } }),
    );

  for (const code of [
    "process.exit(1) == 1",
    "eval('1') == 1",
    "value.constructor.constructor('1')() == 1",
  ]) {
    await expect(run(code)).rejects.toThrow("The filter is invalid");
  }
  await expect(run("offset === 1")).rejects.toThrow("Compare with == or !=");
  for (const escape of ["value.constructor", "value.__proto__", "value.list['constructor']"]) {
    expect((await run(`${escape} != null`)).filterError).toContain("No such key");
  }
  // A backtracking engine would need 2^100 steps, also where the call is inside a macro.
  const backtracking = "[1].all(x, value.text.matches('^(a+)+$'))";
  expect(await run(backtracking)).toMatchObject({
    partitions: [{ matches: [] }],
    filterError: null,
  });

  const endless =
    "value.list.all(a, value.list.all(b, value.list.all(c, value.list.all(d, true))))";
  await expect(run(endless)).rejects.toThrow("longer than 1000 ms and was stopped");
  expect((await run("size(value.list) == 1000")).partitions[0]?.matches).toHaveLength(1);
});
