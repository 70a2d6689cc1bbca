// Makes the database match topics that were restored from a backup. Run it before any relay, sink
// or other producer starts again. Until then, it is safe to repeat.

import { Client } from "@sordini/client";
import { createPool } from "./database.ts";

const [created = "", ...topics] = process.argv.slice(2);
if (!created.endsWith("Z") || Number.isNaN(Date.parse(created)) || topics.length === 0) {
  console.error(
    "Usage: node src/after-restore.ts BACKUP_TIME TOPIC..., for example: " +
      "node src/after-restore.ts 2026-03-01T08:30:00Z payments",
  );
  process.exit(2);
}

// The margin allows for different clocks. Older rows are left alone, because retention may have
// deleted their records, and they would look lost.
const since = new Date(Date.parse(created) - 15 * 60_000);
const pool = createPool();
await using client = new Client({
  bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092",
  onWaiting: ({ message }) => console.warn(message),
});

/** New records reuse the offsets after the backup's end, so a sink must not skip those. */
async function correctOffsets(): Promise<void> {
  for (const { topic, partition, offset } of await client.admin().listOffsets(topics, "latest")) {
    await pool.query(
      `UPDATE consumer_offsets
       SET next_offset = least(next_offset, $3), topic_id = NULL, leader_epoch = NULL
       WHERE topic = $1 AND partition = $2`,
      [topic, partition, offset],
    );
  }
}

/** Returns the ids of the published rows that the restored topics do not have. */
async function findLostRows(): Promise<string[]> {
  const { rows } = await pool.query<{ id: string }>(
    "SELECT id FROM outbox_history WHERE topic = ANY($1) AND published_at >= $2",
    [topics, since],
  );
  const lost = new Set(rows.map(({ id }) => id));
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  for await (const { headers } of consumer.subscribe(topics)) {
    lost.delete(headers.get("outbox-id") ?? "");
  }
  return [...lost];
}

await correctOffsets();
// The rows keep their ids, so they stay in order, and a sink that has applied them skips them.
const { rowCount } = await pool.query(
  `WITH lost AS (DELETE FROM outbox_history WHERE id = ANY($1) RETURNING id, topic, key, value)
   INSERT INTO outbox OVERRIDING SYSTEM VALUE SELECT * FROM lost`,
  [await findLostRows()],
);
console.log(`Returned ${rowCount} rows to the outbox`);
await pool.end();
