import { topology } from "@sordini/streams";
import { MemoryStoreProvider, planOf, startInstance } from "@sordini/streams/internal";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { noAccess } from "../workload/streams/instance.ts";
import { type Load, SdkClient } from "./load.ts";
import { readTopic } from "./read-state.ts";
import { textTopic } from "./topics.ts";

const clicks = textTopic("clicks");
const trails = textTopic("trails");
const lastClicks = ["0", "1", "2"].map((page) => ({ key: page, value: `${page}:last` }));

/** The state lists every click of a page, so it shows each one that was skipped or repeated. */
const app = topology("tracker", ({ stream }) => {
  stream(clicks)
    .keyBy("by-page", (click) => click.slice(0, 1))
    .aggregate(
      "clicks",
      () => "",
      (trail, click) => `${trail} ${click}`,
    )
    .changes()
    .to(trails);
});

/** Starts a Streams app with a repartition topic and a changelog, and keeps feeding it. */
export async function startStreamsApp(load: Load): Promise<void> {
  const client = new SdkClient(load.cluster);
  await client.admin.createTopics([clicks, trails].map(({ name }) => ({ name, partitions: 1 })));
  await startApp(load.cluster);
  void feed(load, client);
}

/** Continues the app on a restored cluster, and compares its results with its input (I101). */
export async function checkStreamsApp(client: SdkClient): Promise<void> {
  await startApp(client.cluster);
  await client.sdk.producer().sendMany(clicks, lastClicks);
  const input = (await readTopic(client, clicks)).map(({ value }) => ` ${value}`);
  let output = await readTopic(client, trails);
  while (output.filter(({ value }) => value?.endsWith("last")).length < lastClicks.length) {
    await client.process.sleep(300);
    output = await readTopic(client, trails);
  }
  const lengths = new Map<string | null, number>();
  for (const { key, value } of output) {
    const expected = input.filter((click) => click.startsWith(` ${key}:`)).join("");
    if (value === null || !expected.startsWith(value) || value.length <= (lengths.get(key) ?? 0)) {
      const text = `the restored Streams app has the wrong or repeated result "${value}"`;
      throw new InvariantViolation("I101", `${text} for the input "${expected}"`);
    }
    lengths.set(key, value.length);
  }
  client.cluster.counts.add("restored Streams apps checked");
}

async function feed(load: Load, client: SdkClient): Promise<void> {
  const producer = client.sdk.producer();
  for (;;) {
    await load.pause(client);
    await producer.send(clicks, { value: `${client.chance.between(0, 2)}:${load.newName()}` });
  }
}

async function startApp(cluster: SimCluster): Promise<void> {
  const { sdk, process, chance } = new SdkClient(cluster);
  const { stopped } = await startInstance(planOf(app), {
    client: sdk,
    clock: process,
    timers: process,
    rng: chance.rng,
    stores: new MemoryStoreProvider(`instance-${process.nodeId}`),
    commitIntervalMs: 30,
    newSecret: () => "secret",
    startQueries: async () => ({ address: "tracker:1", access: noAccess, close: async () => {} }),
  });
  stopped.catch((error: unknown) => cluster.world.fail(error));
}
