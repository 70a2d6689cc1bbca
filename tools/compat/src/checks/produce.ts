import { setTimeout as sleep } from "node:timers/promises";
import { codecs, type Partitioner, type SentRecord, UnsupportedError } from "../adapter.ts";
import {
  ask,
  type Check,
  createTopic,
  equal,
  readAll,
  recordsOf,
  same,
  type Surroundings,
} from "./context.ts";

/** Those of which the client has the codec. */
async function produceIn(
  surroundings: Surroundings,
  codec: (typeof codecs)[number],
  records: readonly SentRecord[],
): Promise<readonly SentRecord[]> {
  const { topic } = surroundings;
  try {
    await ask(surroundings, "produce", { topic, records, codec, acks: "all" });
    return records;
  } catch (error) {
    if (error instanceof UnsupportedError) return [];
    throw new Error(`${codec}: ${(error as Error).message}`, { cause: error });
  }
}

/** Where each client puts a key of twelve partitions: by its own rule, or other clients lose it. */
const placesOfKeys: Readonly<Record<Partitioner, Readonly<Record<string, number>>>> = {
  murmur2: { foobar: 6, abc: 3, kafka: 4 },
  crc32: { foobar: 5, abc: 6, kafka: 11 },
  fnv1a: { foobar: 0, abc: 11, kafka: 5 },
};

export const producing: readonly Check[] = [
  {
    name: "produces to a new topic, in every codec that it has",
    async run(surroundings) {
      const expected: SentRecord[] = [];
      for (const codec of codecs) {
        expected.push(...(await produceIn(surroundings, codec, recordsOf(100, codec))));
      }
      same(await readAll(surroundings), expected);
    },
  },
  {
    name: "produces with acks 0 and 1",
    async run(surroundings) {
      const { topic } = surroundings;
      await createTopic(surroundings, 1);
      const records = recordsOf(10);
      for (const acks of [1, 0] as const) {
        await ask(surroundings, "produce", { topic, records, codec: "none", acks });
      }
      // Nobody says when those of acks=0 are there.
      for (let tries = 0; tries < 50; tries++) {
        if ((await readAll(surroundings)).length === 2 * records.length) return;
        await sleep(100);
      }
      same(await readAll(surroundings), [...records, ...records]);
    },
  },
  {
    name: "puts each key where its own rule says",
    async run(surroundings) {
      const { topic, client } = surroundings;
      await createTopic(surroundings, 12);
      const expected = placesOfKeys[client.partitioner];
      const records = Object.keys(expected).map((key) => ({ key, value: key }));
      await ask(surroundings, "produce", { topic, records, codec: "none", acks: "all" });
      for (const { key, partition } of await readAll(surroundings)) {
        equal([key, partition], [key, expected[key ?? ""]]);
      }
    },
  },
  {
    name: "sends headers, no key, no value, and 900 kB",
    async run(surroundings) {
      const records = [
        { key: null, value: "no key", headers: { a: "1", b: "" } },
        { key: "deleted", value: null },
        { key: "large", value: "x".repeat(900_000) },
      ];
      const { topic } = surroundings;
      await ask(surroundings, "produce", { topic, records, codec: "none", acks: "all" });
      same(await readAll(surroundings), records);
    },
  },
];
