// Makes the database match topics that were restored from a backup. Run it before any relay, sink
// or other producer starts again. Until then, it is safe to repeat.

import { Client } from "@sordini/client";
import { createPool } from "./database.ts";

const [created = "", ...topics] = process.argv.slice(2);
if (!created.endsWith("Z") || Number.isNaN(Date.parse(created)) || topics.length === 0) {
  console.error(
    "Usage: node after-restore.ts BACKUP_TIME TOPIC..., for example: " +
      "node after-restore.ts 2026-03-01T08:30:00Z payments",
  );
  process.exit(2);
}

const pool = createPool();
// A temporary table exists only in one connection.
const db = await pool.connect();
await using client = new Client({
  bootstrap: process.env.SORDINI_BOOTSTRAP ?? "127.0.0.1:9092",
});

/** New records reuse the offsets after the backup's end, so a sink must not skip those. */
async function correctOffsets(): Promise<void> {
  const table = await db.query("SELECT WHERE to_regclass('consumer_offsets') IS NOT NULL");
  if (table.rowCount === 0) return; // No sink has used this database yet.
  for (const { topic, partition, offset } of await client.admin().listOffsets(topics, "latest")) {
    await db.query(
      `UPDATE consumer_offsets
       SET next_offset = least(next_offset, $3), topic_id = NULL, leader_epoch = NULL
       WHERE topic = $1 AND partition = $2`,
      [topic, partition, offset],
    );
  }
}

/** Returns the time before which retention may have deleted records, which would look lost. */
async function retainedSince(name: string): Promise<Date> {
  const [topic] = await client.admin().describeConfigs([{ type: "topic", name }]);
  const retentionMs = Number(topic?.entries.find(({ key }) => key === "retention.ms")?.value ?? -1);
  if (retentionMs < 0) return new Date(0);
  // The margin allows for different clocks.
  return new Date(Math.max(0, Date.parse(created) - retentionMs - 15 * 60_000));
}

/** Fills the table `restored` with the UUIDs in the topics, which may not fit into memory. */
async function listRestoredIds(): Promise<void> {
  await db.query("CREATE TEMPORARY TABLE restored (outbox_uuid text)");
  await using consumer = client.consumer({ stopAtEnd: true });
  const ids: string[] = [];
  const flush = () => db.query("INSERT INTO restored SELECT unnest($1::text[])", [ids.splice(0)]);
  for await (const { headers } of consumer.subscribe(topics)) {
    const id = headers.get("outbox-uuid") ?? "";
    if (/^[\da-f-]{36}$/.test(id)) ids.push(id);
    if (ids.length === 10_000) await flush();
  }
  await flush();
}

await correctOffsets();
await listRestoredIds();
for (const topic of topics) {
  // Rows from before the backup can be missing too, after a restore with --accept-gaps.
  // The rows keep their UUIDs, so a sink that has applied them skips them.
  const { rowCount } = await db.query(
    `WITH lost AS (
       DELETE FROM outbox_history WHERE topic = $1 AND published_at >= $2
       AND NOT EXISTS (SELECT FROM restored WHERE outbox_uuid = uuid::text)
       RETURNING id, uuid, topic, key, value, headers
     )
     INSERT INTO outbox OVERRIDING SYSTEM VALUE SELECT * FROM lost`,
    [topic, await retainedSince(topic)],
  );
  console.log(`Returned ${rowCount} rows of ${topic} to the outbox`);
}
db.release();
await pool.end();
