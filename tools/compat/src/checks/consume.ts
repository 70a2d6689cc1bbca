import { codecs, type ReadRecord } from "../adapter.ts";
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
import { until } from "./until.ts";

/** By our own client, to one partition. */
async function fill(surroundings: Surroundings, count: number): Promise<void> {
  const { sordini, topic } = surroundings;
  await createTopic(surroundings, 1);
  await using producer = sordini.producer();
  const records = recordsOf(count).map((record, i) => ({ ...record, timestampMs: timeOf(i) }));
  await producer.sendMany(topic, records);
}

/** A second apart, the last one now. */
const startMs = Date.now() - 100_000;
function timeOf(index: number): number {
  return startMs + 1000 * index;
}

/** Overwrites one key in 20 batches, and waits until the cleaner has removed the old values. */
async function fillAndCompact(surroundings: Surroundings): Promise<void> {
  const { sordini, admin, topic } = surroundings;
  const config = {
    "cleanup.policy": "compact",
    "segment.ms": "200",
    "min.cleanable.dirty.ratio": "0.01",
  };
  await admin.createTopics([{ name: topic, partitions: 1, replicationFactor: 3, config }]);
  await using producer = sordini.producer();
  for (const record of recordsOf(20)) await producer.send(topic, record);
  await using segmentRoller = sordini.producer();
  await until(
    () => "the cleaner removed the old values",
    async () => {
      await segmentRoller.send(topic, { key: "other", value: "rolls the segment" });
      return (await readAll(surroundings)).filter(({ key }) => key === "k").length === 1;
    },
  );
}

function offsetsOf(records: readonly ReadRecord[]): readonly number[] {
  return records.map(({ offset }) => offset);
}

export const reading: readonly Check[] = [
  {
    name: "reads every codec",
    async run(surroundings) {
      const { sordini, topic } = surroundings;
      await createTopic(surroundings, 1);
      for (const compression of codecs) {
        await using producer = sordini.producer({ compression });
        await producer.sendMany(topic, recordsOf(100, compression));
      }
      const count = 100 * codecs.length;
      const found = await ask(surroundings, "read", {
         topic, partition: 0, from: { offset: 0 }, count,
      });
      same(
        found,
        codecs.flatMap((codec) => recordsOf(100, codec)),
      );
    },
  },
  {
    name: "reads from an offset and from a time",
    async run(surroundings) {
      await fill(surroundings, 50);
      const { topic } = surroundings;
      const read = async (from: { offset: number } | { timeMs: number }) =>
        offsetsOf(await ask(surroundings, "read", { topic, partition: 0, from, count: 2 }));
      equal(await read({ offset: 20 }), [20, 21]);
      equal(await read({ timeMs: timeOf(30) - 1 }), [30, 31]);
    },
  },
  {
    name: "reads a compacted topic",
    async run(surroundings) {
      await fillAndCompact(surroundings);
      const { topic } = surroundings;
      const from = { offset: 0 };
      const [first] = await ask(surroundings, "read", { topic, partition: 0, from, count: 1 });
      equal([first?.offset, first?.value], [19, "value 19"]);
    },
  },
  {
    name: "knows where a partition begins and ends",
    async run(surroundings) {
      await fill(surroundings, 50);
      const { topic, admin } = surroundings;
      await admin.deleteRecords([{ topic, partition: 0, beforeOffset: 10 }]);
      const place = { topic, partition: 0 };
      const { earliest, latest } = await ask(surroundings, "offsets", place);
      equal([earliest, latest], [10, 50]);
    },
  },
];
