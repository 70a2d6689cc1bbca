// Checks a restored cluster against what clients saw. It knows nothing about how backups work.

import type { Millis } from "@sordini/base";
import { InvariantViolation } from "./cluster-view.ts";

/**
 * The value of each item, such as a record, a compacted key, a group's offset or a job. An item
 * that was never written, or was removed, is missing.
 */
export type State = ReadonlyMap<string, string>;

/** A request or a transaction, which takes effect entirely or not at all. */
export interface Operation {
  /** The new values. Null removes an item, and no item gets any other value twice. */
  readonly writes: ReadonlyMap<string, string | null>;
  /** When the request or the commit was sent. It is Infinity if it must never take effect. */
  startedMs: Millis;
  /** Infinity if the operation was not acknowledged, and so may or may not have taken effect. */
  acknowledgedMs: Millis;
}

/** The time between the request for a backup and its response. */
export interface BackupPeriod {
  readonly beganMs: Millis;
  readonly endedMs: Millis;
}

/**
 * Checks that the original cluster could have had `state` at one instant within `period` (I101).
 * The operations on each item must be listed in the order in which they took effect.
 *
 * For example, if the state has a record that was sent at 70 ms, then the instant is not earlier
 * than that, and the state must have an offset whose commit was acknowledged at 60 ms.
 */
export function checkOneInstant(
  operations: readonly Operation[],
  state: State,
  period: BackupPeriod,
): void {
  const writers = writersByItem(operations);
  const included = new Set<Operation>();
  let instant = { atMs: period.beganMs, event: "the backup began" };
  const include = (operation: Operation): void => {
    included.add(operation);
    const { startedMs } = operation;
    if (startedMs === Infinity) fail(`has ${describe(operation)}, which was never committed`);
    if (startedMs > period.endedMs) fail(`has ${describe(operation)} from after the backup`);
    if (startedMs <= instant.atMs) return;
    instant = { atMs: startedMs, event: `the restored ${describe(operation)} began` };
  };
  for (const [item, value] of state) {
    const writer = writers.get(item)?.find(({ writes }) => writes.get(item) === value);
    include(writer ?? fail(`has ${item} = ${value}, which no client wrote`));
  }
  // A missing item can prove that its removal is included, which may move the instant forward.
  for (let count = -1; count < included.size;) {
    count = included.size;
    for (const [item, all] of writers) {
      const required = all.findLast((it) => included.has(it) || it.acknowledgedMs < instant.atMs);
      if (required === undefined) continue;
      const value = state.get(item) ?? null;
      const writer = all.slice(all.indexOf(required)).find((it) => it.writes.get(item) === value);
      if (writer !== undefined) include(writer);
      else if (required.acknowledgedMs < instant.atMs) {
        const lost = `${describe(required)} was acknowledged before ${instant.event}`;
        fail(`has ${item} = ${value}, although ${lost}`);
      } else fail(`has ${item} = ${value}, and so only a part of ${describe(required)}`);
    }
  }
}

function writersByItem(operations: readonly Operation[]): Map<string, Operation[]> {
  const writers = new Map<string, Operation[]>();
  for (const operation of operations) {
    for (const item of operation.writes.keys()) {
      writers.set(item, [...(writers.get(item) ?? []), operation]);
    }
  }
  return writers;
}

function describe({ writes, startedMs, acknowledgedMs }: Operation): string {
  const changes = Array.from(writes, ([item, value]) => `${item} = ${value}`).join(", ");
  return `{${changes}} (${startedMs.toFixed(1)} to ${acknowledgedMs.toFixed(1)} ms)`;
}

function fail(text: string): never {
  throw new InvariantViolation("I101", `the restored cluster ${text}`);
}
