import { json, SordiniError, string } from "@sordini/client";
import { type Sources, topology, tumbling } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { inspectApp, resetApp } from "@sordini/streams/tools";
import { expect, test } from "vitest";
import { anyTimestampConfigs } from "../../src/cluster/shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { runs, start } from "./instance-fixture.ts";

const sales = { name: "sales", key: string, value: json<number>() };
const tens = tumbling({ sizeMs: 10, graceMs: 0 });
const planned = (name: string, define: (sources: Sources) => void) => ({
  plan: planOf(
    topology(name, (sources) => {
      define(sources);
    }),
  ),
});
const times = ({ stream }: Sources) =>
  stream(orders, { time: Number })
    .map((value) => Number(value))
    .keyBy("all", () => "all");
const enrich = planned("enrich", (sources) => times(sources).to(sales));

/** Returns an app that counts the sales in windows, and what it emits and logs. */
function revenue(options = {}) {
  const closed: number[] = [];
  const warnings: string[] = [];
  const warn = (_fields: object, message: string) => void warnings.push(message);
  const { plan } = planned("revenue", ({ stream }) =>
    stream(sales, options)
      .window(tens)
      .count("n")
      .closed()
      .map((count) => closed.push(count)),
  );
  return { closed, warnings, options: { plan, logger: { debug() {}, info() {}, warn } } };
}

function chained(body: (f: GroupFixture) => Promise<void>, timestampType = "CreateTime") {
  const kept = { "retention.ms": "-1", "retention.bytes": "-1", ...anyTimestampConfigs };
  const config = { ...kept, "message.timestamp.type": timestampType };
  return withCluster(2, async (f) => {
    await f.sdk
      .admin()
      .createTopics([{ name: "sales", partitions: 2, replicationFactor: 3, config }]);
    await body(f);
  });
}

/** Runs the first app until it has its tasks, stops it, and gives it a backlog. */
async function stopWithBacklog(f: GroupFixture): Promise<void> {
  const { app } = await start(f, "w", enrich);
  await f.until(() => runs(app, 4));
  await app.close();
  await f.send(32);
}

async function untilReported(f: GroupFixture, app: string, apps: string[]): Promise<void> {
  const read = async () => (await inspectApp(f.sdk, app)).waitsFor.flatMap((each) => each.apps);
  while ((await read()).join() !== apps.join()) await f.process.sleep(500);
}

test(
  "I137: a reader that starts before its writer has ever run counts the whole backlog",
  chained(async (f) => {
    await f.send(32);
    const { closed, options } = revenue();
    await start(f, "r", options);
    await start(f, "w", enrich);
    await f.until(() => closed.length === 3);
    expect(closed).toEqual([10, 10, 10]);
  }),
);

test(
  "I137: a reader with a time function follows a topic with LogAppendTime",
  chained(async (f) => {
    await f.send(36);
    const { closed, options } = revenue({ time: Number });
    await start(f, "r", options);
    const windows = (sources: Sources) =>
      times(sources)
        .window(tumbling({ sizeMs: 2, graceMs: 0 }))
        .count("pairs")
        .closed();
    const define = (sources: Sources) =>
      windows(sources)
        .map((_n, _key, { startMs }) => startMs)
        .to(sales);
    await start(f, "w", planned("enrich", define));
    await f.until(() => closed.length === 3);
    expect(closed).toEqual([5, 5, 5]);
  }, "LogAppendTime"),
);

test(
  "I137: a new store is filled from the history that an app has written",
  chained(async (f) => {
    await f.send(32);
    await start(f, "w", enrich);
    const { app } = await start(
      f,
      "r",
      planned("revenue", (s) => s.stream(sales).count("total")),
    );
    await f.until(() => app.counts.processed === 32);
    await app.close();
    const { closed, options } = revenue();
    await start(f, "r", options);
    await f.until(() => closed.length === 3);
    expect(closed).toEqual([10, 10, 10]);
  }),
);

for (const way of ["start", "reset", "dropped sink", "waitForApps"]) {
  test(
    `waiting for a stopped writer is reported, and ends with: ${way}`,
    chained(async (f) => {
      await stopWithBacklog(f);
      const records = [1, 11].map((value) => ({ key: "all", value, timestampMs: value }));
      await f.sdk.producer().sendMany(sales, records);
      const { closed, warnings, options } = revenue();
      const { app } = await start(f, "r", options);
      await untilReported(f, "revenue", ["enrich"]);
      expect(warnings).toContain("A streams app waits for an app that feeds it");
      expect(closed).toEqual([]);

      if (way === "start") await start(f, "w", enrich);
      if (way === "reset") await resetApp(f.sdk, "enrich");
      if (way === "dropped sink") await start(f, "w", planned("enrich", times));
      if (way === "waitForApps") {
        await app.close();
        await start(f, "r", { ...options, waitForApps: false });
      }
      await f.until(() => closed.length > 0);
      expect(closed[0]).toBe(way === "start" ? 11 : 1);
      await untilReported(f, "revenue", []);
    }),
  );
}

async function blocked(f: GroupFixture) {
  const { findings } = await f.sdk.admin().checkHealth();
  return findings.find(({ code }) => code === "apps-blocked");
}

test.each(["start", "reset", "dropped source", "closed reader"])(
  "health names a stopped writer after the time for a restart, until: %s",
  (way) =>
    chained(async (f) => {
      await stopWithBacklog(f);
      const stoppedAtMs = f.process.wallMs();
      const { closed, options } = revenue();
      const { app } = await start(f, "r", options);
      const successor = planned("enrich-v2", (sources) => times(sources).to(sales));
      if (way === "reset") await start(f, "v2", successor);
      while (!(await blocked(f))) await f.process.sleep(3_000);
      expect(f.process.wallMs() - stoppedAtMs).toBeGreaterThan(40_000);
      expect(f.process.wallMs() - stoppedAtMs).toBeLessThan(60_000);
      expect(await blocked(f)).toMatchObject({
        message: expect.stringContaining('"revenue" waits for "enrich"'),
        advice: expect.stringMatching(/^Start.*retired for good.*reset deletes its state/),
      });
      expect(closed).toEqual([]);

      const scope = {
        mayName: () => true,
        mayNameGroup: (group: string) => group === "revenue",
        mayDescribeConfigs: () => true,
        pause: () => undefined,
      };
      const features = f.small.cluster.node(1).broker?.features ?? [];
      const facts = await Promise.all(features.map(async (it) => it.clusterHealthFacts?.(scope)));
      expect(facts.flatMap((it) => it?.apps ?? [])).toMatchObject([{ blockedBy: [] }]);

      if (way === "start" || way === "reset") {
        await (way === "start" ? start(f, "w", enrich) : resetApp(f.sdk, "enrich"));
        await f.until(() => closed.join() === "10,10,10");
      } else {
        await app.close();
      }
      if (way === "dropped source") {
        const next = await start(
          f,
          "r",
          planned("revenue", (s) => s.stream(orders).count("m")),
        );
        await f.until(() => runs(next.app, 2));
      }
      expect(await blocked(f)).toBeUndefined();
    })(),
);

test(
  "I137: a latest join waits for the app that writes its table",
  chained(async (f) => {
    await stopWithBacklog(f);
    await f.create("clicks", 2);
    await f.sdk.producer().send("clicks", { key: "all", value: "click" });
    const joined: boolean[] = [];
    const define = ({ stream, table }: Sources) =>
      stream("clicks").leftJoin(table(sales), (_click, sale) => joined.push(sale !== null));
    await start(f, "r", planned("joiner", define));
    await untilReported(f, "joiner", ["enrich"]);
    await start(f, "w", enrich);
    await untilReported(f, "joiner", []);
    await f.until(() => joined.length > 0);
    expect(joined).toEqual([true]);
  }),
);

test(
  "a reader that may not describe its writer's group says so, and waits for the permission",
  chained(async (f) => {
    await f.send(32);
    await start(f, "w", enrich);
    const client = createSdk(f.small.cluster, f.process);
    const newAdmin = client.admin.bind(client);
    let isDenied = true;
    client.admin = () => {
      const admin = newAdmin();
      const list = admin.listGroupOffsets.bind(admin);
      const denial = new SordiniError("GROUP_AUTHORIZATION_FAILED", "Not authorized");
      admin.listGroupOffsets = (group) =>
        isDenied && group === "enrich" ? Promise.reject(denial) : list(group);
      return admin;
    };
    const { closed, warnings, options } = revenue();
    await start(f, "r", { ...options, client });
    await untilReported(f, "revenue", ["enrich"]);
    expect(warnings).toContain("Cannot read the progress of an app that feeds this app");
    isDenied = false;
    await f.until(() => closed.length === 3);
    expect(closed).toEqual([10, 10, 10]);
  }),
);

test(
  "an app that waitForApps does not name cannot hold the reader back",
  chained(async (f) => {
    await stopWithBacklog(f);
    const records = [1, 11].map((value) => ({ key: "all", value, timestampMs: value }));
    await f.sdk.producer().sendMany(sales, records);
    const { closed, options } = revenue();
    await start(f, "r", { ...options, waitForApps: ["other"] });
    await f.until(() => closed.length > 0);
    expect(closed).toEqual([1]);
  }),
);

const dayMs = 86_400_000;
const clockOf = ({ process }: GroupFixture, offsetMs: number) => ({
  wallMs: () => process.wallMs() + offsetMs,
  monotonicMs: () => process.monotonicMs(),
});

test(
  "a writer's commit cannot move the reader's watermark into the future",
  chained(async (f) => {
    const nowMs = Math.floor(f.process.wallMs());
    const send = (timeMs: number) => f.sdk.producer().send(orders, { value: `${timeMs}` });
    await send(nowMs + dayMs);
    await send(nowMs);
    await start(f, "w", { ...enrich, clock: clockOf(f, 2 * dayMs) });
    const { closed, options } = revenue();
    const { app } = await start(f, "r", options);
    await f.until(() => closed.length === 1);
    await send(nowMs + 1_800_000);
    await f.until(() => app.counts.processed === 3);
    expect(app.counts.late).toBe(1);
  }),
);

test(
  "a new app whose clock is a day behind stops, and drops nothing",
  chained(async (f) => {
    const { app } = await start(f, "r", { ...revenue().options, clock: clockOf(f, -dayMs) });
    const stopped = app.stopped.catch((error: unknown) => error);
    await f.sdk.producer().send(sales, { key: "all", value: 1 });
    expect(await stopped).toMatchObject({ code: "WRONG_CLOCK" });
    expect(app.counts.late).toBe(0);
  }),
);

/** Returns a client that needs 20 seconds to read the description of the first app. */
function slowlySearching(f: GroupFixture) {
  const client = createSdk(f.small.cluster, f.process);
  const admin = client.admin();
  const list = admin.listOffsets.bind(admin);
  const delay = f.process.sleep(20_000);
  admin.listOffsets = async (sources, at, options) => {
    if (JSON.stringify(sources).includes("enrich-streams-status")) await delay;
    return list(sources, at, options);
  };
  client.admin = () => admin;
  return client;
}

test(
  "I137: a latest join waits for a slow search for the writers of its table",
  chained(async (f) => {
    await stopWithBacklog(f);
    await f.create("clicks", 2);
    await f.sdk.producer().send("clicks", { key: "all", value: "click" });
    const client = slowlySearching(f);
    const joined: boolean[] = [];
    const define = ({ stream, table }: Sources) =>
      stream("clicks").leftJoin(table(sales), (_click, sale) => joined.push(sale !== null));
    await start(f, "r", { ...planned("joiner", define), client });
    await f.process.sleep(10_000);
    await start(f, "w", enrich);
    await f.until(() => joined.length > 0);
    expect(joined).toEqual([true]);
  }),
);

test(
  "I137: windows wait for a slow search if a restore has removed the producer ids",
  chained(async (f) => {
    await stopWithBacklog(f);
    const records = [11, 1].map((value) => ({ key: "all", value, timestampMs: value }));
    await f.sdk.producer().sendMany(sales, records);
    const { app } = await start(f, "r", { ...revenue().options, client: slowlySearching(f) });
    await f.until(() => app.counts.processed === 2);
    expect(app.counts.late).toBe(0);
  }),
);

for (const isChain of [false, true]) {
  test(
    `windows close if the events outrun a constant timestamp (in a chain: ${isChain})`,
    chained(async (f) => {
      const timestampMs = Math.floor(f.process.wallMs()) - 20_000;
      const values = [0, 5_000, 9_000].map((ms) => `${timestampMs + ms}`);
      const records = values.map((value) => ({ key: "k", value, timestampMs }));
      await f.sdk.producer().sendMany(isChain ? orders.name : sales.name, records);
      if (isChain) await start(f, "w", enrich);
      const { closed, options } = revenue(isChain ? {} : { time: Number });
      await start(f, "r", options);
      await f.until(() => closed.length === 2);
      expect(closed).toEqual([1, 1]);
    }),
  );
}
