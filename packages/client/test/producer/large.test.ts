import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

const mib = 1 << 20;

async function world() {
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

test("no batch is larger than what is unpacked by default, whatever batchBytes says", async () => {
  await using w = await world();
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
}, 20_000);

test("a record that no broker takes is refused at once, by name", async () => {
  await using w = await world();
  const producer = w.client.producer();
  await expect(producer.send("t", { value: new Uint8Array(129 * mib) })).rejects.toMatchObject({
    code: "MESSAGE_TOO_LARGE",
    retriable: false,
    message: "the record has more than 134217728 bytes, which no setting allows: send parts",
  });
  expect(w.cluster.broker(0).requestCount).toBe(0);
});

test("a refused batch of 30 MiB is halved; what is too large alone fails", async () => {
  await using w = await world();
  w.cluster.onProduce = ({ partition }) =>
    (partition.runs[0]?.length ?? 0) > 300_000 ? { error: "MESSAGE_TOO_LARGE" } : "append";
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
}, 20_000);

// Before, the line of waiting sends was quadratic: 20 times what sendMany takes. It takes 1.6 to 2
// times as long, which is what a promise a record costs the language. The best of some rounds, in
// time of this thread, is the same on a busy machine.
test("many sends at once cost about what sendMany does", async () => {
  await using w = await world();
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
}, 60_000);
