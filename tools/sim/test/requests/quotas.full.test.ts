import { crc32c, errorCode } from "@sordini/base";
import type { QuotaChange } from "@sordini/client";
import { BatchBuilder } from "@sordini/records";
import { Chance } from "@sordini/toolkit/chance";
import { apis } from "@sordini/wire";
import { beforeEach, describe, expect, test } from "vitest";
import { KafkaSocket } from "../../src/network/kafka-socket.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { errorsIn } from "./guarded-cluster.ts";
import { waitLogger } from "../wait-logger.ts";

// These tests check quotas with the production listener and SDK in virtual time.

const topic = "limited";
const rate = 10_000;
const value = new Uint8Array(2_000);

let small: SmallCluster;
let client: SimProcess;
let sdk: ReturnType<typeof createSdk>;
let waits: string[];
let sockets = 0;

beforeEach(async () => {
  small = await SmallCluster.started({ controllers: 1, brokers: 1, replicationFactor: 1 });
  await small.pass(1_000);
  client = small.cluster.newClient();
  waits = [];
  sdk = createSdk(small.cluster, client, {
    logger: waitLogger((message) => void waits.push(message)),
  });
  await run(async () => {
    const config = {
      "compression.type": "producer",
      "retention.ms": "-1",
      "retention.bytes": "-1",
    };
    await sdk.admin().createTopics([{ name: topic, partitions: 1, replicationFactor: 1, config }]);
  });
});

/** Runs `task` in the client's process, and returns how many virtual milliseconds it took. */
async function run(task: () => Promise<unknown>): Promise<number> {
  const startMs = small.world.nowMs;
  let running: Promise<unknown> = Promise.resolve();
  let isDone = false;
  client.run(() => {
    running = task();
    void Promise.allSettled([running]).then(() => (isDone = true));
  });
  await small.until(() => isDone);
  await running;
  return small.world.nowMs - startMs;
}

function setQuota(limits: QuotaChange["limits"]): Promise<number> {
  return run(() => sdk.admin().alterQuotas([{ entity: { user: null }, limits }]));
}

/** Transferring 30 seconds' worth must take 30 seconds, within 10 %. */
function expectThirtySeconds(elapsedMs: number): void {
  expect(elapsedMs).toBeGreaterThan(30_000 / 1.1);
  expect(elapsedMs).toBeLessThan(30_000 * 1.1);
}

const recordCount = (30 * rate) / value.length;

function connect() {
  const socket = new KafkaSocket({
    network: small.cluster.network,
    process: client,
    chance: new Chance(1),
    brokerId: 1,
    address: `limited:${++sockets}`,
    endpoint: () => small.cluster.node(1).kafkaEndpoint(),
    timeoutMs: 600_000,
  });
  const request: KafkaSocket["request"] = (api, version, body) => {
    const response = socket.request(api, version, body);
    socket.flush();
    return response;
  };
  return { socket, request };
}

function produceRequest(acks = 1) {
  const builder = new BatchBuilder({ bytesMax: 1 << 20 });
  builder.append({ value }, small.cluster.node(1).process?.wallMs() ?? 0);
  const partitionData = [{ index: 0, records: builder.build({ crc32c }) }];
  return { acks, timeoutMs: 5_000, topicData: [{ name: topic, partitionData }] };
}

async function fill(): Promise<void> {
  const { request } = connect();
  for (let sent = 0; sent < recordCount; sent++) {
    expect(errorsIn(await request(apis.produce, 9, produceRequest()))).toEqual([]);
  }
}

describe("a Kafka client", () => {
  test("that ignores the throttle time still produces at its quota", async () => {
    await setQuota({ producerByteRate: rate });
    expectThirtySeconds(await run(fill));
  });

  test("cannot avoid its quota by opening a connection for each request", async () => {
    await setQuota({ producerByteRate: rate });
    const elapsedMs = await run(async () => {
      for (let sent = 0; sent < recordCount; sent++) {
        const { socket, request } = connect();
        await request(apis.produce, 9, produceRequest());
        socket.close();
      }
    });
    expectThirtySeconds(elapsedMs);
  });

  test("is throttled with acks=0, and loses no record", async () => {
    await setQuota({ producerByteRate: rate });
    const elapsedMs = await run(async () => {
      const { socket, request } = connect();
      for (let sent = 1; sent < recordCount; sent++)
        socket.send(apis.produce, 9, produceRequest(0));
      const last = await request(apis.produce, 9, produceRequest());
      expect(last?.responses[0]?.partitionResponses[0]?.baseOffset).toBe(recordCount - 1);
    });
    expectThirtySeconds(elapsedMs);
  });

  test("S20: progresses with a quota below one batch, and resumes when it is removed", async () => {
    await setQuota({ producerByteRate: 10 });
    const { request } = connect();
    await run(async () => {
      const first = await request(apis.produce, 9, produceRequest());
      expect(errorsIn(first)).toEqual([]);
      expect(first?.throttleTimeMs).toBeGreaterThan(200_000);
    });
    const otherConnectionMs = await run(() => connect().request(apis.heartbeat, 4, unknownMember));
    expect(otherConnectionMs).toBeLessThan(1_000);
    let second: Promise<unknown> = Promise.resolve();
    client.run(() => void (second = request(apis.produce, 9, produceRequest())));
    await setQuota({ producerByteRate: null });
    expect(await run(() => second)).toBeLessThan(1_000);
    expect(await second).toMatchObject({ throttleTimeMs: 0 });
  });

  const unknownMember = { groupId: "group", memberId: "unknown", generationId: 1 };

  /** Reads every record through one fetch session, and returns the responses. */
  async function fetchAll() {
    const { request } = connect();
    const responses: { records: number; throttleTimeMs: number }[] = [];
    for (let fetchOffset = 0, sessionId = 0; fetchOffset < recordCount;) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 << 20 }];
      const session = { sessionId, sessionEpoch: responses.length };
      const body = { ...session, maxWaitMs: 500, minBytes: 1, topics: [{ topic, partitions }] };
      const response = await request(apis.fetch, 12, body);
      if (response === null) throw new Error("The broker closed the connection");
      expect(errorsIn(response)).toEqual([]);
      const bytes = response.responses[0]?.partitions[0]?.records?.length ?? 0;
      const records = Math.floor(bytes / value.length);
      responses.push({ records, throttleTimeMs: response.throttleTimeMs });
      fetchOffset += records;
      ({ sessionId } = response);
      expect(sessionId).not.toBe(0);
    }
    return responses;
  }

  test("fetches at its quota, and keeps its session when a throttled fetch is empty", async () => {
    await run(fill);
    await setQuota({ consumerByteRate: rate });
    expectThirtySeconds(await run(fetchAll));
    await run(async () => {
      const [first] = await fetchAll();
      expect(first?.records).toBe(0);
      expect(first?.throttleTimeMs).toBeGreaterThan(0);
    });
  });

  test("S20: pays for the partitions of forwarded commands that succeed", async () => {
    await setQuota({ controllerMutationRate: 1 });
    const create = (name: string, { version = 7, replicationFactor = 1 } = {}) => {
      const topics = [{ name, numPartitions: 20, replicationFactor, assignments: [], configs: [] }];
      return connect().request(apis.createTopics, version, { topics, timeoutMs: 5_000 });
    };
    await run(async () => {
      const invalid = await create("invalid", { replicationFactor: 9 });
      expect(invalid).toMatchObject({ throttleTimeMs: 0, topics: [{ errorCode: 38 }] });
      expect(errorsIn(await create("first"))).toEqual([]);
      const refused = await create("second");
      expect(refused?.topics[0]?.errorCode).toBe(errorCode("THROTTLING_QUOTA_EXCEEDED"));
      expect(refused?.throttleTimeMs).toBeGreaterThan(8_000);
      const old = await create("second", { version: 5 });
      expect(errorsIn(old)).toEqual([]);
      expect(old?.throttleTimeMs).toBeGreaterThan(28_000);
    });
    expect(await run(() => sdk.admin().deleteTopics(["first"]))).toBeGreaterThan(25_000);
  });

  test("over its mutation quota creates no topic automatically, but is not paused", async () => {
    await setQuota({ controllerMutationRate: 0.01 });
    const { request } = connect();
    const describeTopic = (name: string) =>
      request(apis.metadata, 9, { topics: [{ name }], allowAutoTopicCreation: true });
    await run(async () => {
      const resource = { type: "cluster", name: "" } as const;
      await sdk
        .admin()
        .alterConfigs([{ resource, key: "auto.create.topics.enable", value: "true" }]);
      await describeTopic("first");
      expect(await describeTopic("second")).toMatchObject({ throttleTimeMs: 0 });
      const names = (await sdk.admin().listTopics()).map(({ name }) => name);
      expect([names.includes("first"), names.includes("second")]).toEqual([true, false]);
    });
  });

  test("over its request quota is paused, but never for more than a second", async () => {
    await setQuota({ requestPercentage: 0.0001 });
    const elapsedMs = await run(async () => {
      const { request } = connect();
      for (let sent = 0; sent < 4; sent++) {
        expect((await request(apis.heartbeat, 4, unknownMember))?.throttleTimeMs).toBeGreaterThan(
          0,
        );
      }
    });
    expect(Math.round(elapsedMs / 1_000)).toBe(3);
  });
});

describe("the SDK", () => {
  async function produceAll(count = recordCount): Promise<void> {
    const producer = sdk.producer({ batchBytes: 3_200, requestBytes: 3_200 });
    await Promise.all(Array.from({ length: count }, () => producer.send(topic, { value })));
    await producer.close();
  }

  async function consumeAll(): Promise<void> {
    let count = 0;
    for await (const record of sdk.consumer({ from: "earliest" }).subscribe(topic)) {
      expect(record.offset).toBe(count);
      if (++count === recordCount) return;
    }
  }

  test("produces and consumes at its quotas", async () => {
    await setQuota({ producerByteRate: rate, consumerByteRate: rate });
    expectThirtySeconds(await run(produceAll));
    expectThirtySeconds(await run(consumeAll));
  });

  test("obeys a quota that is set while it is connected, and reports why it waits", async () => {
    const producer = sdk.producer();
    await run(() => producer.send(topic, { value }));
    await setQuota({ producerByteRate: 200 });
    await run(() => producer.send(topic, { value }));
    expect(await run(() => producer.send(topic, { value }))).toBeGreaterThan(8_000);
    expect(waits.at(-1)).toContain("throttling this client because of a quota");
  });

  test("keeps working under the smallest request quota", async () => {
    await setQuota({ requestPercentage: 0.0001 });
    // The broker responds at once, and then pauses the connection (KIP-219).
    await run(() => sdk.admin().listTopics());
    expect(await run(() => sdk.admin().listTopics())).toBeGreaterThanOrEqual(250);
    await run(() => produceAll(5));
  });
});
