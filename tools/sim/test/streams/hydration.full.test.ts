import { topicByName } from "@sordini/metadata";
import type { HydrationProgress } from "@sordini/streams";
import { MemoryStoreProvider } from "@sordini/streams/internal";
import { describe, expect, test } from "vitest";
import { changelog, entriesOf, hourMs, never, target, withChangelog } from "./hydration-fixture.ts";

const first = { topic: changelog.name, partition: 0 };

describe("a hydration", () => {
  test(
    "skips markers and aborted records, waits for an open transaction, and later reads the tail",
    withChangelog(async (f) => {
      await f.commit({ a: "1", b: "2" });
      await (await f.begin({ a: "aborted" })).transaction.abort();
      const { transaction } = await f.begin({ b: null, c: "3", d: "é" });
      const reports: HydrationProgress[] = [];
      const onHydration = (progress: HydrationProgress) => void reports.push(progress);
      const hydrating = f.hydrate({ onHydration });
      await f.cluster.until(() => reports.length === 2);
      await transaction.commit();
      expect(await hydrating).toEqual({ a: "1", c: "3", d: "é" });
      const range = { ...target, startOffset: 0, endOffset: 8 };
      expect(reports).toEqual([
        { ...range, offset: 0, hydratedRecords: 0, isDone: false },
        { ...range, offset: 5, hydratedRecords: 2, isDone: false },
        { ...range, offset: 8, hydratedRecords: 5, isDone: true },
      ]);

      await f.commit({ a: "5" });
      await (await f.begin({ a: "aborted" })).transaction.abort();
      expect(await f.hydrate({ onHydration })).toEqual({ a: "5", c: "3", d: "é" });
      expect(reports.at(-1)).toMatchObject({ hydratedRecords: 1, isDone: true });
      expect([f.rebuilds, f.errors]).toEqual([[], []]);
    }),
  );

  test(
    "skips the gaps that compaction leaves, even at the end of the changelog",
    withChangelog(
      async (f) => {
        for (let i = 0; i < 5; i++) await f.commit({ a: `${i}`, b: `${i}` });
        await f.commit({ b: null });
        await (await f.begin({ a: "aborted" })).transaction.abort();
        const admin = f.cluster.sdk.admin();
        const resource = { type: "cluster", name: "" } as const;
        await admin.alterConfigs([{ resource, key: "log.cleaner.backoff.ms", value: "100" }]);
        const reports: HydrationProgress[] = [];
        const onHydration = (progress: HydrationProgress) => void reports.push(progress);
        while (reports.at(-1)?.hydratedRecords !== 1) {
          await f.sleep(1_000);
          const stores = new MemoryStoreProvider("new");
          expect(await f.hydrate({ stores, onHydration })).toEqual({ a: "4" });
        }
      },
      { "max.compaction.lag.ms": "500", "delete.retention.ms": "500" },
    ),
  );

  test(
    "survives an outage of all brokers that outlasts the client's timeout",
    withChangelog(async (f) => {
      await f.commit({ a: "1" });
      const { cluster } = f.cluster.small;
      const { replicas = [] } = topicByName(cluster.image, changelog.name)?.partitions.get(0) ?? {};
      const brokers = replicas.map((id) => cluster.node(id));
      for (const broker of brokers) cluster.kill(broker);
      const hydrating = f.hydrate();
      await f.sleep(35_000);
      for (const broker of brokers) broker.start();
      expect(await hydrating).toEqual({ a: "1" });
      expect([f.rebuilds, f.errors]).toEqual([[], []]);
    }),
  );

  test(
    "includes the records that a deposed leader of the changelog has missed",
    withChangelog(async (f) => {
      await f.commit({ a: "1" });
      const state = await f.start();
      await state.acquire(target, never);
      state.release(target);
      // The instance can still reach the old leader, which does not know that it was replaced.
      const { cluster } = f.cluster.small;
      const leaderOf = () => topicByName(cluster.image, changelog.name)?.partitions.get(0)?.leader;
      const deposed = leaderOf() as number;
      for (const { nodeId } of [...cluster.nodes(), f.cluster.process]) {
        cluster.network.block(deposed, nodeId);
        cluster.network.block(nodeId, deposed);
      }
      await f.cluster.until(() => leaderOf() !== deposed);
      await f.cluster.sdk.producer().send(changelog, { key: "a", value: "2", partition: 0 });
      const entries = state.acquire(target, never).then(entriesOf);
      await f.sleep(1_000);
      cluster.network.unblockAll();
      expect(await entries).toEqual({ a: "2" });
      await state.close();
    }),
  );

  test(
    "ends when it is aborted, released or closed",
    withChangelog(async (f) => {
      await f.begin({ a: "open" });
      const state = await f.start();
      const aborting = new AbortController();
      const aborted = state.acquire(target, aborting.signal);
      await f.sleep(100);
      aborting.abort("stop");
      const released = state.acquire(target, never);
      state.release(target);
      const closed = state.acquire(target, never);
      const results = Promise.allSettled([aborted, released, closed]);
      await f.sleep(100);
      await state.close();
      const cancelled = { reason: { code: "APP_CLOSED" } };
      expect(await results).toMatchObject([{ reason: "stop" }, cancelled, cancelled]);
      expect(f.errors).toEqual([]);
    }),
  );
});

test.each([
  { response: "has records", cold: { cold: "1" }, consumer: {} },
  { response: "has only a marker", cold: {}, consumer: { fetchBytes: 1 } },
])("a view lacks no key that is compacted while it opens, if a response $response", (each) =>
  withChangelog(
    async (f) => {
      await f.commit({ ...each.cold, hot: "old" });
      await f.sleep(1_000);
      const resource = { type: "cluster", name: "" } as const;
      const backoff = { resource, key: "log.cleaner.backoff.ms", value: "100" };
      await f.cluster.sdk.admin().alterConfigs([backoff]);
      const compacted = Promise.withResolvers<void>();
      const state = await f.start({ client: f.slowClient(compacted.promise, each.consumer) });
      const entries = state.follow(target, never).then(entriesOf);
      await f.sleep(500);
      await f.commit({ other: "1" });
      await f.commit({ hot: "new" });
      while ((await f.values()).includes("old")) await f.sleep(1_000);
      compacted.resolve();
      expect(await entries).toEqual({ ...each.cold, other: "1", hot: "new" });
      await state.close();
    },
    { "max.compaction.lag.ms": "500" },
  )(),
);

describe("a copy is rebuilt", () => {
  test(
    "if its changelog was recreated, or its layout differs",
    withChangelog(async (f) => {
      await f.commit({ old: "1" });
      await f.hydrate();
      expect(await f.hydrate({}, "window")).toEqual({ old: "1" });
      await f.cluster.sdk.admin().deleteTopics([changelog.name]);
      await f.create();
      await f.sleep(1_000);
      const records = ["a", "b", "c"].map((key) => ({ key, value: "2", partition: 0 }));
      await f.cluster.sdk.producer().sendMany(changelog, records);
      expect(await f.hydrate({}, "window")).toEqual({ a: "2", b: "2", c: "2" });
      expect(f.rebuilds).toEqual([
        'it was written with the layout "count", not "window"',
        "the changelog was deleted and created again",
      ]);
    }),
  );

  test(
    "if its offset is beyond the changelog's end, or before its start",
    withChangelog(
      async (f) => {
        await f.commit({ a: "1" });
        const state = await f.start();
        await (await state.acquire(target, never)).apply(new Map([["lost", "1"]]), 99);
        await state.close();
        expect(await f.hydrate()).toEqual({ a: "1" });
        await f.commit({ b: "2" });
        const beforeOffset = (await f.commit({ c: "3" })) - 1;
        await f.cluster.sdk.admin().deleteRecords([{ ...first, beforeOffset }]);
        expect(await f.hydrate()).toEqual({ c: "3" });
        expect(f.rebuilds).toEqual([
          expect.stringContaining("offset 99 is outside the changelog"),
          expect.stringContaining(`is outside the changelog (${beforeOffset} to`),
        ]);
      },
      { "cleanup.policy": "compact,delete" },
    ),
  );

  test(
    "if it lags and is older than delete.retention.ms, but not for its age alone",
    withChangelog(async (f) => {
      await f.commit({ a: "1" });
      await f.hydrate();
      f.skippedMs += 25 * hourMs;
      await f.hydrate();
      await f.commit({ b: "2" });
      f.skippedMs += 23 * hourMs;
      await f.hydrate();
      expect(f.rebuilds).toEqual([]);
      await f.commit({ a: null });
      f.skippedMs += 25 * hourMs;
      expect(await f.hydrate()).toEqual({ b: "2" });
      expect(f.rebuilds).toEqual([expect.stringContaining("may have missed tombstones")]);
    }),
  );

  test(
    "if it is a standby that has been disconnected for longer than delete.retention.ms",
    withChangelog(async (f) => {
      await f.commit({ a: "1" });
      const state = await f.start({ standby: true });
      const copy = await f.stores.open(target);
      await f.cluster.until(() => copy.get("a") === "1");
      f.skippedMs += 25 * hourMs;
      await f.commit({ b: "2" });
      await f.cluster.until(() => f.rebuilds.length > 0);
      expect(await entriesOf(await state.acquire(target, never))).toEqual({ a: "1", b: "2" });
      expect(f.rebuilds).toEqual([expect.stringContaining("may have missed tombstones")]);
    }),
  );
});

test(
  "an idle task keeps its copy current, and an unused copy is deleted after an hour",
  withChangelog(async (f) => {
    const other = { ...target, partition: 1 };
    const state = await f.start();
    const [store] = await Promise.all([state.acquire(target, never), state.acquire(other, never)]);
    await store.apply(new Map([["a", "1"]]), await f.commit({ a: "1" }));
    state.release(other);
    expect(state.warmPartitions()).toHaveLength(2);
    f.skippedMs += 25 * hourMs;
    await f.sleep(31_000);
    expect(await f.stores.list()).toEqual([target]);
    expect(state.warmPartitions()).toEqual([{ topic: "orders", partition: 0 }]);
    await state.close();
    await f.commit({ b: "2" });
    expect(await f.hydrate()).toEqual({ a: "1", b: "2" });
    expect([f.rebuilds, f.errors]).toEqual([[], []]);
  }),
);

test(
  "a copy that lags far behind is not warm, and its hydration comes before the standbys",
  withChangelog(async (f) => {
    await f.commit({ a: "1", b: "2", c: "3", d: "4" });
    await f.stores.open(target);
    const stopped = await f.start({ acceptableLag: 3 });
    await f.sleep(500);
    expect(stopped.warmPartitions()).toEqual([]);
    await stopped.close();

    const { transaction } = await f.begin({ e: "5", f: "6", g: "7", last: "1" });
    const state = await f.start({ standby: true, acceptableLag: 3 });
    const hydrating = state.acquire(target, never);
    await f.sleep(500);
    await f.cluster.sdk.producer().send(changelog, { key: "b", value: "2", partition: 1 });
    await f.sleep(500);
    const standby = await f.stores.open({ ...target, partition: 1 });
    expect(standby.get("b")).toBeUndefined();
    await transaction.commit();
    expect((await hydrating).get("last")).toBe("1");
    await f.cluster.until(() => standby.get("b") === "2");
    expect(state.warmPartitions()).toHaveLength(2);
  }),
);

test(
  "a standby and a task never write a store concurrently, however quickly the task moves",
  withChangelog(async (f) => {
    const copy = await f.stores.open(target);
    const write = copy.write.bind(copy);
    let writers = 0;
    copy.write = async (changes, stamp) => {
      expect(++writers).toBe(1);
      await f.sleep(3);
      expect(stamp.nextOffset).toBeGreaterThanOrEqual(copy.stamp?.nextOffset ?? 0);
      await write(changes, stamp);
      writers--;
    };
    const state = await f.start({ standby: true });
    for (let round = 0; round < 12; round++) {
      await f.commit({ a: `other ${round}` });
      const aborting = new AbortController();
      const attempt = Promise.allSettled([state.acquire(target, aborting.signal)]);
      await f.sleep(round);
      aborting.abort();
      state.release(target);
      const store = await state.acquire(target, never);
      await attempt;
      expect(store.get("a")).toBe(`other ${round}`);

      const nextOffset = await f.commit({ a: "own" });
      await f.sleep(20);
      expect(store.get("a")).toBe(`other ${round}`);
      const applying = store.apply(new Map([["a", "own"]]), nextOffset);
      state.release(target);
      await Promise.all([applying, store.apply(new Map([["late", "1"]]), nextOffset)]);
    }
    await f.commit({ b: "followed" });
    await f.cluster.until(() => copy.get("b") === "followed");
    expect(await entriesOf(copy)).toEqual({ a: "own", b: "followed" });
    expect([f.rebuilds, f.errors]).toEqual([[], []]);
  }),
);

test(
  "a failed read stops the instance, even if the caller catches the error",
  withChangelog(async (f) => {
    const state = await f.start();
    const store = await state.acquire(target, never);
    const failure = new Error("The disk has failed");
    (await f.stores.open(target)).get = () => {
      throw failure;
    };
    expect(() => store.get("a")).toThrow(failure);
    expect(f.errors).toEqual([failure]);
    await expect(state.acquire({ ...target, partition: 1 }, never)).rejects.toBe(failure);
  }),
);
