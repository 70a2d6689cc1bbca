import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Client, type NewTopic } from "../../src/index.ts";

type Config = Record<string, string>;

let cluster: TestCluster;
let client: Client;
const warnings: string[] = [];

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  const warn = (fields: Record<string, unknown>, text: string) =>
    void (fields["isBlocked"] !== true && warnings.push(text));
  client = new Client({ ...cluster.clientOptions, logger: { debug() {}, info() {}, warn } });
});

afterAll(async () => {
  await client.close();
  await cluster.close();
});

/** Creates a topic, and returns a function that requests it again and resolves to the warnings. */
async function existing(config: Config) {
  const name = `existing-${crypto.randomUUID()}`;
  await client.admin().createTopics([{ name, partitions: 1, replicationFactor: 1, config }]);
  const request = async (topic: Omit<NewTopic, "name">, validateOnly = false) => {
    const options = { ifNotExists: true, validateOnly };
    expect(await client.admin().createTopics([{ name, ...topic }], options)).toEqual([]);
    return warnings.splice(0);
  };
  return { name, request };
}

test.each<[Config, string, string]>([
  [{}, "retention.ms", "-1"],
  [{}, "retention.ms", "2592000000"],
  [{ "cleanup.policy": "compact" }, "min.compaction.lag.ms", "1000"],
  [{}, "min.insync.replicas", "3"],
  [{}, "cleanup.policy", "compact"],
  [{ "cleanup.policy": "compact,delete" }, "cleanup.policy", "compact"],
])("ifNotExists rejects a topic with %j for %s=%s until it is set", async (own, key, value) => {
  const { name, request } = await existing(own);
  const topic = { config: { [key]: value } };
  for (const validateOnly of [false, true]) {
    await expect(request(topic, validateOnly)).rejects.toMatchObject({
      code: "TOPIC_ALREADY_EXISTS",
      topic: name,
      message: expect.stringContaining(`\`sordini config set --topic ${name} ${key}=${value}\``),
    });
  }
  await client.admin().alterConfigs([{ resource: { type: "topic", name }, key, value }]);
  expect(await request(topic)).toEqual([]);
});

test.each<[Config, Omit<NewTopic, "name">, string]>([
  [{ "retention.ms": "60000" }, { config: { "retention.ms": "-1" } }, '"60000", not "-1"'],
  [{}, { config: { "retention.ms": "60000" } }, 'retention.ms "604800000", not "60000"'],
  [{ "cleanup.policy": "compact" }, { config: { "retention.ms": "-1" } }, 'not "-1"'],
  [{}, { config: { "delete.retention.ms": "999999999" } }, "delete.retention.ms"],
  [{}, { config: { "segment.ms": "60000" } }, "segment.ms"],
  [{}, { config: { "retension.ms": "-1" } }, "no setting retension.ms"],
  [{}, { partitions: 3 }, "1 partition, not 3"],
  [{}, { replicationFactor: 3 }, "replication factor 1, not 3"],
])("ifNotExists only warns if a topic with %j lacks %j", async (own, topic, text) => {
  const { request } = await existing(own);
  expect(await request(topic)).toEqual([expect.stringContaining(text)]);
});

test("ifNotExists rejects a number that is none", async () => {
  const { request } = await existing({});
  await expect(request({ config: { "retention.ms": "30d" } })).rejects.toThrow('not "30d"');
});

test("ifNotExists says nothing if only the spelling differs", async () => {
  const { request } = await existing({ "cleanup.policy": "compact,delete" });
  const config = {
    "cleanup.policy": "delete, compact",
    "min.cleanable.dirty.ratio": "0.50",
    "unclean.leader.election.enable": "FALSE",
  };
  expect(await request({ partitions: 1, replicationFactor: 1, config })).toEqual([]);
});

test("ifNotExists warns that Sordini's default retention is not exactly seven days", async () => {
  const { request } = await existing({});
  const said = await request({ config: { "retention.ms": "604800000" } });
  expect(said.join()).toMatch(isKafka ? /^$/ : /the default retention.ms/);
});
