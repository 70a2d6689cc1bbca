import { expect, test } from "vitest";
import { commandsOf, startSide } from "./support.ts";

async function ownSettingsOf({ admin }: Awaited<ReturnType<typeof startSide>>, name: string) {
  const [described] = await admin.describeConfigs([{ type: "topic", name }]);
  const own = described?.entries.filter(({ source }) => source === "topic") ?? [];
  return Object.fromEntries(own.map(({ key, value }) => [key, value]));
}

test("a topic and its group move in at the same offsets, and go back exactly once", async () => {
  await using source = await startSide();
  await using target = await startSide();
  const { mirror, copy, isCopied } = commandsOf(source, target);
  await source.create("orders", ["a"]);
  await source.transact("orders", ["aborted"], "abort");
  await source.transact("orders", ["b"], "commit");
  const deadline = "max.compaction.lag.ms";
  await source.set("orders", deadline, "9223372036854775807");
  await copy("orders");
  expect(await ownSettingsOf(target, "orders")).toEqual({ [deadline]: "9223372036854775807" });
  await source.send("orders", ["c"]);
  await source.commit("billing", "orders", 3);

  expect(await mirror("promote orders")).toMatch(/orders 6 for 7 d \(retention.ms\).*rereads/s);
  await isCopied("orders");
  expect(await target.committed("billing")).toBe(3);

  await target.transact("orders", ["aborted"], "abort");
  await target.transact("orders", ["d", "e"], "commit");
  await target.commit("billing", "orders", 9);
  const plan = await mirror("back orders", 1);
  expect(plan).toMatch(
    /orders 2 shifted.*billing ready This moves orders-0 from 3 to 7.*add --yes/s,
  );
  expect(await source.values("orders")).toEqual(["a", "b", "c"]);
  await Promise.all([mirror("back orders --yes"), mirror("back orders --yes")]);
  expect(await source.values("orders")).toEqual(["a", "b", "c", "d", "e"]);
  expect(await source.committed("billing")).toBe(7);
  await mirror("status orders");
  await mirror("verify orders");
});

test("a mirror sets what its source sets, and a default only if ours differs", async () => {
  await using source = await startSide({ settings: { "message.max.bytes": "2000000" } });
  await using target = await startSide();
  const { mirror, copy } = commandsOf(source, target);
  const differing = { "max.message.bytes": "2000000" };
  const week = { "retention.ms": "604800000" };
  const own = { ...week, "max.compaction.lag.ms": "3600000", "delete.retention.ms": "5" };
  await source.create("orders", ["a"]);
  await source.create("visits", ["a"], own);
  await copy("orders");
  await copy("visits");
  expect(await ownSettingsOf(target, "orders")).toEqual(differing);
  expect(await ownSettingsOf(target, "visits")).toEqual({ ...differing, ...own });

  // Naming the default value is a choice, and a reset withdraws one.
  await source.set("orders", "retention.ms", week["retention.ms"]);
  const resource = { type: "topic", name: "visits" } as const;
  await source.admin.alterConfigs(Object.keys(own).map((key) => ({ resource, key, value: null })));
  await source.set("visits", "min.compaction.lag.ms", "86400000");
  await mirror("promote orders|visits");
  expect(await ownSettingsOf(target, "orders")).toEqual({ ...differing, ...week });
  expect(await ownSettingsOf(target, "visits")).toEqual({
    ...differing,
    "min.compaction.lag.ms": "86400000",
  });
});

test("a retention of seven days in the source's files stays a choice", async () => {
  await using source = await startSide({ settings: { "log.retention.hours": "168" } });
  await using target = await startSide();
  await source.create("orders", ["a"]);
  await commandsOf(source, target).copy("orders");
  expect(await ownSettingsOf(target, "orders")).toEqual({ "retention.ms": "604800000" });
});
