import { describe, expect, test } from "vitest";
import { Client, ConnectionError, SordiniError } from "../src/index.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

describe("option validation", () => {
  test.each([
    ["", "bootstrap is empty"],
    ["localhost", 'host:port with a port from 1 to 65535, got "localhost"'],
    ["a:1,b:99999", 'host:port with a port from 1 to 65535, got "b:99999"'],
  ])("bootstrap %j", (bootstrap, message) => {
    expect(() => new Client({ bootstrap })).toThrow(message);
  });

  test("rejects an unset bootstrap, such as a missing environment variable", () => {
    const error = expect.objectContaining({
      code: "INVALID_CONFIG",
      message: "bootstrap is empty. Pass at least one host:port.",
    }) as Error;
    for (const bootstrap of [undefined, null, [], [undefined]]) {
      expect(() => new Client({ bootstrap } as never)).toThrow(error);
    }
  });

  test("addresses as a list, with spaces, IPv6", () => {
    expect(() => new Client({ bootstrap: ["[::1]:9092", " b:1 "] })).not.toThrow();
  });

  test("rejects unknown option names from untyped callers", async () => {
    await using client = new Client({ bootstrap: "a:1" });
    const options = { groupId: "g" } as object;
    expect(() => client.consumer(options)).toThrow("Unknown option groupId for a consumer");
    expect(() => client.producer({ allowAutoTopicCreation: 1 } as object)).toThrow(
      "for a producer (did you mean autoCreateTopics?). Valid options: acks",
    );
    const topic = { name: "t", settings: { "min.insync.replicas": "2" } };
    await expect(client.admin().createTopics([topic])).rejects.toMatchObject({
      code: "INVALID_CONFIG",
      message: expect.stringMatching(/^Unknown option settings for a new topic\. .*, config,/),
    });
    const from = 99n as unknown as number;
    const [read] = await Promise.allSettled([client.admin().listOffsets(["t"], from)]);
    expect(read).toMatchObject({ reason: { code: "INVALID_REQUEST" } });
  });

  test("numbers, acks, codecs, groups", () => {
    const client = new Client({ bootstrap: "a:1" });
    expect(() => client.producer({ acks: 2 as 1 })).toThrow('acks must be "all", 1 or 0, got 2');
    expect(() => client.producer({ acks: 1, idempotent: true })).toThrow(
      'An idempotent producer requires acks: "all", got acks: 1',
    );
    expect(() => client.producer({ batchBytes: -1 })).toThrow("batchBytes must be an integer");
    expect(() => client.producer({ compression: "brotli" as "gzip" })).toThrow(
      'compression must be one of none, gzip, snappy, lz4, zstd, got "brotli"',
    );
    expect(() => client.consumer({ group: "" })).toThrow(
      "group must have 1 to 10000 characters, got 0",
    );
    expect(() => new Client({ bootstrap: "a:1", connectTimeoutMs: 0 })).toThrow("connectTimeoutMs");
  });

  // Mistakes from plain JavaScript, or from habits of other clients.
  test("rejects unknown options instead of ignoring them", async () => {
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
      expect(String(error)).toContain(`Unknown option ${name} for`);
    }
  });

  test("rejects a single item where an array is expected", async () => {
    await using client = new Client({ bootstrap: "a:1" });
    const admin = client.admin();
    const calls: [string, () => unknown][] = [
      ["partitions to pause", () => client.consumer().pause({ topic: "t", partition: 0 } as never)],
      ["records", () => client.producer().sendMany("t", { value: "x" } as never)],
      ["topics to create", () => admin.createTopics({ name: "t" } as never)],
      ["topics to delete", () => admin.deleteTopics("t" as never)],
      ["topics to describe", () => admin.describeTopics("t" as never)],
      [
        "topics to add partitions to",
        () => admin.createPartitions({ name: "t", count: 2 } as never),
      ],
      ["config changes", () => admin.alterConfigs({ key: "k" } as never)],
      ["resources to describe", () => admin.describeConfigs({ type: "topic" } as never)],
      ["partitions", () => admin.electLeaders({ partitions: "t" } as never)],
      ["records to delete", () => admin.deleteRecords({ topic: "t", partition: 0 } as never)],
      ["topics and partitions", () => admin.listOffsets("t" as never, "latest")],
    ];
    for (const [subject, call] of calls) {
      const error: unknown = await (async () => call())().catch((reason: unknown) => reason);
      expect(error).toBeInstanceOf(SordiniError);
      expect(error).toMatchObject({ code: "INVALID_CONFIG" });
      expect(String(error)).toContain(`The ${subject} must be an array`);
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
    // A source with a null position falls back to the consumer's.
    for (const outcome of await Promise.allSettled(from === null ? calls.slice(1) : calls)) {
      const { reason } = outcome as PromiseRejectedResult;
      expect(reason).toBeInstanceOf(SordiniError);
      expect(String(reason)).toMatch(/Invalid position .*: expected "earliest"/);
    }
  });

  test("rejects an unknown field in a partition source", async () => {
    using cluster = await FakeCluster.start(1);
    cluster.createTopic("t", 1);
    await using client = new Client({ bootstrap: cluster.bootstrap });
    const source = { topic: "t", partition: 0, offset: 5 } as never;
    const reading = client.consumer().subscribe([source]).next();
    await expect(reading).rejects.toThrow("Unknown option offset for a partition");
  });
});

describe("unreachable addresses", () => {
  test("the error lists the addresses that were tried", async () => {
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
      expect(String(reason)).toMatch(/No broker could be reached .* Tried 127\.0\.0\.1:1: .*:2: /);
    }
  });

  test("one reachable broker is enough, and a broker that fails later is skipped", async () => {
    using cluster = await FakeCluster.start(2);
    cluster.createTopic("t", 1);
    await using client = new Client({ bootstrap: ["127.0.0.1:1", cluster.bootstrap].join(",") });
    await client.producer().send("t", { value: "x" });
    cluster.broker(0).close();
    expect((await client.admin().listTopics()).length).toBe(1);
  });
});

test("a closed client throws", async () => {
  const client = new Client({ bootstrap: "127.0.0.1:1" });
  await client.close();
  expect(() => client.producer()).toThrow(SordiniError);
  expect(() => client.admin()).toThrow("The client is closed");
});
