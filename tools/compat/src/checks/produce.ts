import { setTimeout as sleep } from "node:timers/promises";
import { codecs, NotTestedError, type Partitioner, type SentRecord } from "../adapter.ts";
import {
  invoke,
  type Check,
  createTopic,
  assertEqual,
  readAll,
  recordsOf,
  assertSameRecords,
  type CheckContext,
} from "./context.ts";

/** Produces with a codec and returns the records sent, or none if the codec is not built in. */
async function produceWithCodec(
  context: CheckContext,
  codec: (typeof codecs)[number],
  records: readonly SentRecord[],
): Promise<readonly SentRecord[]> {
  const { topic } = context;
  try {
    await invoke(context, "produce", { topic, records, codec, acks: "all" });
    return records;
  } catch (error) {
    if (error instanceof NotTestedError) return [];
    throw new Error(`${codec}: ${(error as Error).message}`, { cause: error });
  }
}

/** The partition of each key, out of 12, under each partitioner. */
const expectedPartitions: Readonly<Record<Partitioner, Readonly<Record<string, number>>>> = {
  murmur2: { foobar: 6, abc: 3, kafka: 4 },
  crc32: { foobar: 5, abc: 6, kafka: 11 },
  fnv1a: { foobar: 0, abc: 11, kafka: 5 },
};

export const produceChecks: readonly Check[] = [
  {
    name: "Produce with each built-in codec",
    async run(context) {
      const expected: SentRecord[] = [];
      for (const codec of codecs) {
        expected.push(...(await produceWithCodec(context, codec, recordsOf(100, codec))));
      }
      assertSameRecords(await readAll(context), expected);
    },
  },
  {
    name: "Produce with acks=0 and acks=1",
    async run(context) {
      const { topic } = context;
      await createTopic(context, 1);
      const records = recordsOf(10);
      for (const acks of [1, 0] as const) {
        await invoke(context, "produce", { topic, records, codec: "none", acks });
      }
      // There is no response with acks=0, so the check polls for the records.
      for (let tries = 0; tries < 50; tries++) {
        if ((await readAll(context)).length === 2 * records.length) return;
        await sleep(100);
      }
      assertSameRecords(await readAll(context), [...records, ...records]);
    },
  },
  {
    name: "Partition by key",
    async run(context) {
      const { topic, client } = context;
      await createTopic(context, 12);
      const expected = expectedPartitions[client.partitioner];
      const records = Object.keys(expected).map((key) => ({ key, value: key }));
      await invoke(context, "produce", { topic, records, codec: "none", acks: "all" });
      for (const { key, partition } of await readAll(context)) {
        assertEqual([key, partition], [key, expected[key ?? ""]]);
      }
    },
  },
  {
    name: "Headers, null keys, tombstones, large records",
    async run(context) {
      const records = [
        { key: null, value: "no key", headers: { a: "1", b: "" } },
        { key: "deleted", value: null },
        { key: "large", value: "x".repeat(900_000) },
      ];
      const { topic } = context;
      await invoke(context, "produce", { topic, records, codec: "none", acks: "all" });
      assertSameRecords(await readAll(context), records);
    },
  },
];
