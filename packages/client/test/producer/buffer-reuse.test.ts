import { utf8Decode } from "@sordini/base";
import { iterateRecords, readBatchHeader, recordBytesOf } from "@sordini/records";
import { afterEach, beforeEach, expect, test } from "vitest";
import { ClusterClient } from "../../src/api/cluster-client.ts";
import type { Sockets } from "../../src/runtime/sockets.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";
import { FakeCluster, type ProduceVerdict } from "../fake/fake-cluster.ts";

let cluster: FakeCluster;
let client: ClusterClient;
/** The batches that sockets were given, each with a copy of what it held at that time. */
let batches: { given: Uint8Array; copy: Uint8Array }[];

/** A batch of this size reaches the socket as a part of its own, instead of being copied. */
const valueOf = (letter: string) => letter.repeat(3_000);
const isUnchanged = ({ given, copy }: (typeof batches)[number]) =>
  Buffer.compare(given, copy) === 0;

beforeEach(async () => {
  cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  batches = [];
  const real = systemRuntime({ connectTimeoutMs: 3_000 });
  const sockets: Sockets = {
    connect(address, handlers) {
      const socket = real.sockets.connect(address, handlers);
      return {
        ...socket,
        write(parts, onWritten) {
          for (const given of parts) {
            if (given.length > 3_000) batches.push({ given, copy: new Uint8Array(given) });
          }
          socket.write(parts, onWritten);
        },
      };
    },
  };
  client = new ClusterClient({ bootstrap: cluster.bootstrap }, { ...real, sockets });
});

afterEach(async () => {
  await client.close({ timeoutMs: 0 });
  cluster.close();
});

test("the buffer of a batch is reused once its only attempt has been acknowledged", async () => {
  const producer = client.producer();
  for (const letter of "ab") await producer.send("t", { value: valueOf(letter) });
  expect(batches[1]!.given.buffer).toBe(batches[0]!.given.buffer);
});

test("a small batch does not occupy a large buffer", async () => {
  const producer = client.producer();
  for (const value of ["a".repeat(200_000), valueOf("b")]) await producer.send("t", { value });
  expect(batches[1]!.given.buffer.byteLength).toBeLessThan(4 * 4_000);
});

test.each<ProduceVerdict>([
  "drop",
  "appendAndDrop",
  { error: "NOT_ENOUGH_REPLICAS" },
  { error: "INVALID_RECORD" },
])("the bytes of a batch never change after the verdict %j", async (verdict) => {
  const left = [verdict];
  cluster.onProduce = () => left.shift() ?? "append";
  const producer = client.producer();
  await Promise.allSettled([producer.send("t", { value: valueOf("a") })]);
  const attempts = [...batches];
  for (const letter of "bc") await producer.send("t", { value: valueOf(letter) });
  expect(attempts).not.toEqual([]);
  expect(attempts.every(isUnchanged)).toBe(true);
});

test("the bytes of a batch never change with acks=0, which gets no response", async () => {
  const producer = client.producer({ acks: 0 });
  for (const letter of "abc") await producer.send("t", { value: valueOf(letter) });
  expect(batches.map(isUnchanged)).toEqual([true, true, true]);
});

test("a batch that awaits its response is unchanged by later records", async () => {
  const producer = client.producer({ batchBytes: 4_000 });
  await producer.send("t", { value: "first" });
  const held = Promise.withResolvers<void>();
  cluster.onProduce = () => held.promise.then(() => "append");
  const sent = [];
  for (const letter of "abc") {
    sent.push(producer.send("t", { value: valueOf(letter) }));
    sent.push(producer.send("t", { value: valueOf(letter.toUpperCase()) }));
  }
  await expect.poll(() => batches.length).toBe(5);
  sent.push(producer.send("t", { value: valueOf("d") }));
  expect(batches.every(isUnchanged)).toBe(true);
  held.resolve();
  await Promise.all(sent);
});

test("the records of one sendMany do not inherit each other's fields", async () => {
  const producer = client.producer();
  const records = [
    { key: "ключ", value: "日本".repeat(40), headers: { a: "1", b: "é" } },
    { value: null, headers: { c: null } },
    { key: "k", value: "plain" },
    { value: "😀", headers: {} },
  ];
  const results = await producer.sendMany("t", records);
  expect(results.map(({ offset }) => offset)).toEqual([0, 1, 2, 3]);
  const textOf = (bytes: Uint8Array | null) => bytes && utf8Decode(bytes);
  const stored = cluster.log("t").batches.flatMap(({ bytes }) => {
    const header = readBatchHeader(bytes, 0);
    const views = iterateRecords(recordBytesOf(bytes, { position: 0, header }), header);
    return Array.from(views, (view) => ({
      key: textOf(view.key),
      value: textOf(view.value),
      headers: view.readHeaders().map(({ key, value }) => ({ key, value: textOf(value) })),
    }));
  });
  expect(stored).toMatchObject(
    records.map(({ key = null, value, headers = {} }) => ({
      key,
      value,
      headers: Object.entries(headers).map(([name, text]) => ({ key: name, value: text })),
    })),
  );
});
