// I133: a deployment neither repeats nor omits a final result, or it is refused.

import { expect, test } from "vitest";
import { hopping, session, testDriver, topology } from "../../src/index.ts";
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

test.for(["", "k"])("a new window size leaves no period out (keyBy: %j)", async (keyBy) => {
  const [long, short] = [version({ keyBy, sizeMs: 100, advanceMs: 100 }), { keyBy, name: "new" }];
  for (const seed of [1, 2]) {
    const driver = testDriver(long, { seed, partitions: 2 });
    const read = () => driver.read(text("out")).map((each) => `${each.timestampMs}: ${each.value}`);
    await driver.sendMany(input, [at(1), at(15), at(101), at(150)]);
    expect(read()).toEqual(["15: 2"]);
    await driver.deploy(version(short));
    expect(read()).toEqual(["1: 1", "15: 1", "101: 1"]);
    await driver.deploy(version({ ...short, name: "renamed" }));
    await driver.send(input, at(250));
    expect(read()).toEqual(["150: 1"]);
    await driver.deploy(long);
    expect(read()).toEqual(["150: 2"]);
    await driver.deploy(version({ ...short, name: "empty" }), { from: "latest" });
    await driver.sendMany(input, [at(265), at(290)]);
    expect(read()).toEqual(["265: 1"]);
  }
});

test.for([{ graceMs: 100 }, { keyBy: "k" }, { isFinal: false }])(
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

test("a new window size does not repeat the other results in its sink", async () => {
  const merged = (sizeMs: number) =>
    topology("app", ({ stream }) => {
      const windows = hopping({ sizeMs, advanceMs: sizeMs, graceMs: 0 });
      const counts = stream(input).window(windows).count(`per-${sizeMs}`).closed().map(String);
      counts.merge(stream(input)).to(text("out"));
    });
  const driver = testDriver(merged(10));
  await driver.sendMany(input, [at(1), at(50)]);
  await expect(driver.deploy(merged(20))).rejects.toThrow("a new sink topic");
});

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

test("a session that closed while idle is not emitted again within a longer one", async () => {
  const sessions = (name: string) =>
    topology("app", ({ stream }) => {
      const counts = stream(input)
        .window(session({ gapMs: 5, graceMs: 0 }))
        .count(name);
      counts.closed().map(String).to(text("out"));
    });
  const driver = testDriver(sessions("old"));
  await driver.send(input, at(1));
  await driver.advanceTime(7);
  for (const timeMs of [5, 9, 13]) {
    await driver.send(input, at(timeMs));
    await driver.crash();
    await expect(driver.deploy(sessions("new"))).rejects.toThrow("repeated or missing");
  }
  await driver.sendMany(input, [at(50), at(48)]);
  await driver.deploy(sessions("new"));
  await driver.advanceTime(100);
  expect(driver.read(text("out")).map(({ value }) => value)).toEqual(["1", "3", "2"]);
});

test.for(["keyBy", "source"])(
  "the history of a new %s needs a rebuilt as-of table",
  async (kind) => {
    const joined = (name: string, isNew: boolean) =>
      topology("app", ({ stream, table }) => {
        const source = stream(isNew && kind === "source" ? text("other") : input);
        const events = isNew && kind === "keyBy" ? source.keyBy("keys", () => "k") : source;
        events
          .join(table(text("rows"), { name }), (_, row) => row, { version: "as-of" })
          .to(text(isNew ? "out" : "other"));
      });
    const driver = testDriver(joined("rows", false));
    await driver.sendMany(
      text("rows"),
      [1, 3].map((timeMs) => ({ ...at(timeMs), value: `${timeMs}` })),
    );
    await driver.sendMany(input, [at(2), at(4)]);
    await expect(driver.deploy(joined("rows", true))).rejects.toThrow("no longer has the old rows");
    await driver.deploy(joined("rebuilt", true));
    expect(driver.read(text("out")).map(({ value }) => value)).toEqual(["1", "3"]);
  },
);
