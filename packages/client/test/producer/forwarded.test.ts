import { deepStrictEqual } from "node:assert";
import { inspect } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { type } from "arktype";
import { z } from "zod";
import { Client, type ConsumedRecord, json, partitionOfKey } from "../../src/index.ts";
import { Outbox } from "../../src/run/outbox.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";

/** The source has 4 partitions, and its record is not where the default partitioner puts it. */
const own = (partitionOfKey("k", 4) + 1) % 4;
const newKey = ["a", "b", "c"].find((key) => partitionOfKey(key, 4) !== own) as string;

async function start() {
  const cluster = await FakeCluster.start(1);
  const client = new Client({ bootstrap: cluster.bootstrap });
  onTestFinished(async () => {
    await client.close();
    cluster[Symbol.dispose]();
  });
  for (const [name, size] of Object.entries({ source: 4, same: 4, larger: 64, smaller: 1 })) {
    cluster.createTopic(name, size);
  }
  await client.producer().send("source", { key: "k", value: "v", partition: own });
  const read = async (): Promise<ConsumedRecord> => {
    const source = { topic: "source", partition: own, from: "earliest" } as const;
    for await (const record of client.consumer().subscribe(source)) return record;
    throw new Error("no record came");
  };
  return { client, record: await read(), read };
}

type Sent = Parameters<Outbox["send"]>[1];
const ways: Record<string, (client: Client, topic: string, record: Sent) => Promise<number>> = {
  send: async (client, topic, record) => (await client.producer().send(topic, record)).partition,
  sendMany: async (client, topic, record) =>
    (await client.producer().sendMany(topic, [record]))[0]?.partition ?? -1,
  async outbox(client, topic, record) {
    const outbox = new Outbox({ wallMs: () => 1, monotonicMs: () => 1 }, "id");
    outbox.send(topic, record);
    const records = Outbox.close(outbox).map((held) => held.record);
    return (await client.producer().sendMany(topic, records))[0]?.partition ?? -1;
  },
  async encode(client, topic, record) {
    // A database keeps only the named fields.
    const stored = structuredClone(await client.encode(topic, record));
    return (await client.producer().send(topic, stored)).partition;
  },
};

test.each(Object.entries(ways))(
  "%s takes a record's own partition for no choice",
  async (_, way) => {
    const { client, record } = await start();
    const send = (topic: string, sent: Sent) => way(client, topic, sent);
    expect(await send("same", { ...record, key: newKey })).toBe(partitionOfKey(newKey, 4));
    const withHeaders = { ...record, key: newKey, headers: { a: "1" } };
    expect(await send("same", withHeaders)).toBe(partitionOfKey(newKey, 4));
    expect(await send("larger", record)).toBe(partitionOfKey("k", 64));
    expect(await send("smaller", record)).toBe(0);
    const { offset: _offset, ...rest } = record;
    expect(await send("same", { ...rest, key: newKey })).toBe(partitionOfKey(newKey, 4));

    expect(await send("same", record)).toBe(own);
    expect(await send("source", { ...record, key: "k", value: "other" })).toBe(own);
    expect(await send("same", { ...record, partition: undefined })).toBe(partitionOfKey("k", 4));
    expect(await send("larger", { key: newKey, value: "v", partition: record.partition })).toBe(
      own,
    );
  },
);

test.each(Object.entries(ways))("%s refuses a copy with another partition", async (_, way) => {
  const { client, record } = await start();
  const copy = { ...record, key: newKey };
  for (const changed of [
    { ...record, partition: 9 },
    { ...copy, partition: 9 },
  ]) {
    await expect(way(client, "larger", changed)).rejects.toMatchObject({
      name: "SerializationError",
      message: expect.stringContaining("{ key: record.key, value: record.value, headers: "),
    });
  }
  const { key, value, headers, timestampMs } = record;
  for (const partition of [9, own]) {
    const named = { key, value, headers, timestampMs, partition };
    expect(await way(client, "larger", named)).toBe(partition);
  }
});

test("a queue refuses a copy with another partition, also with a delay", async () => {
  const { client, record } = await start();
  await using queue = client.queue("larger");
  const changed = { ...record, value: "v", partition: 9 } as never;
  for (const options of [{}, { delayMs: 1_000 }]) {
    await expect(queue.add(changed, options)).rejects.toThrow("Cannot change the partition");
  }
});

test("the origin is not in JSON, and keeps equal records equal", async () => {
  const { record, read } = await start();
  deepStrictEqual(await read(), record);
  expect({ ...(await read()) }).toEqual({ ...record });
  const fields = ["topic", "partition", "offset", "timestampMs", "key", "value", "headers"];
  expect(Object.keys(JSON.parse(JSON.stringify({ ...record })))).toEqual(fields);
  expect(inspect(record)).not.toContain("Symbol");
});

test("a tombstone for a consumed record keeps the bytes of its key", async () => {
  const { client } = await start();
  const stored = '{"id": 1, "tenant": "acme"}';
  await client.producer().send("same", { key: stored, value: "v", partition: own });
  const schemas = [
    z.object({ tenant: z.string(), id: z.number() }),
    type({ tenant: "string", id: "number" }),
  ];
  for (const key of [...schemas.map((schema) => json(schema)), json<object>()]) {
    const topic = { name: "same", key };
    for await (const record of client.consumer({ from: "earliest" }).subscribe(topic)) {
      const tombstone = await client.encode(topic, { ...record, value: null });
      expect(tombstone).toMatchObject({ key: Buffer.from(stored), partition: own });
      for (const [id, value] of [
        [2, null],
        [1, "new"],
      ] as const) {
        const other = await client.encode(topic, { ...record, key: { tenant: "acme", id }, value });
        expect(String(other.key)).toBe(`{"tenant":"acme","id":${id}}`);
      }
      break;
    }
  }
});
