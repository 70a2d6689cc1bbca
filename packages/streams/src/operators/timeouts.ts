// A timeout has two entries in its processor's store. Its id is its name and its record key.
//
//   S<time at which it was set><id>  until its commit is known: its delay and its record's time
//   T<due time><id>                  after that, with the same value
//   t<id>                            which of these it has, without the id
//
// Queries, tools and versions without timeouts read none of these ranges.

import {
  type ScheduledEntry,
  type Store,
  scheduledKey,
  type Timeout,
} from "../contracts/operator.ts";

export const newTimeoutKeys = { from: "S", to: "T" } as const;
export const startedTimeoutKeys = { from: "T", to: "U" } as const;

export function setTimeoutIn(store: Store, timeout: Timeout, nowMs: number): void {
  const id = idOf(timeout);
  const value = `${timeout.delayMs} ${timeout.timeMs}`;
  move(store, { id, value, key: scheduledKey(nowMs, id, newTimeoutKeys) });
}

/** Lets the delay of a committed timeout begin, and returns when it is due. */
export function startTimeout(store: Store, entry: ScheduledEntry, nowMs: number): number {
  const dueMs = Math.min(nowMs + parseTimeout(entry).delayMs, Number.MAX_SAFE_INTEGER);
  move(store, { ...entry, key: scheduledKey(dueMs, entry.id, startedTimeoutKeys) });
  return dueMs;
}

export function clearTimeoutIn(store: Store, timeout: Pick<Timeout, "name" | "encodedKey">): void {
  const id = idOf(timeout);
  if (deleteScheduled(store, id)) store.delete(`t${id}`);
}

export function parseTimeout({ id, value }: Pick<ScheduledEntry, "id" | "value">): Timeout {
  const nameEnd = id.indexOf(" ");
  const [delayMs = 0, timeMs = 0] = value.split(" ").map(Number);
  const name = decodeURIComponent(id.slice(0, nameEnd));
  return { name, encodedKey: id.slice(nameEnd + 1), delayMs, timeMs };
}

function idOf({ name, encodedKey }: Pick<Timeout, "name" | "encodedKey">): string {
  return `${encodeURIComponent(name)} ${encodedKey}`;
}

function move(store: Store, { id, key, value }: Record<"id" | "key" | "value", string>): void {
  deleteScheduled(store, id);
  store.put(key, value);
  store.put(`t${id}`, key.slice(0, -id.length));
}

function deleteScheduled(store: Store, id: string): boolean {
  const prefix = store.get(`t${id}`);
  if (prefix !== undefined) store.delete(prefix + id);
  return prefix !== undefined;
}
