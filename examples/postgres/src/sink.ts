// Adds each payment to its account's balance exactly once. Any number of sinks may run.

import { Client } from "@sordini/client";
import { addToBalances, payments } from "./balances.ts";
import { createPool } from "./database.ts";
import { StoredOffsets } from "./offsets.ts";

const group = "balances";
const pool = createPool();
const offsets = new StoredOffsets(pool, group);
await using client = new Client({
  bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092",
});
const consumer = client.consumer({
  group,
  startAt: (partition) => offsets.load(partition),
  onAssigned: ({ length }) => console.log(`Assigned ${length} partitions`),
});
process.once("SIGTERM", () => void consumer.close());
process.once("SIGINT", () => void consumer.close());

await consumer.runBatches(
  payments,
  async (batch) => {
    const { topic, partition, nextOffset } = batch;
    const stored = await offsets.store(batch, addToBalances);
    if (stored < nextOffset) await consumer.seek({ topic, partition, to: stored });
    console.log(`${topic}-${partition} is stored up to offset ${stored}`);
  },
  {
    concurrency: 4,
    retry: { attempts: Infinity, backoffMs: [100, 5000] },
    onError: (error) => console.warn(`Cannot store a batch: ${String(error)}`),
  },
);
await pool.end();
