import { afterAll, beforeAll, expect, test } from "vitest";
import { commandsOf, type Interceptor, startSide, type TestSide } from "./support.ts";

let source: TestSide;
let target: TestSide;

beforeAll(async () => {
  [source, target] = await Promise.all([startSide(), startSide()]);
});

afterAll(() => Promise.all([source, target].map((side) => side[Symbol.asyncDispose]())));

interface Described {
  readonly results: { readonly configs: { readonly name: string; value: string }[] }[];
}

/** Makes the source report these values for every topic. */
function reporting(values: Readonly<Record<string, string>>): Interceptor {
  return async (apiName, send) => {
    const response = await send();
    if (apiName !== "DescribeConfigs") return response;
    for (const { configs } of (response as Described).results) {
      for (const each of configs) each.value = values[each.name] ?? each.value;
    }
    return response;
  };
}

async function settingsOfCopy(name: string, keys: readonly string[]) {
  const [described] = await target.admin.describeConfigs([{ type: "topic", name }]);
  const entries = described?.entries.filter(({ key }) => keys.includes(key)) ?? [];
  return Object.fromEntries(entries.map(({ key, value }) => [key, value]));
}

test("Redpanda's values are translated, and a refused one is left out with a warning", async () => {
  const { start, isCopied } = commandsOf(source, target);
  await source.create("panda", ["a"]);
  const values = {
    "delete.retention.ms": "-1",
    "cleanup.policy": "none",
    "compression.type": "none",
    "min.cleanable.dirty.ratio": "-1",
    "max.message.bytes": "2000",
  };
  let changes = 0;
  const interceptTarget: Interceptor = (apiName, send) => {
    if (apiName === "IncrementalAlterConfigs") changes++;
    return send();
  };
  await using running = start("run panda", { intercept: reporting(values), interceptTarget });
  await running.prints("min.cleanable.dirty.ratio=-1");
  await isCopied("panda");
  expect(await settingsOfCopy("panda", Object.keys(values))).toEqual({
    "delete.retention.ms": `${100 * 365 * 86_400_000}`,
    "cleanup.policy": "",
    "compression.type": "producer",
    "min.cleanable.dirty.ratio": "0.5",
    "max.message.bytes": "2000",
  });

  // The refused value does not hold back a later change of another setting.
  values["max.message.bytes"] = "3000";
  await expect
    .poll(() => settingsOfCopy("panda", ["max.message.bytes"]), { timeout: 20_000 })
    .toEqual({ "max.message.bytes": "3000" });
  // The other change has reset the copied defaults. No poll has sent the refused value again.
  expect(changes).toBe(2);
});

test("a topic is not copied if its retention is refused", async () => {
  await source.create("odd", ["a"]);
  const intercept = reporting({ "retention.bytes": "lots" });
  const output = await commandsOf(source, target).mirror("run odd", 1, { intercept });
  expect(output).toContain("retention.bytes");
  expect(await target.admin.listTopics()).not.toContainEqual(
    expect.objectContaining({ name: "odd" }),
  );
});
