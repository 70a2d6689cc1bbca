import { NonRetriableError } from "../../errors.ts";
import { asTransient, isRefusal, sqlStateOf } from "./failures.ts";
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
  const db = await pool.connect().catch((error: Error) => {
    throw pool.ending || isRefusal(error) ? error : asTransient(error);
  });
  // Without a listener, the loss of a connection that is checked out would end the process.
  let connectionError: Error | undefined;
  const onError = (error: Error): void => void (connectionError ??= asTransient(error));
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

/** Lets `handler` query only until it returns. Rejects if it has left a query unfinished. */
export async function lend<Db extends PostgresConnection>(
  db: Db,
  handler: (db: Db) => unknown,
): Promise<void> {
  const pending = new Set<unknown>();
  let hasReturned = false;
  const query: Db["query"] = (...args) => {
    if (hasReturned) throw notAwaited("The query was refused, but its batch may count as stored.");
    const result = db.query(...args);
    const settle = (): boolean => pending.delete(result);
    pending.add(result);
    Promise.resolve(result).then(settle, settle);
    return result;
  };
  try {
    await handler(withMethod(db, "query", query));
  } finally {
    hasReturned = true;
  }
  if (pending.size === 0) return;
  await Promise.allSettled(pending);
  throw notAwaited("The batch was rolled back.");
}

/** Returns a view of a pool or a connection in which one method is replaced. */
export function withMethod<T extends object>(target: T, name: keyof T, method: unknown): T {
  return new Proxy(target, { get: (_, key) => (key === name ? method : Reflect.get(target, key)) });
}

function notAwaited(outcome: string): Error {
  return new NonRetriableError(
    `A sink's handler returned before one of its queries. ${outcome} ` +
      "Add the missing await, and use for...of instead of forEach.",
  );
}

function rolledBack(): Error {
  return new Error(
    "The transaction was rolled back, because a statement failed and its error was caught. " +
      "Rethrow the error, or use SAVEPOINT and ROLLBACK TO SAVEPOINT to continue after it.",
  );
}
