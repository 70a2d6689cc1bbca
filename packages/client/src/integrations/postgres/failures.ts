// Sorts the errors of `pg` by what the sink does about them.

import { NonRetriableError } from "../../errors.ts";

interface DatabaseError extends Error {
  /** The function in PostgreSQL that has raised the error. PgBouncer's errors have none. */
  readonly routine?: string;
}

/** PgBouncer has this code for all of its errors, and PostgreSQL for a malformed query. */
const protocolViolation = "08P01";
/** The classes of errors for a refused login, a missing database or schema, and denied access. */
const refusalSqlState = /^(28|3D|3F|42)...$/;
/** PgBouncer's refusals of a login, and that of `pg` for a missing password, have no own code. */
const refusalMessage =
  /authentication failed|login rejected|no such (user|database)|SSL required|password must be a/i;
/** A lost connection, a standby, a shutdown, a serialization failure and a deadlock. */
const transientSqlState = /^(0800[036]|25006|57P0[123]|40001|40P01)$/;
/** An invalid value, a violated constraint, and a value too large to index. */
const dataSqlState = /^(2[23]...|54000)$/;
/** Their codes do not tell them from the errors of a handler's connections to other services. */
const transientErrors = new WeakSet<Error>();

/** Returns the code of an error from `pg`, or "" if it has none. */
export function sqlStateOf(error: unknown): string {
  return (error as NodeJS.ErrnoException | null)?.code?.toString() ?? "";
}

/** Returns whether the database has refused the login or access, which a retry does not change. */
export function isRefusal(error: unknown): error is Error {
  const code = sqlStateOf(error);
  if (refusalSqlState.test(code)) return true;
  const hasOwnCode = code !== "" && code !== protocolViolation;
  return !hasOwnCode && error instanceof Error && refusalMessage.test(error.message);
}

/** Makes `isTransient` true for the error, and returns it. */
export function asTransient(error: Error): Error {
  transientErrors.add(error);
  return error;
}

/** Returns whether a `transaction` that has rejected with this error may succeed unchanged. */
export function isTransient(error: unknown): error is Error {
  if (!(error instanceof Error) || error instanceof NonRetriableError) return false;
  const code = sqlStateOf(error);
  if (transientErrors.has(error) || transientSqlState.test(code)) return true;
  // This is the pool's `query_timeout`.
  if (error.message === "Query read timeout") return true;
  const isPooler = code === protocolViolation && (error as DatabaseError).routine === undefined;
  return isPooler && !isRefusal(error);
}

/** Returns whether PostgreSQL has refused a statement because of the values in it. */
export function isDataError(error: unknown): error is Error {
  const [code, routine] = [sqlStateOf(error), (error as DatabaseError | null)?.routine];
  // NUL in a query's text ends it early, so the rest of its message cannot be parsed.
  if (code === protocolViolation) return routine?.startsWith("pq_") === true;
  return dataSqlState.test(code) && routine !== undefined;
}
