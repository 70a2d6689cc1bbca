import { crc32c } from "@sordini/base";
import {
  type Compression,
  isBatchIntact,
  iterateBatches,
  iterateRecords,
  recordBytesOf,
} from "@sordini/records";
import { describe, expect, test } from "vitest";
import { batchOf, type TestClient } from "./client.ts";
import { TestCluster } from "./cluster.ts";

// Tests how a topic's configuration changes produced batches.

/** A fake for every codec: it reverses the bytes. */
const backwards: Compression = {
  compress: (codec, bytes) => (codec === "none" ? bytes : bytes.toReversed()),
  decompress: (codec, bytes) => (codec === "none" ? bytes : bytes.toReversed()),
};
const decompression = { compression: backwards, bytesMax: 1 << 20 };

async function oneBroker(configs: Record<string, string>) {
  const cluster = await TestCluster.start([1]);
  cluster.inspector.decompression = decompression;
  const flights = await cluster.topic("flights", { configs });
  return { cluster, flights, client: cluster.at(1) };
}

/** Returns the codec, timestamp and value of each record, and checks every batch's CRC. */
async function stored(client: TestClient, ref: Parameters<TestClient["fetch"]>[0]) {
  const fetched = await client.fetch(ref);
  if ("error" in fetched) throw new Error(fetched.message);
  return fetched.recordSets.flatMap((bytes) =>
    [...iterateBatches(bytes)].flatMap((batch) => {
      expect(isBatchIntact(bytes, batch.position, crc32c)).toBe(true);
      const records = iterateRecords(recordBytesOf(bytes, batch, decompression), batch.header);
      const { compression } = batch.header;
      return Array.from(records, ({ timestamp, value }) => {
        return `${compression} ${timestamp} ${new TextDecoder().decode(value ?? undefined)}`;
      });
    }),
  );
}

describe("message.timestamp.type=LogAppendTime", () => {
  test("records get the append time, which is also returned to the producer", async () => {
    const { cluster, flights, client } = await oneBroker({
      "message.timestamp.type": "LogAppendTime",
      "message.timestamp.before.max.ms": "0", // Ignored with LogAppendTime.
    });
    const now = cluster.time.wallMs();
    const first = client.sendBatches(flights, batchOf(["a", "b", "c"]));
    await cluster.time.advance(1000);
    expect(first.responses).toMatchObject([{ baseOffset: 0, appendTimeMs: now }]);
    const second = await client.produce(flights, ["d"]);
    expect(second).toMatchObject({ baseOffset: 3, appendTimeMs: now + 1000 });
    const expected = [`${now} a`, `${now} b`, `${now} c`, `${now + 1000} d`];
    expect(await stored(client, flights)).toEqual(expected.map((record) => `none ${record}`));
  });

  test("the response to a duplicate has no append time", async () => {
    const { cluster, flights, client } = await oneBroker({
      "message.timestamp.type": "LogAppendTime",
    });
    const producer = { id: 7, epoch: 0, baseSequence: 0 };
    const send = () => client.sendBatches(flights, batchOf(["a"], producer));
    const [first, again] = [send(), send()];
    await cluster.time.settle();
    expect(first.responses).toMatchObject([{ baseOffset: 0, appendTimeMs: cluster.time.wallMs() }]);
    expect(again.responses).toMatchObject([{ baseOffset: 0, appendTimeMs: -1 }]);
  });

  test("applies to the next batch after a config change", async () => {
    const { cluster, flights, client } = await oneBroker({});
    await client.produce(flights, ["a"]);
    const resource = { type: "topic", name: "flights" } as const;
    const change = { resource, key: "message.timestamp.type", value: "LogAppendTime" };
    cluster.controller.run({ kind: "alterConfigs", changes: [change], validateOnly: false });
    await cluster.time.advance(20);
    const response = await client.produce(flights, ["b"]);
    const { appendTimeMs } = "error" in response ? { appendTimeMs: -1 } : response;
    expect(await stored(client, flights)).toEqual(["none 1000 a", `none ${appendTimeMs} b`]);
  });
});

describe("compression.type", () => {
  test("recompresses batches and preserves their records and sequence numbers", async () => {
    const { cluster, flights, client } = await oneBroker({ "compression.type": "gzip" });
    const producer = { id: 7, epoch: 0, baseSequence: 0 };
    const sent = client.sendBatches(flights, batchOf(["a", "b"], producer));
    await cluster.time.settle();
    expect(sent.responses).toMatchObject([{ baseOffset: 0, appendTimeMs: -1 }]);
    const records = ["gzip 1000 a", "gzip 1001 b"];
    expect(await stored(client, flights)).toEqual(records);
    const again = client.sendBatches(flights, batchOf(["a", "b"], producer));
    await cluster.time.settle();
    expect(again.responses).toMatchObject([{ baseOffset: 0 }]);
    expect(await stored(client, flights)).toEqual(records);
  });

  test.each<[Record<string, string>, number | undefined]>([
    [{ "compression.type": "gzip" }, -1],
    [{ "compression.type": "gzip", "compression.gzip.level": "9" }, 9],
    [{ "compression.type": "zstd", "compression.gzip.level": "9" }, 3],
    [{ "compression.type": "lz4", "compression.lz4.level": "9" }, undefined],
  ])("%j compresses with level %s", async (configs, expected) => {
    const { cluster, flights, client } = await oneBroker(configs);
    const levels: (number | undefined)[] = [];
    const compress: Compression["compress"] = (codec, bytes, level) => {
      levels.push(level);
      return backwards.compress(codec, bytes);
    };
    cluster.inspector.decompression = { ...decompression, compression: { ...backwards, compress } };
    await client.produce(flights, ["a"]);
    expect(levels).toEqual([expected]);
  });

  test("the growth of queued batches counts towards the memory limit (I47)", async () => {
    const { cluster, flights, client } = await oneBroker({ "compression.type": "gzip" });
    const compress = () => new Uint8Array(600_000);
    cluster.inspector.decompression = { ...decompression, compression: { ...backwards, compress } };
    let isFirst = true;
    cluster.inspector.isLarge = () => isFirst;
    const first = client.send(flights, ["a"]);
    isFirst = false;
    const others = ["b", "c", "d"].map((value) => client.send(flights, [value]));
    await cluster.time.settle();
    cluster.inspector.release();
    await cluster.time.settle();
    const outcomes = [first, ...others].map(({ responses: [response] }) =>
      response !== undefined && "error" in response ? response.error : response?.baseOffset,
    );
    expect(outcomes).toEqual([0, 1, 2, "THROTTLING_QUOTA_EXCEEDED"]);
  });

  test("a batch that grows beyond max.message.bytes is refused", async () => {
    const max = batchOf(["a"]).length;
    const configs = { "compression.type": "gzip", "max.message.bytes": `${max}` };
    const { cluster, flights, client } = await oneBroker(configs);
    const compression = { ...backwards, compress: () => new Uint8Array(100) };
    cluster.inspector.decompression = { ...decompression, compression };
    const sizes = `161 bytes with compression.type=gzip, but max.message.bytes is ${max}`;
    expect(await client.produce(flights, ["a"])).toMatchObject({
      error: "MESSAGE_TOO_LARGE",
      message: `The batch has ${sizes}`,
    });
    expect(await stored(client, flights)).toEqual([]);
  });
});
