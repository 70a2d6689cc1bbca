// These tests run the code of 1.0.0-rc.5, which knows only format 2 of Streams' stored data.

import { mkdtempDisposableSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as sdk from "@sordini/client";
import * as streams from "@sordini/streams";
import { installCommit, type InstalledCommit } from "@sordini/toolkit/install-commit";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { startCluster } from "../src/test-cluster.ts";

interface Version {
  readonly sdk: typeof sdk;
  readonly streams: typeof streams;
  readonly client: sdk.Client;
}

const partitions = 4;
const recordsPerRound = 200;
const cleanup = new AsyncDisposableStack();
let old: Version;
let current: Version;

beforeAll(async () => {
  const { directory } = cleanup.use((await installCommit("4d16ab3b7")) as InstalledCommit);
  const load = createRequire(join(directory, "package.json"));
  const cluster = await startCluster({ brokers: 1 });
  cleanup.defer(() => cluster.close());
  const versionOf = (modules: Omit<Version, "client">): Version => {
    const client = new modules.sdk.Client({ bootstrap: cluster.bootstrap });
    return { ...modules, client: cleanup.use(client) };
  };
  old = versionOf({ sdk: load("@sordini/client"), streams: load("@sordini/streams") });
  current = versionOf({ sdk, streams });
}, 300_000);

afterAll(() => cleanup.disposeAsync());

function stateDirectory(): string {
  return cleanup.use(mkdtempDisposableSync(join(tmpdir(), "sordini-streams-"))).path;
}

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  await vi.waitUntil(condition, { timeout: 100_000, interval: 10 });
}

function runningTasks({ tasks }: Pick<streams.App<unknown>, "tasks">): number {
  return tasks.filter(({ state }) => state === "running").length;
}

async function valuesIn(name: string): Promise<(string | null)[]> {
  await using consumer = current.client.consumer({ from: "earliest", stopAtEnd: true });
  const records = consumer.subscribe({ name, value: sdk.string });
  return await Array.fromAsync(records, ({ value }) => value);
}

/** The partner of each left record is in the next round, so every round leaves state behind. */
async function createApp(name: string, kind: "join" | "leftJoin" | "count") {
  const topicOf = (suffix: string, { string } = sdk) =>
    ({ name: `${name}-${suffix}`, key: string, value: string }) as const;
  const { client } = current;
  const topics = ["left", "right", "out", "dead"].map((suffix) => topicOf(suffix).name);
  await client.admin().createTopics(topics.map((topic) => ({ name: topic, partitions })));
  let rounds = 0;
  const keysOf = (round: number) =>
    Array.from({ length: recordsPerRound }, (_, i) => `${round}.${i}`);
  return {
    start(version: Version, stateDir = stateDirectory()) {
      const app = version.streams.topology(name, ({ stream }) => {
        const left = stream(topicOf("left", version.sdk));
        if (kind === "count") return void left.count("counts");
        const right = stream(topicOf("right", version.sdk));
        const options = { name: "pairs", withinMs: 3_600_000, graceMs: 0 };
        const pair = (a: string, b: string | null) => `${a}&${b}`;
        const pairs =
          kind === "join" ? left.join(right, pair, options) : left.leftJoin(right, pair, options);
        pairs.to(topicOf("out", version.sdk));
      });
      return app.start(version.client, { stateDir, deadLetter: `${name}-dead` });
    },
    async sendRound() {
      await using producer = client.producer();
      const recordsOf = (round: number) => keysOf(round).map((key) => ({ key, value: key }));
      await producer.sendMany(topicOf("left"), recordsOf(++rounds));
      await producer.sendMany(topicOf("right"), recordsOf(rounds - 1));
    },
    async untilProcessed() {
      const count = (kind === "count" ? 1 : 2) * rounds * recordsPerRound;
      await until(async () => {
        const offsets = await client.admin().listGroupOffsets(name);
        return offsets.reduce((sum, { offset }) => sum + offset, 0) === count;
      });
    },
    async expectEachPairOnce() {
      const keys = Array.from({ length: rounds - 1 }, (_, round) => keysOf(round + 1)).flat();
      const found = () => valuesIn(`${name}-out`);
      await until(async () => (await found()).length >= keys.length);
      expect(new Set(await found())).toEqual(new Set(keys.map((key) => `${key}&${key}`)));
      expect(await found()).toHaveLength(keys.length);
      expect(await valuesIn(`${name}-dead`)).toEqual([]);
    },
  };
}

async function runRound(
  app: Awaited<ReturnType<typeof createApp>>,
  version: Version,
  stateDir?: string,
): Promise<void> {
  await app.sendRound();
  await using _instance = await app.start(version, stateDir);
  await app.untilProcessed();
}

test.each([
  ["join", "local stores"],
  ["leftJoin", "changelogs"],
] as const)("a %s opens the %s of rc.5, which then does not start", async (kind, source) => {
  const app = await createApp(`stopped-${kind}`, kind);
  const stateDir = stateDirectory();
  await runRound(app, old, stateDir);
  await runRound(app, current, source === "local stores" ? stateDir : undefined);
  await expect(app.start(old)).rejects.toThrow("A newer version of @sordini/streams");
  await runRound(app, current);
  await app.expectEachPairOnce();
});

test.each(["join", "leftJoin"] as const)(
  "a running instance of rc.5 stops when it gets back the task of a %s",
  async (kind) => {
    const app = await createApp(`rolling-${kind}`, kind);
    await app.sendRound();
    await using remaining = await app.start(old);
    const failure = remaining.stopped.catch((error: unknown) => error);
    await app.untilProcessed();
    {
      await using upgraded = await app.start(current);
      await until(() => runningTasks(upgraded) === partitions / 2);
      await app.sendRound();
      await app.untilProcessed();
      expect(runningTasks(remaining)).toBe(partitions / 2);
    }
    await app.sendRound();
    expect(await failure).toMatchObject({
      code: "TOPOLOGY_CHANGED",
      message: expect.stringContaining("is no longer valid"),
    });
    await runRound(app, current);
    await app.expectEachPairOnce();
  },
);

/** The deployment upgrades the package, and adds a store and a join to a source with history. */
test.each(["a store", "another join", "no state"] as const)(
  "a running instance of rc.5 with %s loses nothing of an added join and store",
  async (kind) => {
    const name = `adding-${kind.replace(" ", "-")}`;
    const topics = ["in", "copy", "pairs", "counts"].map((suffix) => `${name}-${suffix}`);
    const admin = current.client.admin();
    await admin.createTopics(topics.map((topic) => ({ name: topic, partitions })));
    const start = (version: Version) => {
      const { string } = version.sdk;
      const topicOf = (suffix: string) => ({
        name: `${name}-${suffix}`,
        key: string,
        value: string,
      });
      const app = version.streams.topology(name, ({ stream }) => {
        const all = stream(topicOf("in"));
        const selfJoin = (store: string) =>
          all.join(all, (value) => value, { name: store, withinMs: 3_600_000, graceMs: 0 });
        all.to(topicOf("copy"));
        if (kind === "a store") all.count("first");
        if (kind === "another join") selfJoin("first");
        if (version === old) return;
        all.count("added").changes().map(String).to(topicOf("counts"));
        selfJoin("pairs").to(topicOf("pairs"));
      });
      return app.start(version.client, { stateDir: stateDirectory() });
    };
    const keys: string[] = [];
    const sendRound = async () => {
      const added = Array.from({ length: recordsPerRound }, (_, i) => String(keys.length + i));
      keys.push(...added);
      await using producer = current.client.producer();
      const topic = { name: `${name}-in`, key: sdk.string, value: sdk.string };
      await producer.sendMany(
        topic,
        added.map((key) => ({ key, value: key })),
      );
    };
    const untilAllIn = (suffix: string) =>
      until(async () => (await valuesIn(`${name}-${suffix}`)).length >= keys.length);

    await sendRound();
    await using remaining = await start(old);
    const failure = remaining.stopped.then(
      () => null,
      (error: streams.StreamsError) => error.code,
    );
    await untilAllIn("copy");
    {
      await using upgraded = await start(current);
      await until(() => runningTasks(upgraded) === partitions / 2);
      await until(async () => (await valuesIn(`${name}-pairs`)).length > 0);
    }
    // Without new records, rc.5 checks no keys, so only the positions can stop it.
    if (kind === "no state") {
      await sendRound();
      await untilAllIn("copy");
      await remaining[Symbol.asyncDispose]();
    }
    expect(await failure).toBe(kind === "no state" ? null : "TOPOLOGY_CHANGED");
    await sendRound();

    await using _upgraded = await start(current);
    for (const suffix of ["copy", "pairs", "counts"]) await untilAllIn(suffix);
    expect((await valuesIn(`${name}-copy`)).map(Number).sort((a, b) => a - b)).toEqual(
      keys.map(Number),
    );
    expect((await valuesIn(`${name}-pairs`)).map(Number).sort((a, b) => a - b)).toEqual(
      keys.map(Number),
    );
    expect(await valuesIn(`${name}-counts`)).toEqual(keys.map(() => "1"));
  },
);

test("rc.5 creates no internal topic under the name of an app in format 3", async () => {
  const [running, added] = [await createApp("a-b", "count"), await createApp("a-c", "count")];
  await runRound(running, old);
  await runRound(await createApp("a", "join"), current);
  await runRound(running, old);
  await expect(added.start(old)).rejects.toThrow('wrote the metadata of app "a"');
  await runRound(added, current);
});

test("an app without a join of two streams can go back to rc.5", async () => {
  const app = await createApp("counting", "count");
  for (const version of [old, current]) await runRound(app, version);
  await app.sendRound();
  await using instance = await app.start(old);
  await app.untilProcessed();
  await until(() => instance.counts.processed === recordsPerRound);
  expect(instance.probe().isAlive).toBe(true);
});
