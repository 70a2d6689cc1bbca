import { context, propagation } from "@opentelemetry/api";
import type { Client, TransactionalProducer } from "@sordini/client";
import { transaction } from "@sordini/client/postgres";
import type { Pool, PoolClient } from "pg";

/** A topic's name and a result of `client.encode`. */
export interface OutboxRecord extends Awaited<ReturnType<Client["encode"]>> {
  readonly topic: string;
}

/**
 * Adds a record to the outbox, with the current trace. It is published if the open transaction of
 * `db` commits. Only its key, value and headers are stored, and the headers must be text.
 */
export async function addToOutbox(db: PoolClient, { topic, key, value, headers }: OutboxRecord) {
  if (headers.some(([, each]) => each instanceof Uint8Array)) {
    throw new TypeError("The outbox stores headers as JSON. Pass strings instead of bytes.");
  }
  const trace = {};
  propagation.inject(context.active(), trace);
  const row = [topic, key, value, JSON.stringify([...headers, ...Object.entries(trace)])];
  // The next writer of this key waits for our commit, so the ids of one key commit in order.
  const lock = "SELECT pg_advisory_xact_lock(hashtext($1), hashtext(encode($2, 'hex')))";
  await db.query(lock, [topic, key]);
  await db.query("INSERT INTO outbox (topic, key, value, headers) VALUES ($1, $2, $3, $4)", row);
}

/**
 * Publishes the oldest rows, moves them to the history, and returns their number. After a failure
 * between those two steps, the next call publishes them again with the same `outbox-uuid` headers.
 */
export function publishOutbox(pool: Pool, producer: TransactionalProducer): Promise<number> {
  return transaction(pool, async (db) => {
    // One relay works at a time. With SKIP LOCKED, a key's later row could overtake an earlier one.
    const lock = await db.query("SELECT WHERE pg_try_advisory_xact_lock(hashtext('outbox'))");
    if (lock.rowCount === 0) return 0;
    const { rows } = await db.query<OutboxRecord & { id: string; uuid: string }>(
      "SELECT id, uuid, topic, key, value, headers FROM outbox ORDER BY id LIMIT 500",
    );
    if (rows.length === 0) return 0;

    // Without a transaction, one send could fail while a later one with the same key succeeds.
    await using tx = await producer.transaction();
    await Promise.all(
      rows.map(({ id, uuid, topic, key, value, headers }) => {
        const ids = Object.entries({ "outbox-id": id, "outbox-uuid": uuid });
        return tx.send(topic, { key, value, headers: [...headers, ...ids] });
      }),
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
