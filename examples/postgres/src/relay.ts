// Publishes the outbox. Any number of relays may run.

import { randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { Client, ProducerFencedError } from "@sordini/client";
import { createPool, stallTimeoutMs } from "./database.ts";
import { publishOutbox } from "./outbox.ts";

const pool = createPool();
await using client = new Client({
  bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092",
});
const producer = client.producer({
  transactionalId: `outbox-${randomUUID()}`,
  transactionTimeoutMs: stallTimeoutMs,
});
const stop = new AbortController();
process.once("SIGTERM", () => stop.abort());
process.once("SIGINT", () => stop.abort());

while (!stop.signal.aborted) {
  try {
    const count = await publishOutbox(pool, producer);
    if (count > 0) console.log(`Published ${count} rows`);
    else await setTimeout(100);
  } catch (error) {
    if (error instanceof ProducerFencedError) throw error;
    console.warn(`Cannot publish the outbox, and will retry: ${String(error)}`);
    await setTimeout(1000);
  }
}
await pool.end();
