import { codecs, type ReadRecord } from "../client-port.ts";
import {
  ask,
  type Check,
  createTopic,
  equal,
  recordsOf,
  same,
  type Surroundings,
} from "./surroundings.ts";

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
        ...{ topic, partition: 0, from: { offset: 0 }, count },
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
