// I133: a deployment neither repeats nor omits a final result, or it is refused.

import { expect, test } from "vitest";
import { hopping, testDriver, topology } from "../../src/index.ts";
import { text } from "../task/harness.ts";

const input = text("in");
const at = (timestampMs: number) => ({ key: "k", value: "v", timestampMs });
const defaults = { name: "old", sizeMs: 10, advanceMs: 10, graceMs: 0, keyBy: "", isFinal: true };

function version(options: Partial<typeof defaults>, sink = "out") {
  const { name, keyBy, isFinal, ...windows } = { ...defaults, ...options };
  return topology("app", ({ stream }) => {
    const events = keyBy === "" ? stream(input) : stream(input).keyBy(keyBy, () => "k");
    const counts = events.window(hopping(windows)).count(name);
    (isFinal ? counts.closed() : counts.changes()).map(String).to(text(sink));
  });
}

test.for([{ sizeMs: 20 }, { advanceMs: 5 }, { graceMs: 100 }, { keyBy: "k" }, { isFinal: false }])(
  "windows with %j need a new sink, even if they start empty",
  async (change) => {
    const driver = testDriver(version({}));
    await driver.sendMany(input, [at(1), at(50)]);
    const next = { ...change, name: "new" };
    for (const from of ["earliest", "latest"] as const) {
      await expect(driver.deploy(version(next), { from })).rejects.toThrow("new sink topic");
    }
    await driver.deploy(version(next, "other"));
    expect(driver.read(text("out"))).toHaveLength(1);
  },
);

test("equal windows that start empty reopen nothing", async () => {
  const driver = testDriver(version({}));
  await driver.sendMany(input, [at(1), at(50)]);
  await driver.deploy(version({ graceMs: 100 }));
  const replace = () => driver.deploy(version({ name: "new", graceMs: 100 }), { from: "latest" });
  await expect(replace()).rejects.toThrow("repeated or missing");
  await driver.send(input, at(200));
  await replace();
  await driver.sendMany(input, [at(2), at(400)]);
  expect(driver.read(text("out")).map(({ timestampMs }) => timestampMs)).toEqual([1, 50]);
});
