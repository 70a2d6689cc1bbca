import { until } from "@sordini/toolkit/until";
import { codecs, type ReadRecord } from "../adapter.ts";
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

/** Creates a topic with one partition and fills it through Sordini's SDK. */
async function fill(context: CheckContext, count: number): Promise<void> {
  const { sordini, topic } = context;
  await createTopic(context, 1);
  await using producer = sordini.producer();
  const records = recordsOf(count).map((record, i) => ({ ...record, timestampMs: timeOf(i) }));
  await producer.sendMany(topic, records);
}

/** The timestamp of the first record. The others follow at intervals of one second. */
const startMs = Date.now() - 100_000;
function timeOf(index: number): number {
  return startMs + 1000 * index;
}

/** Overwrites one key in 20 batches, and waits until the cleaner has removed the old values. */
async function fillAndCompact(context: CheckContext): Promise<void> {
  const { sordini, admin, topic } = context;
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
      return (await readAll(context)).filter(({ key }) => key === "k").length === 1;
    },
  );
}

function offsetsOf(records: readonly ReadRecord[]): readonly number[] {
  return records.map(({ offset }) => offset);
}

export const consumeChecks: readonly Check[] = [
  {
    name: "Consume all compression codecs",
    async run(context) {
      const { sordini, topic } = context;
      await createTopic(context, 1);
      for (const compression of codecs) {
        await using producer = sordini.producer({ compression });
        await producer.sendMany(topic, recordsOf(100, compression));
      }
      const count = 100 * codecs.length;
      const found = await invoke(context, "read", {
        topic,
        partition: 0,
        from: { offset: 0 },
        count,
      });
      assertSameRecords(
        found,
        codecs.flatMap((codec) => recordsOf(100, codec)),
      );
    },
  },
  {
    name: "Seek by offset and by timestamp",
    async run(context) {
      await fill(context, 50);
      const { topic } = context;
      const read = async (from: { offset: number } | { timeMs: number }) =>
        offsetsOf(await invoke(context, "read", { topic, partition: 0, from, count: 2 }));
      assertEqual(await read({ offset: 20 }), [20, 21]);
      assertEqual(await read({ timeMs: timeOf(30) - 1 }), [30, 31]);
    },
  },
  {
    name: "Consume a compacted topic",
    async run(context) {
      await fillAndCompact(context);
      const { topic } = context;
      const from = { offset: 0 };
      const [first] = await invoke(context, "read", { topic, partition: 0, from, count: 1 });
      assertEqual([first?.offset, first?.value], [19, "value 19"]);
    },
  },
  {
    name: "List earliest and latest offsets",
    async run(context) {
      await fill(context, 50);
      const { topic, admin } = context;
      await admin.deleteRecords([{ topic, partition: 0, beforeOffset: 10 }]);
      const topicPartition = { topic, partition: 0 };
      const { earliest, latest } = await invoke(context, "offsets", topicPartition);
      assertEqual([earliest, latest], [10, 50]);
    },
  },
];
