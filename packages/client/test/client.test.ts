import { describe, expect, test } from "vitest";
import { Client, ConnectionError, SordiniError } from "../src/index.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

describe("options are checked where they are given", () => {
  test.each([
    ["", "bootstrap names no broker"],
    ["localhost", 'bootstrap "localhost" is not host:port'],
    ["a:1,b:99999", 'bootstrap "b:99999" is not host:port'],
  ])("bootstrap %j", (bootstrap, message) => {
    expect(() => new Client({ bootstrap })).toThrow(message);
  });

  test("an address that is not set, as of an environment variable", () => {
    const error = expect.objectContaining({
      code: "INVALID_CONFIG",
      message: "bootstrap names no broker; give host:port",
    }) as Error;
    for (const bootstrap of [undefined, null, [], [undefined]]) {
      expect(() => new Client({ bootstrap } as never)).toThrow(error);
    }
  });

  test("addresses as a list, with spaces, IPv6", () => {
    expect(() => new Client({ bootstrap: ["[::1]:9092", " b:1 "] })).not.toThrow();
  });

  test("names that mean nothing, from programs without types", async () => {
    await using client = new Client({ bootstrap: "a:1" });
    const options = { groupId: "g" } as object;
    expect(() => client.consumer(options)).toThrow("groupId is no option of a consumer");
    expect(() => client.producer({ transactionalId: "t" } as object)).toThrow(
      "transactionalId is no option of a producer; there are acks, batchBytes,",
    );
    const topic = { name: "t", settings: { "min.insync.replicas": "2" } };
    await expect(client.admin().createTopics([topic])).rejects.toMatchObject({
      code: "INVALID_CONFIG",
      message: expect.stringMatching(/^settings is no option of a new topic; .*, config,/),
    });
    const from = 99n as unknown as number;
    const [read] = await Promise.allSettled([client.admin().listOffsets(["t"], from)]);
    expect(read).toMatchObject({ reason: { code: "INVALID_REQUEST" } });
  });

  test("numbers, acks, codecs, groups", () => {
    const client = new Client({ bootstrap: "a:1" });
    expect(() => client.producer({ acks: 2 as 1 })).toThrow('acks is 2; it may be "all", 1 or 0');
    expect(() => client.producer({ acks: 1, idempotent: true })).toThrow(
      'idempotent is true with acks: 1; it needs acks: "all"',
    );
    expect(() => client.producer({ batchBytes: -1 })).toThrow("batchBytes is -1");
    expect(() => client.producer({ compression: "brotli" as "gzip" })).toThrow(
      'compression is "brotli"; it may be none, gzip, snappy, lz4, zstd',
    );
    expect(() => client.consumer({ group: "" })).toThrow("group has 0 characters");
    expect(() => new Client({ bootstrap: "a:1", connectTimeoutMs: 0 })).toThrow("connectTimeoutMs");
  });

  // What a program in JavaScript may say, or one that is used to another client.
  test("options that do not exist, which would do nothing", async () => {
    const client = new Client({ bootstrap: "a:1" });
    const admin = client.admin();
    const calls: [string, () => unknown][] = [
      ["brokers", () => new Client({ bootstrap: "a:1", brokers: [] } as never)],
      ["groupId", () => client.consumer({ groupId: "g" } as never)],
      ["retries", () => client.producer({ retries: 5 } as never)],
      ["partitons", () => admin.createTopics([{ name: "t", partitons: 5 } as never])],
      ["validateonly", () => admin.createTopics([{ name: "t" }], { validateonly: true } as never)],
      ["partitions", () => admin.createPartitions([{ name: "t", partitions: 5 } as never])],
      ["validate", () => admin.createPartitions([], { validate: true } as never)],
      ["name", () => admin.alterConfigs([{ name: "retention.ms", value: "1" } as never])],
      ["dryRun", () => admin.alterConfigs([], { dryRun: true } as never)],
      ["topics", () => admin.electLeaders({ topics: ["t"] } as never)],
    ];
    for (const [name, call] of calls) {
      const error: unknown = await (async () => call())().catch((reason: unknown) => reason);
      expect(error).toBeInstanceOf(SordiniError);
      expect(error).toMatchObject({ code: "INVALID_CONFIG" });
      expect(String(error)).toContain(`${name} is no option of a`);
    }
  });

  test("one thing where several are expected", async () => {
    await using client = new Client({ bootstrap: "a:1" });
    const admin = client.admin();
    const calls: [string, () => unknown][] = [
      ["partitions to pause", () => client.consumer().pause({ topic: "t", partition: 0 } as never)],
      ["records", () => client.producer().sendMany("t", { value: "x" } as never)],
      ["topics to create", () => admin.createTopics({ name: "t" } as never)],
      ["topics to delete", () => admin.deleteTopics("t" as never)],
      ["topics to describe", () => admin.describeTopics("t" as never)],
      ["topics that grow", () => admin.createPartitions({ name: "t", count: 2 } as never)],
      ["changes of settings", () => admin.alterConfigs({ key: "k" } as never)],
      ["resources to describe", () => admin.describeConfigs({ type: "topic" } as never)],
      ["partitions that elect", () => admin.electLeaders({ partitions: "t" } as never)],
      ["records to delete", () => admin.deleteRecords({ topic: "t", partition: 0 } as never)],
      ["topics and partitions", () => admin.listOffsets("t" as never, "latest")],
    ];
    for (const [what, call] of calls) {
      const error: unknown = await (async () => call())().catch((reason: unknown) => reason);
      expect(error).toBeInstanceOf(SordiniError);
      expect(error).toMatchObject({ code: "INVALID_CONFIG" });
      expect(String(error)).toContain(`${what} are given as an array`);
    }
  });

  test.each([99n, null, "begin", true])("the position %s", async (from) => {
    using cluster = await FakeCluster.start(1);
    cluster.createTopic("t", 1);
    await using client = new Client({ bootstrap: cluster.bootstrap });
    const source = { topic: "t", partition: 0, from } as never;
    const calls = [
      client.consumer().subscribe([source]).next(),
      client.admin().listOffsets(["t"], from as never),
    ];
    // Without a position of its own, a source has the consumer's.
    for (const outcome of await Promise.allSettled(from === null ? calls.slice(1) : calls)) {
      const { reason } = outcome as PromiseRejectedResult;
      expect(reason).toBeInstanceOf(SordiniError);
      expect(String(reason)).toMatch(/is no position: give "earliest"/);
    }
  });

  test("what a partition to be read cannot have", async () => {
    using cluster = await FakeCluster.start(1);
    cluster.createTopic("t", 1);
    await using client = new Client({ bootstrap: cluster.bootstrap });
    const source = { topic: "t", partition: 0, offset: 5 } as never;
    const reading = client.consumer().subscribe([source]).next();
    await expect(reading).rejects.toThrow("offset is no option of a partition");
  });
});

describe("addresses that nobody answers", () => {
  test("the error names what was tried, soon", async () => {
    await using client = new Client({
      bootstrap: "127.0.0.1:1,127.0.0.1:2",
      requestTimeoutMs: 1_500,
    });
    const calls = [
      client.producer({ deliveryTimeoutMs: 1_500 }).send("t", { value: "x" }),
      client.consumer().subscribe(["t"]).next(),
      client.admin().listTopics(),
      client.admin().createTopics([{ name: "t" }]),
    ];
    for (const outcome of await Promise.allSettled(calls)) {
      const { reason } = outcome as PromiseRejectedResult;
      expect(reason).toBeInstanceOf(ConnectionError);
      expect(reason).toMatchObject({ code: "NETWORK_EXCEPTION", retriable: true });
      expect(String(reason)).toMatch(/no broker could be reached .* Tried 127\.0\.0\.1:1: .*:2: /);
    }
  });

  test("one that answers is enough, and one that fails later is passed over", async () => {
    using cluster = await FakeCluster.start(2);
    cluster.createTopic("t", 1);
    await using client = new Client({ bootstrap: ["127.0.0.1:1", cluster.bootstrap].join(",") });
    await client.producer().send("t", { value: "x" });
    cluster.broker(0).close();
    expect((await client.admin().listTopics()).length).toBe(1);
  });
});

test("a closed client says so", async () => {
  const client = new Client({ bootstrap: "127.0.0.1:1" });
  await client.close();
  expect(() => client.producer()).toThrow(SordiniError);
  expect(() => client.admin()).toThrow("the client is closed");
});
