import { expect, test } from "vitest";
import { Client, type ConsumerOptions, string } from "../../src/index.ts";
import { FakeCluster, type FakeTopic } from "../fake/fake-cluster.ts";

const topic = { name: "t", key: string, value: string } as const;

interface Fixture extends AsyncDisposable {
  readonly cluster: FakeCluster;
  /** Returns the next `count` values of one continuing iteration. */
  read(count: number): Promise<(string | null)[]>;
}

async function setUp(options: ConsumerOptions, partitions = 1): Promise<Fixture> {
  const cluster = await FakeCluster.start(2);
  cluster.createTopic("t", partitions);
  cluster.log("t").write(["old 0", "old 1", "old 2"].map((value) => ({ value })));
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs: 2_000 });
  const records = client.consumer(options).subscribe([topic]);
  return {
    cluster,
    read: async (count) => {
      const values: (string | null)[] = [];
      while (values.length < count) values.push((await records.next()).value?.value ?? null);
      return values;
    },
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

test.each([["earliest"], [0], [2], ["latest"], [{ timestampMs: 1 }]] as const)(
  "from %j: a recreated topic is read from its first record",
  async (from) => {
    await using w = await setUp({ from });
    const first = w.read(1);
    await expect.poll(() => w.cluster.assignments.length).toBeGreaterThan(0);
    w.cluster.log("t").write([{ value: "old 3" }]);
    w.cluster.pumpAll();
    await first;
    w.cluster.deleteTopic("t");
    w.cluster.createTopic("t", 1);
    const newValues = Array.from({ length: 8 }, (_, i) => `new ${i}`);
    w.cluster.log("t").write(newValues.map((value) => ({ value })));
    w.cluster.pumpAll();
    const seen = await w.read(9 - (await readOld(w)));
    expect(seen.filter((value) => value?.startsWith("new"))).toEqual(newValues.slice(1));
  },
);

/** Skips buffered records of the old topic, up to the first record of the new one. */
async function readOld(w: Fixture): Promise<number> {
  for (;;) {
    const [value] = await w.read(1);
    if (value?.startsWith("new") !== true) continue;
    expect(value).toBe("new 0");
    return 2;
  }
}

/** Waits for `count` more metadata requests, by which time earlier responses have been applied. */
async function moreMetadata(cluster: FakeCluster, count: number): Promise<void> {
  const wanted = cluster.metadataRequests + count;
  await expect
    .poll(() => cluster.metadataRequests, { timeout: 20_000 })
    .toBeGreaterThanOrEqual(wanted);
}

test("follows a recreated topic with more or fewer partitions", async () => {
  await using w = await setUp({ from: "earliest" }, 3);
  await w.read(3);
  w.cluster.createTopic("t", 2);
  w.cluster.log("t", 0).write([{ value: "a" }]);
  w.cluster.log("t", 1).write([{ value: "b" }]);
  w.cluster.pumpAll();
  expect(new Set(await w.read(2))).toEqual(new Set(["a", "b"]));
  w.cluster.createTopic("t", 4);
  for (const partition of [0, 1, 2, 3]) {
    w.cluster.log("t", partition).write([{ value: `p${partition}` }]);
  }
  w.cluster.pumpAll();
  expect(new Set(await w.read(4))).toEqual(new Set(["p0", "p1", "p2", "p3"]));
});

test("reads a partition once after it disappears and returns in a third topic", async () => {
  await using w = await setUp({ from: "earliest" }, 2);
  const { cluster } = w;
  await w.read(3);
  // Metadata reports the second topic while the first is still being served.
  cluster.topics.set("t, not yet deleted", cluster.topics.get("t") as FakeTopic);
  cluster.createTopic("t", 2);
  cluster.log("t", 1).write([{ value: "second topic" }]);
  expect(await w.read(1)).toEqual(["second topic"]);
  cluster.createTopic("t", 1);
  cluster.log("t").write([{ value: "one partition" }]);
  expect(await w.read(1)).toEqual(["one partition"]);
  cluster.createTopic("t", 4);
  cluster.log("t", 1).leaderId = 0;
  cluster.log("t", 1).write([{ value: "third topic" }]);
  expect(await w.read(1)).toEqual(["third topic"]);
  // Force any partition that is still attached to the first topic's broker to reattach.
  cluster.broker(1).close();
  await moreMetadata(cluster, 4);
  await cluster.broker(1).listen();
  cluster.log("t", 3).write([{ value: "from the broker that was away" }]);
  expect(await w.read(1)).toEqual(["from the broker that was away"]);
});

test("a lagging broker cannot switch the consumer back to the deleted topic", async () => {
  await using w = await setUp({ from: "earliest" });
  await w.read(3);
  w.cluster.laggingTopics.set(1, new Map(w.cluster.topics));
  w.cluster.createTopic("t", 1);
  w.cluster.log("t").write([{ value: "new 0" }, { value: "new 1" }]);
  w.cluster.pumpAll();
  expect(await w.read(2)).toEqual(["new 0", "new 1"]);
  w.cluster.onMetadata = (brokerId) => (brokerId === 0 ? "LEADER_NOT_AVAILABLE" : null);
  const next = w.read(1);
  const { metadataRequests } = w.cluster;
  await expect
    .poll(() => w.cluster.metadataRequests, { timeout: 4_000 })
    .toBeGreaterThan(metadataRequests + 1);
  w.cluster.onMetadata = () => null;
  w.cluster.log("t").write([{ value: "new 2" }]);
  w.cluster.pumpAll();
  expect(await next).toEqual(["new 2"]);
});

test("starts at the new topic's log start offset if it is above 0", async () => {
  await using w = await setUp({ from: 0 });
  await w.read(3);
  const { partitions } = w.cluster.createTopic("t", 1);
  const [log] = partitions;
  log?.write([{ value: "deleted" }]);
  log?.write([{ value: "kept" }]);
  if (log !== undefined) log.logStart = 1;
  w.cluster.pumpAll();
  expect(await w.read(1)).toEqual(["kept"]);
});

test("stopAtEnd fails if the topic is recreated before the end", async () => {
  await using w = await setUp({ from: "earliest", stopAtEnd: true, fetchBytes: 1 });
  w.cluster.log("t").write([{ value: "old 3" }]);
  await w.read(1); // The buffer has no capacity for more.
  w.cluster.createTopic("t", 1);
  await expect(w.read(5)).rejects.toMatchObject({ code: "UNKNOWN_TOPIC_ID", topic: "t" });
});

test("a finished iteration is unaffected by a recreated topic", async () => {
  await using w = await setUp({ from: "earliest", stopAtEnd: true });
  expect(await w.read(3)).toEqual(["old 0", "old 1", "old 2"]);
  const { metadataRequests } = w.cluster;
  w.cluster.createTopic("t", 1);
  await expect
    .poll(() => w.cluster.metadataRequests, { timeout: 10_000 })
    .toBeGreaterThan(metadataRequests + 1);
  expect(await w.read(1)).toEqual([null]);
});

test("ignores a failed offset reset for a partition that no longer exists", async () => {
  await using w = await setUp({ from: 9, outOfRange: "earliest" }, 2);
  let lookups = 0;
  w.cluster.log("t", 1).offsetAt = () => {
    lookups++;
    const error = w.cluster.broker(1).errorFields("LEADER_NOT_AVAILABLE");
    return { offset: -1, timestampMs: -1, ...error };
  };
  await w.read(3);
  await expect.poll(() => lookups).toBeGreaterThan(0);
  w.cluster.createTopic("t", 1);
  w.cluster.log("t").write([{ value: "new" }]);
  expect(await w.read(1)).toEqual(["new"]);
  await moreMetadata(w.cluster, 2);
  w.cluster.log("t").write([{ value: "newer" }]);
  w.cluster.pumpAll();
  expect(await w.read(1)).toEqual(["newer"]);
});

test("an explicit start offset refers to the current topic, not a cached one", async () => {
  using cluster = await FakeCluster.start(2);
  cluster.createTopic("t", 1);
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.producer().ready("t"); // the client knows the old topic
  cluster.createTopic("t", 1);
  cluster.log("t").write(["0", "1", "2"].map((value) => ({ value })));
  await new Promise((resolve) => setTimeout(resolve, 1_100));
  const records = client.consumer({ from: 1 }).subscribe([topic]);
  expect((await records.next()).value?.value).toBe("1");
});
