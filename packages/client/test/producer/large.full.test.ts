import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

const mib = 1 << 20;

async function setUp() {
  const cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  const client = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs: 5_000 });
  return {
    cluster,
    client,
    [Symbol.asyncDispose]: async () => {
      await client.close({ timeoutMs: 0 });
      cluster.close();
    },
  };
}

test("batches never exceed 32 MiB, regardless of batchBytes", async () => {
  await using w = await setUp();
  const producer = w.client.producer({
    batchBytes: 60 * mib,
    requestBytes: 100 * mib,
    bufferBytes: 100 * mib,
    lingerMs: 50,
  });
  const value = new Uint8Array(mib);
  await producer.sendMany(
    "t",
    Array.from({ length: 40 }, () => ({ value })),
  );
  const sizes = w.cluster.log("t").batches.map(({ bytes }) => bytes.length);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(32 * mib);
  let count = 0;
  const consumer = w.client.consumer({ from: "earliest", stopAtEnd: true });
  for await (const batch of consumer.batches(["t"])) count += [...batch].length;
  expect(count).toBe(40);
});

test("a record above 128 MiB is rejected without being sent", async () => {
  await using w = await setUp();
  const producer = w.client.producer();
  await expect(producer.send("t", { value: new Uint8Array(129 * mib) })).rejects.toMatchObject({
    code: "MESSAGE_TOO_LARGE",
    retriable: false,
    message: "The record exceeds the limit of 134217728 bytes",
  });
  expect(w.cluster.broker(0).requestCount).toBe(0);
});

test("a rejected 30 MiB batch is split, and only the oversized record fails", async () => {
  await using w = await setUp();
  w.cluster.onProduce = ({ batch }) =>
    batch.length > 300_000 ? { error: "MESSAGE_TOO_LARGE" } : "append";
  const producer = w.client.producer({
    batchBytes: 60 * mib,
    requestBytes: 60 * mib,
    bufferBytes: 100 * mib,
    lingerMs: 50,
    compression: "gzip",
  });
  const small = Buffer.concat([randomBytes(50_000), Buffer.alloc(950_000)]);
  const values = [...Array.from({ length: 30 }, () => small), randomBytes(400_000)];
  const outcomes = await Promise.allSettled(values.map((value) => producer.send("t", { value })));
  const failed = outcomes.filter(({ status }) => status === "rejected");
  expect(failed).toMatchObject([{ reason: { code: "MESSAGE_TOO_LARGE" } }]);
  expect(producer.bufferedBytes).toBe(0);
});

// A quadratic queue of waiting sends would cost 20 times as much as sendMany. A promise per
// record should cost 1.6 to 2 times as much. The best thread CPU time of several rounds is stable
// even on a busy machine.
test("many concurrent sends cost about as much as sendMany", async () => {
  await using w = await setUp();
  const records = Array.from({ length: 200_000 }, (_, i) => ({ value: `value ${i}` }));
  const cpuOf = async (act: () => Promise<unknown>): Promise<number> => {
    const before = process.threadCpuUsage();
    await act();
    const { user, system } = process.threadCpuUsage(before);
    return user + system;
  };
  const many: number[] = [];
  const each: number[] = [];
  for (let round = 0; round < 3; round++) {
    many.push(await cpuOf(() => w.client.producer().sendMany("t", records)));
    const producer = w.client.producer();
    const sendAll = () => Promise.all(records.map((record) => producer.send("t", record)));
    each.push(await cpuOf(sendAll));
  }
  expect(Math.min(...each)).toBeLessThan(3 * Math.min(...many));
});
