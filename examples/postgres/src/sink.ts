// Adds each payment to its account's balance exactly once. Any number of sinks may run.

import { Client } from "@sordini/client";
import { postgresSink } from "@sordini/client/postgres";
import { addToBalances, payments } from "./balances.ts";
import { createPool } from "./database.ts";

const pool = createPool();
await using client = new Client({
  bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092",
});
const sink = postgresSink(client, { pool, group: "balances" });
process.once("SIGTERM", () => void sink.close());
process.once("SIGINT", () => void sink.close());

await sink.run(
  payments,
  async ({ topic, partition, records }, { db }) => {
    await addToBalances(db, records);
    console.log(`Storing ${records.length} records of ${topic}-${partition}`);
  },
  {
    concurrency: 4,
    retry: { attempts: Infinity, backoffMs: [100, 5000] },
    onError: (error) => console.warn(`Cannot store a batch: ${String(error)}`),
  },
);
await pool.end();
