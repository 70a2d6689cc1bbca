import { NonRetriableError } from "../../errors.ts";
import type { PostgresConnection, PostgresPool } from "./types.ts";

/** PostgreSQL's code for a statement in a transaction in which an earlier statement has failed. */
const inFailedTransaction = "25P02";
/** The classes of errors for a refused login, a missing database or schema, and denied access. */
export const permanentSqlState = /^(28|3D|3F|42)...$/;
/** The codes for a shutdown, a serialization failure and a deadlock. */
const transientSqlState = /^(57P0[123]|40001|40P01)$/;
/** Their codes do not tell them from the errors of a handler's connections to other services. */
const connectionErrors = new WeakSet<Error>();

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
    if (!pool.ending && !permanentSqlState.test(sqlStateOf(error))) connectionErrors.add(error);
    throw error;
  });
  // Without a listener, the loss of a connection that is checked out would end the process.
  let connectionError: Error | undefined;
  const onError = (error: Error): void => void connectionErrors.add((connectionError ??= error));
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

/** Returns whether a `transaction` that has rejected with this error may succeed unchanged. */
export function isTransient(error: unknown): error is Error {
  return connectionErrors.has(error as Error) || transientSqlState.test(sqlStateOf(error));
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
    await handler(
      new Proxy(db, { get: (_, key) => (key === "query" ? query : Reflect.get(db, key)) }),
    );
  } finally {
    hasReturned = true;
  }
  if (pending.size === 0) return;
  await Promise.allSettled(pending);
  throw notAwaited("The batch was rolled back.");
}

function notAwaited(outcome: string): Error {
  return new NonRetriableError(
    `A sink's handler returned before one of its queries. ${outcome} ` +
      "Add the missing await, and use for...of instead of forEach.",
  );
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
