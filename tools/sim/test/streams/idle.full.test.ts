import { json, string } from "@sordini/client";
import { type Sources, topology, tumbling } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { checkAddedPartitions } from "@sordini/streams/tools";
import { expect, test } from "vitest";
import { anyTimestampConfigs } from "../../src/cluster/shape.ts";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { start } from "./instance-fixture.ts";

const sales = { name: "sales", key: string, value: json<number>() };
const windows = (sizeMs: number, graceMs = 0) => tumbling({ sizeMs, graceMs });
/** All orders have the event time 1. */
const keyed = ({ stream }: Sources) => stream(orders, { time: () => 1 }).keyBy("all", () => "all");

function idleApp(name: string, define: (sources: Sources) => unknown) {
  return { plan: planOf(topology(name, (sources) => void define(sources))), idleMs: 1_000 };
}

function counter(sizeMs: number, streamOf: (sources: Sources) => ReturnType<typeof keyed> = keyed) {
  const closed: number[] = [];
  const options = idleApp("idle", (sources) =>
    streamOf(sources)
      .window(windows(sizeMs))
      .count("n")
      .closed()
      .map((n) => closed.push(n)),
  );
  return { closed, options };
}

/** Counts the entries in the app's repartition topics and changelogs. */
async function entries(f: GroupFixture): Promise<number> {
  const names = (await f.sdk.admin().listTopics()).map(({ name }) => name);
  const own = names.filter((name) => name.startsWith("idle-") && !name.endsWith("-status"));
  const ends = await f.sdk.admin().listOffsets(own, "latest");
  return ends.reduce((sum, { offset }) => sum + (offset ?? 0), 0);
}

test(
  "an open window costs few entries and closes on time, and then the app writes none",
  withCluster(
    2,
    async (f) => {
      const { closed, options } = counter(40_000);
      await f.send(4);
      const { app } = await start(f, "a", options);
      await f.until(() => app.counts.processed === 8);
      await f.process.sleep(40_000);
      expect(closed).toEqual([]);
      await f.process.sleep(4_000);
      expect(closed).toEqual([4]);
      const written = await entries(f);
      expect(written).toBeLessThan(250);
      await f.process.sleep(31_000);
      expect(await entries(f)).toBe(written);
      const [group] = await f.sdk.admin().describeGroupLag(["idle"]);
      expect(group?.partitions.map(({ lag }) => lag)).toEqual([0, 0, 0, 0]);
    },
    120_000,
  ),
);

test(
  "other instances continue from the time that has run on",
  withCluster(2, async (f) => {
    const { closed, options } = counter(30_000);
    await f.send(4);
    const { app } = await start(f, "a", options);
    await f.process.sleep(25_000);
    await app.close();
    expect(closed).toEqual([]);
    await Promise.all([start(f, "b", options), start(f, "c", options)]);
    await f.process.sleep(20_000);
    expect(closed).toEqual([4]);
  }),
);

test(
  "old records that arrive between two commits of time do not keep a window open",
  withCluster(1, async (f) => {
    const { closed, options } = counter(8_000);
    await start(f, "a", options);
    for (let i = 0; i < 5; i++) {
      await f.send(1);
      await f.process.sleep(4_000);
    }
    expect(closed).toHaveLength(1);
  }),
);

test(
  "a window closes although an earlier, empty window holds its watermark back",
  withCluster(2, async (f) => {
    const { closed, options } = counter(4_000, (sources) =>
      keyed(sources)
        .window(windows(1_000, 3_000))
        .count("first")
        .closed()
        .map(String)
        .keyBy("again", () => "all"),
    );
    await f.send(4);
    const { app } = await start(f, "a", options);
    await f.until(() => app.counts.processed >= 8);
    await f.process.sleep(11_000);
    expect(closed).toEqual([1]);
  }),
);

test(
  "adding partitions before a keyBy and its window needs no warning",
  withCluster(1, async (f) => {
    await start(f, "a", counter(1_000).options);
    expect(await checkAddedPartitions(f.sdk, orders.name)).toEqual({ risks: [], warnings: [] });
  }),
);

test.for([1_000, 3_600_000])("a later app closes its window behind a timer at %i ms", (atMs) =>
  withCluster(2, async (f) => {
    const config = { "retention.ms": "-1", "retention.bytes": "-1", ...anyTimestampConfigs };
    await f.sdk
      .admin()
      .createTopics([{ name: "sales", partitions: 2, replicationFactor: 3, config }]);
    const writer = idleApp("writer", (sources) =>
      keyed(sources)
        .process<never, number>("timers", {
          onRecord(_value, context) {
            context.setTimer(atMs);
            context.emit(1);
          },
          onTimer() {},
        })
        .to(sales),
    );
    const { closed, options } = counter(8_000, ({ stream }) =>
      stream(sales)
        .map(String)
        .keyBy("all", () => "all"),
    );
    await f.send(4);
    const [{ app }] = await Promise.all([start(f, "r", options), start(f, "w", writer)]);
    await f.until(() => app.counts.processed >= 4);
    await f.process.sleep(16_000);
    expect(closed).toEqual([4]);
  })(),
);
