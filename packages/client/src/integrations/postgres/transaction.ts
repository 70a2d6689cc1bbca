import type { PostgresConnection, PostgresPool } from "./types.ts";

/** PostgreSQL's code for a statement in a transaction in which an earlier statement has failed. */
const inFailedTransaction = "25P02";

/**
 * Runs `work` in a transaction, and returns its result after the commit. It rolls back and rejects
 * if `work` throws or has caught an SQL error. If the connection fails during the commit, it
 * rejects although the transaction may have committed.
 *
 * @example await transaction(pool, (db) => db.query("DELETE FROM carts WHERE id = $1", [id]));
 */
export async function transaction<Db extends PostgresConnection, T>(
  pool: PostgresPool<Db>,
  work: (db: Db) => Promise<T>,
): Promise<T> {
  const db = await pool.connect();
  // Without a listener, the loss of a connection that is checked out would end the process.
  let connectionError: Error | undefined;
  const onError = (error: Error): void => void (connectionError ??= error);
  db.on("error", onError);
  let isCommitted = false;
  try {
    await db.query("BEGIN");
    const result = await work(db);
    // PostgreSQL reports no error when a COMMIT rolls back a failed transaction.
    isCommitted = (await db.query("COMMIT")).command === "COMMIT";
    if (!isCommitted) throw rolledBack();
    return result;
  } catch (error) {
    if (sqlStateOf(error) === inFailedTransaction) throw rolledBack();
    // A query on a lost connection does not say why it was lost.
    throw connectionError ?? error;
  } finally {
    // Closing the connection rolls back, even if it is too broken for ROLLBACK.
    db.release(!isCommitted);
    db.off("error", onError);
  }
}

/** Returns the code of an error from `pg`, or "" if it has none. */
export function sqlStateOf(error: unknown): string {
  return (error as NodeJS.ErrnoException | null)?.code?.toString() ?? "";
}

function rolledBack(): Error {
  return new Error(
    "The transaction was rolled back, because a statement failed and its error was caught. " +
      "Rethrow the error, or use SAVEPOINT and ROLLBACK TO SAVEPOINT to continue after it.",
  );
}
