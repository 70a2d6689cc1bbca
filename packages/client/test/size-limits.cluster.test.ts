import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Client } from "../src/index.ts";

// A broker closes the connection of a request that is too large. The SDK must name the limit
// instead, and must not retry until its timeout.

const requestBytesMax = 18_000_000;
const tooLarge = (text: string) => ({
  code: "MESSAGE_TOO_LARGE",
  message: expect.stringContaining(text),
});

const changesOf = (length: number, value: string) =>
  Array.from({ length }, (_, index) => ({
    resource: { type: "topic", name: "documents" } as const,
    key: `key-${index}`,
    value,
  }));

let cluster: Cluster;
let client: Client;

beforeAll(async () => {
  const settings = { "socket.request.max.bytes": `${requestBytesMax}` };
  cluster = await startCluster({ brokers: 1, settings });
  client = new Client({ bootstrap: cluster.bootstrap });
  const config = { "max.message.bytes": "25000000" };
  await client.admin().createTopics([{ name: "documents", partitions: 1, config }]);
});

afterAll(async () => {
  await client?.close({ timeoutMs: 0 });
  await cluster?.close();
});

test.each([{ id: "a" }, { delayMs: 1 }])(
  "add names the limit of a job with %j",
  async (options) => {
    await using jobs = client.queue("documents");
    for (const bytes of [11e6, 20e6]) {
      await expect(jobs.add({ value: new Uint8Array(bytes) }, options)).rejects.toMatchObject(
        tooLarge("with an id, a delay or a cron expression may have at most 10485760"),
      );
    }
    await expect(jobs.add({ value: "small" }, options)).resolves.toMatchObject({
      isDuplicate: false,
    });
  },
);

test("a record beyond socket.request.max.bytes fails alone, and keeps the order", async () => {
  await client
    .admin()
    .createTopics([{ name: "scans", partitions: 1, config: { "max.message.bytes": "25000000" } }]);
  await using producer = client.producer({ compression: "none" });
  const send = (bytes: number) => producer.send("scans", { value: new Uint8Array(bytes) });
  await send(1);
  // Full batches are pipelined, so the refusal comes while the batch before it is in flight.
  const results = await Promise.allSettled([400_000, 19e6, 400_000, 1].map(send));
  const reason = tooLarge(`socket.request.max.bytes is ${requestBytesMax}`);
  expect(results).toMatchObject([
    { value: { offset: 1 } },
    { reason: { ...reason, message: expect.not.stringContaining("topic alter") } },
    { value: { offset: 2 } },
    { value: { offset: 3 } },
  ]);
  expect(results[1]).toMatchObject({ reason });
});

test("a request without records names its lower limit", async () => {
  const changes = changesOf(1_150, "x".repeat(15_000));
  await expect(client.admin().alterConfigs(changes)).rejects.toMatchObject(
    tooLarge("at most 16777216"),
  );
});

test("a request with too many names is refused with the broker's reason", async () => {
  await expect(
    client.admin().alterConfigs(changesOf(510, "x".repeat(20_000))),
  ).rejects.toMatchObject(tooLarge("names, or too many very long ones"));
  expect(await client.admin().describeTopics(["documents"])).toHaveLength(1);
});

test("a token that is too large fails the login", async () => {
  const sasl = { mechanism: "oauthbearer", token: () => "x".repeat(200_000) } as const;
  await using other = new Client({ bootstrap: cluster.bootstrap, sasl });
  await expect(other.admin().listTopics()).rejects.toMatchObject({
    name: "AuthenticationError",
    message: expect.stringContaining("may have at most 102400"),
  });
});
