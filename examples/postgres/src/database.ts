import { Pool, type PoolClient } from "pg";

/** How long a frozen process can keep its locks and its open transactions. */
export const stallTimeoutMs = Number(process.env.STALL_TIMEOUT_MS ?? 30_000);

/** Creates a pool. Without a URL, `pg` reads PGHOST and the other variables that `psql` reads. */
export function createPool(connectionString = process.env.DATABASE_URL): Pool {
  const pool = new Pool({
    connectionString,
    idle_in_transaction_session_timeout: stallTimeoutMs,
    // By default, `pg` waits for ever for a server that does not respond.
    connectionTimeoutMillis: 30_000,
    query_timeout: stallTimeoutMs + 30_000,
  });
  // Without both listeners, a restart of the database would end the process. The pool's own
  // listener covers only idle connections.
  const report = ({ message }: Error) => console.warn(`Lost a database connection: ${message}`);
  pool.on("error", report);
  pool.on("acquire", (db) => db.on("error", report));
  pool.on("release", (_, db) => db.off("error", report));
  return pool;
}

/**
 * Runs `work` in a transaction. If the connection fails during the commit, this rejects although
 * the transaction may have committed.
 */
export async function transaction<T>(pool: Pool, work: (db: PoolClient) => Promise<T>): Promise<T> {
  const db = await pool.connect();
  try {
    await db.query("BEGIN");
    const result = await work(db);
    await db.query("COMMIT");
    db.release();
    return result;
  } catch (error) {
    db.release(true); // Closing the connection rolls back, even if it is too broken for ROLLBACK.
    throw error;
  }
}
