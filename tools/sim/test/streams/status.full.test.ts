import { appProblemRecentMs } from "@sordini/model";
import { resetApp, topology, tumbling } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { inspectApp } from "@sordini/streams/tools";
import { expect, test } from "vitest";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { counts, runs, start } from "./instance-fixture.ts";

async function findings(f: GroupFixture): Promise<string[]> {
  const health = await f.sdk.admin().checkHealth();
  expect(health.skipped).toEqual([]);
  return health.findings.map(({ code }) => code);
}

async function untilCrashed(f: GroupFixture): Promise<void> {
  while ((await inspectApp(f.sdk, "counter")).state !== "crashed") await f.process.sleep(200);
}

test(
  "a kill after a rolling deployment is a crash, and a close is not",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    await f.send(10);
    const a = await start(f, "a");
    await f.until(() => a.app.counts.processed === 20);
    const b = await start(f, "b");
    expect((await Promise.all([findings(f), a.app.close()]))[0]).toEqual([]);
    await f.until(() => runs(b.app, 2));
    expect(await findings(f)).toEqual([]);
    await f.send(5);
    b.process.kill();
    await untilCrashed(f);
    expect(await findings(f)).toEqual(["apps-crashed"]);

    const features = f.small.cluster.node(1).broker?.features ?? [];
    for (const denied of ["mayName", "mayNameGroup"]) {
      const allowed = {
        mayName: () => true,
        mayNameGroup: () => true,
        mayDescribeConfigs: () => true,
      };
      const scope = { ...allowed, pause: () => undefined, [denied]: () => false };
      const facts = await Promise.all(
        features.map(async (each) => each.clusterHealthFacts?.(scope)),
      );
      expect(facts).toContainEqual({ apps: [], appCount: 1 });
    }

    const c = await start(f, "b");
    expect(await findings(f)).toEqual([]);
    await f.until(() => runs(c.app, 2));
    await f.process.sleep(2_000);
    expect((await Promise.all([findings(f), c.app.close()]))[0]).toEqual([]);
    expect(await findings(f)).toEqual([]);
    const { state, lastError, nodes, nodeCounts } = await inspectApp(f.sdk, "counter");
    expect({ state, lastError }).toEqual({ state: "stopped", lastError: null });
    const count = nodes.findIndex(({ store }) => store === "digits");
    expect(nodeCounts[count]).toEqual({ in: 15, out: 15, unmatched: 0, late: 0 });
  }),
);

test(
  "a refused start is published, and garbage in the status topic is ignored",
  withCluster(1, async (f) => {
    await expect(start(f, "a")).rejects.toMatchObject({ code: "MISSING_TOPIC" });
    expect(JSON.stringify(await f.sdk.admin().listTopics())).not.toContain("streams-status");
    await f.create(counts.name);
    const { app } = await start(f, "a");
    const refused = () => expect(start(f, "b", { deadLetter: "absent" })).rejects.toThrow("absent");
    await refused();
    expect(await findings(f)).toEqual(["apps-failing"]);
    await app.close();
    await refused();
    expect(await findings(f)).toEqual(["apps-crashed"]);
    const { lastError } = await inspectApp(f.sdk, "counter");
    expect(lastError).toMatchObject({
      code: "MISSING_TOPIC",
      message: expect.stringMatching("absent"),
    });

    const producer = f.sdk.producer();
    for (const value of [null, "{", '{"code":1}']) {
      for (const partition of [2, 3]) {
        await producer.send("counter-streams-status", {
          partition,
          key: Uint8Array.of(255),
          value,
        });
      }
      expect(await findings(f)).toEqual([]);
      expect(await inspectApp(f.sdk, "counter")).toMatchObject({
        state: "stopped",
        lastError: null,
      });
    }
    await refused();
    await resetApp(f.sdk, "counter");
    await f.create("other-streams-status");
    expect(await findings(f)).toEqual([]);
  }),
);

test.each([
  { code: "apps-dropping-records", options: {} },
  { code: "apps-skipping-records", options: { late: { ...orders, name: "late" } } },
])("a late record raises $code for ten minutes, even if the app closes", ({ code, options }) =>
  withCluster(1, async (f) => {
    await f.create("late");
    const startMs = f.process.wallMs() - 1_000;
    const windows = topology("counter", ({ stream }) => {
      stream(orders, { time: (value) => startMs + Number(value) })
        .window(tumbling({ sizeMs: 10, graceMs: 0 }), options)
        .count("windows");
    });
    const { app } = await start(f, "a", { plan: planOf(windows) });
    const producer = f.sdk.producer();
    for (const [index, value] of ["100", "1", "200"].entries()) {
      await producer.send(orders, { key: "k", value });
      await f.until(() => app.counts.processed > index);
      expect(await findings(f)).toEqual(index === 0 ? [] : [code]);
    }
    await app.close();
    expect(await findings(f)).toEqual([code]);
    expect((await inspectApp(f.sdk, "counter")).nodeCounts).toContainEqual(
      expect.objectContaining({ in: 3, late: 1 }),
    );
    for (const { process } of f.small.cluster.nodes()) {
      if (process) process.clock = { rate: 1, wallOffsetMs: appProblemRecentMs };
    }
    await f.process.sleep(5_000);
    expect(await findings(f)).not.toContain(code);
  })(),
);
