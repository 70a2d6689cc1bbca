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
  return runTransaction({ pool, connect: () => pool.connect(), wrap: (db) => db }, work);
}

/** How `runTransaction` gets its connection, and through which view it sends all queries. */
export interface Connector<Db extends PostgresConnection> {
  readonly pool: PostgresPool<Db>;
  connect(): Promise<Db>;
  wrap(connection: Db): Db;
}

/** Implements `transaction`. */
export async function runTransaction<Db extends PostgresConnection, T>(
  connector: Connector<Db>,
  work: (db: Db) => Promise<T>,
): Promise<T> {
  const connection = await connector.connect().catch((error: Error) => {
    throw connector.pool.ending || isRefusal(error) ? error : asTransient(error);
  });
  // Without a listener, the loss of a connection that is checked out would end the process.
  let connectionError: Error | undefined;
  const onError = (error: Error): void => void (connectionError ??= asTransient(error));
  connection.on("error", onError);
  const db = connector.wrap(connection);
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
    connection.release(!isCommitted);
    connection.off("error", onError);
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
    await handler(withQuery(db, query));
  } finally {
    hasReturned = true;
  }
  if (pending.size === 0) return;
  await Promise.allSettled(pending);
  throw notAwaited("The batch was rolled back.");
}

/** Returns the connection with another `query` method. */
export function withQuery<Db extends PostgresConnection>(db: Db, query: Db["query"]): Db {
  return new Proxy(db, { get: (_, key) => (key === "query" ? query : Reflect.get(db, key)) });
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
