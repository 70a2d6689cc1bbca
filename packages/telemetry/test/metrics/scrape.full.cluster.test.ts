import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { text } from "node:stream/consumers";
import { type Admin, Client } from "@sordini/client";
import { type Cluster, type NodeProcess, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { metrics, metricSections } from "../../src/metrics/definitions.ts";
import { Samples } from "./samples.ts";

// The cluster is secure, so the brokers exchange their offsets over mutual TLS. The tests run in
// order, and the last two each kill a node.

const topic = "orders";
/** The id has every character that the text format escapes. */
const consumergroup = 'bill"ing\\\n';
const recordAgeSeconds = 3_600;
const valueBytes = 1_000;
const patiently = { timeout: 20_000, interval: 200 };

let cluster: Cluster;
let client: Client;
let admin: Admin;

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 3,
    secure: true,
    http: true,
    objectStore: true,
    settings: { "sordini.backup.interval.ms": "4000" },
  });
  client = new Client(cluster.clientOptions);
  admin = client.admin();
  await admin.createTopics([{ name: topic, partitions: 4, replicationFactor: 3 }]);
  await using producer = client.producer();
  const timestampMs = Date.now() - recordAgeSeconds * 1000;
  const value = new Uint8Array(valueBytes);
  const records = Array.from({ length: 40 }, (_, i) => ({ partition: i % 4, value, timestampMs }));
  await producer.sendMany(topic, records);
  const offsets = [10, 7, 2].map((offset, partition) => ({ topic, partition, offset }));
  await admin.resetGroupOffsets(consumergroup, { offsets });
  await admin.resetQueue("packer", { offsets });
  await using queue = client.queue(topic, { group: "packer" });
  await queue.add({ value }, { delayMs: 3_600_000 });
});
afterAll(async () => {
  await client.close();
  await cluster.close();
});

async function scrape(node: NodeProcess, path = "/metrics", password?: string): Promise<Samples> {
  const { ca, admin: user } = cluster.security;
  const auth = `${user.name}:${password ?? user.password}`;
  const request = get(node.httpUrl + path, { ca: ca.cert, auth, agent: false });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  const body = await text(response);
  if (response.statusCode !== 200) throw new Error(`${response.statusCode} ${body}`);
  return Samples.parse(body);
}

async function scrapeAll(): Promise<Samples> {
  const running = cluster.nodes.filter(({ isRunning }) => isRunning);
  const scrapes = await Promise.all(running.map((node) => scrape(node)));
  return new Samples(scrapes.flatMap(({ all }) => all));
}

/** Scrapes until the background exchange has delivered every value. */
async function whenComplete(scrapeOnce: () => Promise<Samples>): Promise<Samples> {
  let samples = new Samples([]);
  const lacking = async () => {
    samples = await scrapeOnce();
    const ages = samples.values("sordini_consumergroup_lag_seconds");
    const queueAges = samples.values("sordini_queue_oldest_job_age_seconds");
    return samples.sum("sordini_metrics_missing_brokers") + 4 - ages.length - queueAges.length;
  };
  await expect.poll(lacking, patiently).toBe(0);
  return samples;
}

function expectExporterSeries(samples: Samples): void {
  expect(samples.values("kafka_brokers")).toEqual([3]);
  expect(samples.values("kafka_broker_info")).toEqual([1, 1, 1]);
  expect(samples.values("kafka_topic_partitions", { topic })).toEqual([4]);
  const ofPartitions = (name: string) => samples.values(`kafka_topic_partition_${name}`, { topic });
  expect(ofPartitions("current_offset")).toEqual([10, 10, 10, 10]);
  expect(ofPartitions("oldest_offset")).toEqual([0, 0, 0, 0]);
  expect(ofPartitions("replicas")).toEqual([3, 3, 3, 3]);
  const ofGroup = (name: string) => samples.values(name, { consumergroup });
  expect(ofGroup("kafka_consumergroup_current_offset")).toEqual([10, 7, 2, -1]);
  expect(ofGroup("kafka_consumergroup_lag")).toEqual([0, 3, 8, -1]);
  expect(ofGroup("kafka_consumergroup_lag_sum")).toEqual([11]);
  expect(ofGroup("kafka_consumergroup_members")).toEqual([0]);
  // All 10 records of the partition without progress count as ready.
  expect(samples.values("sordini_queue_ready_jobs", { queue: "packer", topic })).toEqual([21]);
  const hours = ofGroup("sordini_consumergroup_lag_seconds").map((each) => each / recordAgeSeconds);
  expect(hours).toEqual([0, expect.closeTo(1, 1), expect.closeTo(1, 1)]);
}

test("the nodes together report each partition and each group once", async () => {
  const samples = await whenComplete(scrapeAll);
  expectExporterSeries(samples);
  const partitionCount = samples.sum("kafka_topic_partitions");
  expect(samples.sum("kafka_server_replicamanager_leadercount")).toBe(partitionCount);
  expect(samples.sum("kafka_server_replicamanager_partitioncount")).toBe(3 * partitionCount);
  expect(samples.sum("kafka_controller_kafkacontroller_activecontrollercount")).toBe(1);
});

test("the event loop's delay is measured between scrapes", async () => {
  const delay = async () => (await scrape(cluster.node(1))).sum("nodejs_eventloop_lag_max_seconds");
  await expect.poll(delay, patiently).toBeGreaterThanOrEqual(0.01);
});

test("each broker reports the whole cluster on /metrics/cluster", async () => {
  const clusterWide = metricSections.filter(({ isClusterWide }) => isClusterWide);
  const names = new Set(clusterWide.flatMap((section) => Object.keys(section.metrics)));
  const scrapeCluster = (node: NodeProcess) => whenComplete(() => scrape(node, "/metrics/cluster"));
  for (const samples of await Promise.all(cluster.nodes.map(scrapeCluster))) {
    expectExporterSeries(samples);
    expect(new Set(samples.all.map(({ name }) => name))).toEqual(names);
  }
});

test("bytes in and out are the bytes that the leaders store", async () => {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const offsets: number[] = [];
  for await (const { offset } of consumer.subscribe(topic)) offsets.push(offset);
  expect(offsets).toHaveLength(40);
  const samples = await scrapeAll();
  const traffic = (name: string) =>
    samples.sum(`kafka_server_brokertopicmetrics_${name}_total`, { topic });
  expect(traffic("messagesin")).toBe(40);
  expect(traffic("bytesin")).toBe(samples.sum("kafka_log_log_size", { topic }) / 3);
  expect(traffic("bytesout")).toBe(traffic("bytesin"));
  expect(samples.sum("sordini_request_duration_seconds_count", { api: "fetch" })).toBeGreaterThan(
    0,
  );
  expect(samples.sum("sordini_fsync_duration_seconds_count")).toBeGreaterThan(0);
});

test("every metric in the table is reported with its labels, and no other", async () => {
  const backupAges = async () =>
    (await scrape(cluster.node(1), "/metrics")).values("sordini_backup_age_seconds");
  await expect.poll(backupAges, { interval: 250 }).toHaveLength(1);
  // A group with a status topic is a Streams app.
  await admin.createTopics([{ name: "shop-streams-status", partitions: 4 }]);
  await admin.resetGroupOffsets("shop", { offsets: [{ topic, partition: 0, offset: 0 }] });
  const appCounts = async () => (await scrapeAll()).values("sordini_streams_app_records");
  await expect.poll(appCounts, patiently).not.toEqual([]);
  await admin.alterQuotas([{ entity: { user: null }, limits: { producerByteRate: 1_000 } }]);
  await using producer = client.producer();
  await admin.createTopics([{ name: "throttled" }]);
  await producer.send("throttled", { value: new Uint8Array(100_000) });
  await expect(admin.deleteGroups(["unknown"])).rejects.toThrow("unknown");
  await expect(scrape(cluster.node(1), "/metrics", "wrong")).rejects.toThrow("401");

  const samples = await scrapeAll();
  await admin.deleteGroups(["shop"]);
  await admin.deleteTopics(["shop-streams-status"]);
  const reported = samples.all.map(({ name, labels }) => {
    const metric = name in metrics ? name : name.replace(/_(bucket|sum|count)$/, "");
    return [metric, Object.keys(labels).filter((label) => label !== "le")];
  });
  const defined = Object.entries(metrics)
    .filter(([name]) => process.platform === "linux" || !name.endsWith("_fds"))
    .map(([name, { labels }]) => [name, labels]);
  expect(Object.fromEntries(reported)).toEqual(Object.fromEntries(defined));
  expect(samples.sum("sordini_authentication_failures_total")).toBe(1);
  const expiries = samples.values("sordini_certificate_expiry_timestamp_seconds");
  expect(expiries.map((seconds) => seconds * 1000 > Date.now())).toEqual(Array(12).fill(true));
});

test("the series of a deleted group and of a deleted topic disappear", async () => {
  await admin.deleteGroups([consumergroup]);
  await admin.deleteTopics(["throttled"]);
  const remaining = (samples: Samples) =>
    samples.all.filter(
      ({ labels }) => "consumergroup" in labels || labels["topic"] === "throttled",
    );
  await expect.poll(async () => remaining(await scrapeAll()), patiently).toEqual([]);
  const scrapeCluster = () => scrape(cluster.node(1), "/metrics/cluster");
  await expect.poll(async () => remaining(await scrapeCluster()), patiently).toEqual([]);
});

test("the active controller reports a partition that has lost its only replica", async () => {
  await admin.createTopics([{ name: "single", assignments: [{ partition: 0, replicas: [3] }] }]);
  await cluster.node(3).kill();
  const state = async () => {
    const samples = await scrapeAll();
    return {
      brokers: samples.values("kafka_brokers"),
      offline: samples.sum("kafka_controller_kafkacontroller_offlinepartitionscount"),
      leaders: samples.values("kafka_topic_partition_leader", { topic: "single" }),
      inSync: samples.values("kafka_topic_partition_in_sync_replica", { topic }),
    };
  };
  const degraded = { brokers: [2], offline: 1, leaders: [-1], inSync: [2, 2, 2, 2] };
  await expect.poll(state, patiently).toEqual(degraded);
});

test("the survivor of three nodes reports that the cluster is down", async () => {
  await cluster.node(2).kill();
  const state = async () => {
    const own = await scrape(cluster.node(1));
    const whole = await scrape(cluster.node(1), "/metrics/cluster");
    return {
      controllers: own.sum("kafka_controller_kafkacontroller_activecontrollercount"),
      sessions: own.sum("sordini_broker_controller_connected"),
      isStalled: own.sum("sordini_broker_stalled_partitions") > 0,
      missingBrokers: whole.sum("sordini_metrics_missing_brokers"),
    };
  };
  const down = { controllers: 0, sessions: 0, isStalled: true, missingBrokers: 1 };
  await expect.poll(state, patiently).toEqual(down);
});
