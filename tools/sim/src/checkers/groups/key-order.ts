import type { Offset } from "@sordini/base";
import { decodeRecord } from "@sordini/coordinators";
import { InvariantViolation } from "../cluster-view.ts";
import type { CommittedLog } from "../committed-log.ts";

/** A call of the application's handler by the partition's current owner. */
export interface HandlerCall {
  readonly key: string;
  readonly offset: Offset;
  readonly logStart: Offset;
}

/**
 * Checks I151 for one partition: a key that goes back to an old record gets all later ones again,
 * so it ends on its last record. NoRecordSkipped checks that each record is handled at all.
 */
export class KeyOrder {
  readonly #name: string;
  /** For each key, the offset of its latest call, and those of all its calls. */
  readonly #keys = new Map<string, { last: Offset; handled: Set<Offset> }>();
  #violation: InvariantViolation | null = null;

  constructor(name: string) {
    this.#name = name;
  }

  /** Also checks the key's earlier records, because a later record would hide a stale one. */
  handled({ key, offset, logStart }: HandlerCall): void {
    this.#checkBetween(key, { from: logStart, to: offset });
    const handled = this.#keys.get(key)?.handled ?? new Set();
    this.#keys.set(key, { last: offset, handled: handled.add(offset) });
  }

  /** Throws the first violation. The group will not read the records below `committed` again. */
  check({ committed, logStart }: { committed: Offset; logStart: Offset }): void {
    for (const key of this.#keys.keys()) this.#checkBetween(key, { from: logStart, to: committed });
    if (this.#violation !== null) throw this.#violation;
  }

  #checkBetween(key: string, { from, to }: { from: Offset; to: Offset }): void {
    const { last = Infinity, handled = [] } = this.#keys.get(key) ?? {};
    const omitted = [...handled].find((each) => each > last && each >= from && each < to);
    if (omitted === undefined) return;
    const text = `key "${key}" went back to offset ${last}, and reached ${to} without ${omitted}`;
    this.#violation ??= new InvariantViolation("I151", `${this.#name}: ${text}`);
  }
}

/** Returns a group's last commit for each partition of its only topic. It consumes `log`. */
export function lastCommitsOf(groupId: string, log: CommittedLog): Map<number, Offset> {
  const offsets = new Map<number, Offset>();
  for (const { key, value } of log().flat()) {
    const record = key && decodeRecord({ key, value });
    if (record?.kind !== "offsetCommit" || record.key.group !== groupId) continue;
    offsets.set(record.key.partition, record.value?.offset ?? 0);
  }
  return offsets;
}
