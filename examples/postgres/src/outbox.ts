import type { TransactionalProducer } from "@sordini/client";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";

export interface OutboxRecord {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
}

/** Adds a record to the outbox. It is published if the open transaction of `db` commits. */
export async function addToOutbox(db: PoolClient, { topic, key, value }: OutboxRecord) {
  // The next writer of this key waits for our commit, so the ids of one key commit in order.
  await db.query("SELECT pg_advisory_xact_lock(hashtext($1), hashtext($2))", [topic, key]);
  await db.query("INSERT INTO outbox (topic, key, value) VALUES ($1, $2, $3)", [topic, key, value]);
}

/**
 * Publishes the oldest rows, moves them to the history, and returns their number. After a failure
 * between those two steps, the next call publishes them again with the same `outbox-id` headers.
 */
export function publishOutbox(pool: Pool, producer: TransactionalProducer): Promise<number> {
  return transaction(pool, async (db) => {
    // One relay works at a time. With SKIP LOCKED, a key's later row could overtake an earlier one.
    const lock = await db.query("SELECT WHERE pg_try_advisory_xact_lock(hashtext('outbox'))");
    if (lock.rowCount === 0) return 0;
    const { rows } = await db.query<OutboxRecord & { id: string }>(
      "SELECT id, topic, key, value FROM outbox ORDER BY id LIMIT 500",
    );
    if (rows.length === 0) return 0;

    // Without a transaction, one send could fail while a later one with the same key succeeds.
    await using tx = await producer.transaction();
    await Promise.all(
      rows.map(({ id, topic, key, value }) =>
        tx.send(topic, { key, value, headers: { "outbox-id": id } }),
      ),
    );
    await tx.commit();

    // The ids are listed because row 7 may commit after row 8 was read, and `id <= 8` would lose
    // it. The query uses the pool because `db` has timed out if the cluster was very slow.
    await pool.query(
      `WITH published AS (DELETE FROM outbox WHERE id = ANY($1) RETURNING *)
       INSERT INTO outbox_history SELECT * FROM published`,
      [rows.map(({ id }) => id)],
    );
    return rows.length;
  });
}
