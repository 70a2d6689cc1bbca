import { Pool } from "pg";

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
  // Without this listener, a restart of the database would end the process.
  pool.on("error", ({ message }) => console.warn(`Lost a database connection: ${message}`));
  return pool;
}
