import { type Admin, string } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { topology } from "@sordini/streams";
import { MemoryStoreProvider, planOf } from "@sordini/streams/internal";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, withCluster } from "../sdk-groups/fixture.ts";
import { counts, runs, start } from "./instance-fixture.ts";
import { changelog, entriesOf, never, HydrationFixture, target } from "./hydration-fixture.ts";

function stateOf(f: GroupFixture, topic: string) {
  return topicByName(f.small.cluster.image, topic)!.partitions.get(0)!;
}

const truncated = "it has records that were truncated from the changelog";
const config = {
  "cleanup.policy": "compact",
  "min.insync.replicas": "1",
  "unclean.leader.election.enable": "true",
};

test.each([
  { election: "unclean", added: ["a"], kept: ["first"] },
  { election: "unclean", added: ["a", "b", "c"], kept: ["first"] },
  { election: "clean", added: ["a"], kept: ["first", "second"] },
])("a resumed store equals its changelog ($election election, then $added)", (each) =>
  withCluster(1, async (f) => {
    const hydrations = new HydrationFixture(f);
    const { cluster } = f.small;
    const isUnclean = each.election === "unclean";
    const assignments = [0, 1].map((partition) => ({ partition, replicas: [1, 2] }));
    await f.sdk.admin().createTopics([{ name: changelog.name, assignments, config }]);
    const producer = f.sdk.producer({ idempotent: false });
    const write = (key: string) => producer.send(changelog, { key, value: "1", partition: 0 });
    await write("first");
    if (isUnclean) cluster.kill(cluster.node(2));
    await f.until(() => stateOf(f, changelog.name).isr.length === (isUnclean ? 1 : 2));
    await write("second");
    await hydrations.hydrate();

    cluster.kill(cluster.node(1));
    if (isUnclean) cluster.node(2).start();
    await f.until(() => stateOf(f, changelog.name).leader === 2);
    for (const key of each.added) await write(key);
    expect(Object.keys(await hydrations.hydrate())).toEqual([...each.added, ...each.kept]);
    expect([hydrations.rebuilds, hydrations.errors]).toEqual([isUnclean ? [truncated] : [], []]);
  })(),
);

test(
  "a task stamps its store with the epoch of the leader that it last wrote to",
  withCluster(1, async (f) => {
    await f.create(counts.name);
    const stores = new MemoryStoreProvider("a");
    const { app } = await start(f, "a", { stores });
    await f.until(() => runs(app, 2));
    const topic = "counter-digits-changelog";
    f.small.cluster.kill(f.small.cluster.node(stateOf(f, topic).leader));
    await f.send(10);
    await f.until(() => app.counts.processed === 20);
    await app.close();
    const { stamp } = await stores.open({ store: "digits", partition: 0 });
    expect(stamp?.leaderEpoch).toBe(stateOf(f, topic).leaderEpoch);
  }),
);

/** Makes broker 2 the leader after `write`. In an unclean election, it lacks those records. */
async function electAfter(
  f: GroupFixture,
  { topic, isUnclean }: { readonly topic: string; readonly isUnclean: boolean },
  write: () => Promise<unknown>,
): Promise<void> {
  const { cluster } = f.small;
  if (isUnclean) cluster.kill(cluster.node(2));
  await f.until(() => stateOf(f, topic).isr.length === (isUnclean ? 1 : 2));
  await write();
  cluster.kill(cluster.node(1));
  if (isUnclean) cluster.node(2).start();
  await f.until(() => stateOf(f, topic).leader === 2);
  cluster.node(1).start();
}

test(
  "a view is rebuilt if its truncated changelog ends at its stored offset",
  withCluster(1, async (f) => {
    const hydrations = new HydrationFixture(f);
    const assignments = [0, 1].map((partition) => ({ partition, replicas: [1, 2] }));
    await f.sdk.admin().createTopics([{ name: changelog.name, assignments, config }]);
    const producer = f.sdk.producer({ idempotent: false });
    const write = (key: string) => producer.send(changelog, { key, value: "1", partition: 0 });
    const view = async () => {
      const state = await hydrations.start();
      const entries = await entriesOf(await state.follow(target, never));
      await state.close();
      return Object.keys(entries);
    };
    await write("kept");
    await electAfter(f, { topic: changelog.name, isUnclean: true }, () => write("lost").then(view));
    await write("new");
    expect(await view()).toEqual(["kept", "new"]);
    expect([hydrations.rebuilds, hydrations.errors]).toEqual([[truncated], []]);
  }),
);

test.each([true, false])("a running task's store equals its changelog (unclean: %s)", (isUnclean) =>
  withCluster(1, async (f) => {
    const topic = "counter-digits-changelog";
    const assignments = [{ partition: 0, replicas: [1, 2] }];
    await f.create(counts.name);
    // The app must create its own changelog, so its client chooses the replicas.
    const client = createSdk(f.small.cluster, f.small.cluster.newClient());
    const newAdmin = client.admin.bind(client);
    const createTopics: Admin["createTopics"] = (topics) =>
      newAdmin().createTopics(
        topics.map((each) =>
          each.name === topic
            ? { name: topic, assignments, config: { ...each.config, ...config } }
            : each,
        ),
      );
    client.admin = () => Object.assign(newAdmin(), { createTopics });
    const stores = new MemoryStoreProvider("a");
    const rebuilds: unknown[] = [];
    const warn = ({ reason }: { reason?: unknown }) => void (reason && rebuilds.push(reason));
    const { app } = await start(f, "a", {
      client,
      stores,
      logger: { debug() {}, info() {}, warn },
    });
    const process = async (count: number) => {
      const goal = app.counts.processed + 2 * count;
      await f.send(count);
      await f.until(() => app.counts.processed === goal);
    };
    await process(1);
    await electAfter(f, { topic, isUnclean }, () => process(1));
    await process(5);
    await process(1);
    await app.close();
    const entries = await entriesOf(await stores.open({ store: "digits", partition: 0 }));
    expect(Object.keys(entries)).toHaveLength(isUnclean ? 7 : 8);
    expect(rebuilds).toEqual(isUnclean ? [truncated] : []);
  })(),
);

test.each([1, 5])("an app continues where its source was truncated (%i new records)", (added) =>
  withCluster(1, async (f) => {
    const admin = f.sdk.admin();
    const source = { name: "lossy", key: string, value: string } as const;
    const assignments = [{ partition: 0, replicas: [1, 2] }];
    await admin.createTopics([
      { name: source.name, assignments, config: { ...config, "cleanup.policy": "delete" } },
    ]);
    const plan = planOf(topology("lossy", ({ stream }) => void stream(source).count("n")));
    const producer = f.sdk.producer({ idempotent: false });
    const write = async (count: number) => {
      for (let i = 0; i < count; i++) await producer.send(source, { key: "k", value: "" });
    };
    const run = async (count: number) => {
      const { app } = await start(f, "a", { plan });
      await Promise.race([app.stopped, f.until(() => app.counts.processed >= count)]);
      await app.close();
      expect(app.counts.processed).toBe(count);
    };
    const failure = () => start(f, "a", { plan }).then(({ app }) => app.stopped);
    const moveTo = (to: number) => admin.resetGroupOffsets("lossy", { to, topics: [source.name] });
    await write(2);
    await electAfter(f, { topic: source.name, isUnclean: true }, () => write(3).then(() => run(5)));
    await write(added);

    await expect(failure()).rejects.toThrow("--topic lossy:0 --to 2`");
    await moveTo(1);
    const message = expect.stringContaining("--to 2`");
    await expect(failure()).rejects.toMatchObject({ code: "OFFSETS_REWOUND", message });
    await moveTo(2);
    await run(added);
    // The truncation does not excuse a second rewind.
    await moveTo(2);
    await expect(failure()).rejects.toMatchObject({ code: "OFFSETS_REWOUND" });
  })(),
);
