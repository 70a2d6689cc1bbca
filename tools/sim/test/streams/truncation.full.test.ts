import { topicByName } from "@sordini/metadata";
import { MemoryStoreProvider } from "@sordini/streams/internal";
import { expect, test } from "vitest";
import { type GroupFixture, withCluster } from "../sdk-groups/fixture.ts";
import { counts, runs, start } from "./instance-fixture.ts";
import { changelog, RestoreFixture } from "./restore-fixture.ts";

function stateOf(f: GroupFixture, topic: string) {
  return topicByName(f.small.cluster.image, topic)!.partitions.get(0)!;
}

test.each([
  { election: "unclean", added: ["a"], kept: ["first"] },
  { election: "unclean", added: ["a", "b", "c"], kept: ["first"] },
  { election: "clean", added: ["a"], kept: ["first", "second"] },
])("a resumed store equals its changelog ($election election, then $added)", (each) =>
  withCluster(1, async (f) => {
    const restores = new RestoreFixture(f);
    const { cluster } = f.small;
    const isUnclean = each.election === "unclean";
    const assignments = [0, 1].map((partition) => ({ partition, replicas: [1, 2] }));
    const config = {
      "cleanup.policy": "compact",
      "min.insync.replicas": "1",
      "unclean.leader.election.enable": "true",
    };
    await f.sdk.admin().createTopics([{ name: changelog.name, assignments, config }]);
    const producer = f.sdk.producer({ idempotent: false });
    const write = (key: string) => producer.send(changelog, { key, value: "1", partition: 0 });
    await write("first");
    if (isUnclean) cluster.kill(cluster.node(2));
    await f.until(() => stateOf(f, changelog.name).isr.length === (isUnclean ? 1 : 2));
    await write("second");
    await restores.restore();

    cluster.kill(cluster.node(1));
    if (isUnclean) cluster.node(2).start();
    await f.until(() => stateOf(f, changelog.name).leader === 2);
    for (const key of each.added) await write(key);
    expect(Object.keys(await restores.restore())).toEqual([...each.added, ...each.kept]);
    const reason = "it has records that were truncated from the changelog";
    expect([restores.rebuilds, restores.errors]).toEqual([isUnclean ? [reason] : [], []]);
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
    const { stamp } = await stores.open({ store: "digits", partition: 0 });
    expect(stamp?.leaderEpoch).toBe(stateOf(f, topic).leaderEpoch);
  }),
);
