import assert from "node:assert/strict";
import { clicks, type NumberedTopic } from "../topics.ts";
import type { Context } from "./context.ts";
import { Sequences } from "./sequences.ts";

interface TieredLoad {
  readonly topic: NumberedTopic;
  /** Resolves to the number of acknowledged records once the producer has stopped. */
  readonly written: Promise<number>;
  readonly contentOf?: (number: number) => string;
}

/** Writes 130 kB a second, which fills a broker's caches and journal within 35 minutes. */
export async function runClicks(context: Context): Promise<void> {
  const contentOf = (number: number) => "".padEnd(260_000, `${number};`);
  // Producers with equal options share a pool of buffers. These records would enlarge one after
  // another at random times, which would look like a leak.
  await using producer = context.client.producer({ lingerMs: 1 });
  let number = 0;
  const writing = context.log.every(2_000, "A send", async () => {
    await producer.send(clicks, { key: "click", value: { number, content: contentOf(number) } });
    number += 1;
  });
  await readFromBucket(context, { topic: clicks, contentOf, written: writing.then(() => number) });
}

/** Checks each record of a tiered partition after it has left the leader's disk. */
export async function readFromBucket({ client, log }: Context, load: TieredLoad): Promise<void> {
  const { topic, written, contentOf } = load;
  const sequences = new Sequences(log, contentOf);
  let from = 0;
  const readUpTo = async (end: number): Promise<void> => {
    await using consumer = client.consumer({ from, stopAtEnd: true, isolation: "read_committed" });
    for await (const record of consumer.subscribe(topic)) {
      if (record.offset >= end) return;
      sequences.check(record);
      from = record.offset + 1;
      if (end < Infinity) log.count("records read from the bucket");
    }
  };
  await log.every(30_000, `Reading ${topic.name} from the bucket`, async () => {
    const brokers = await client.admin().describeObjectStore({ topic: topic.name });
    const localStartOffset =
      brokers.flatMap(({ partitions }) => partitions)[0]?.localStartOffset ?? 0;
    if (localStartOffset > from) await readUpTo(localStartOffset);
  });
  const count = await written;
  await readUpTo(Infinity);
  assert.equal(sequences.count, count, `${topic.name} has ${sequences.count} of ${count} records`);
}
