import type { Millis, Offset } from "@sordini/base";
import { type BatchHeader, deleteHorizonOf, type RecordKeys, recordKinds } from "@sordini/records";
import type { KeyMap } from "./key-map.ts";

/** What decides over records. */
export interface CleaningRules {
  /** The last records of the keys below `end`. */
  readonly latest: Pick<KeyMap, "latest">;
  /** What stands here or above is not known, and stays. */
  readonly end: Offset;
  /** Wall clock. */
  readonly nowMs: Millis;
  /** How long a tombstone stays at least, so that who reads from the start meets it. */
  readonly deleteRetentionMs: Millis;
}

export interface Survivors {
  /** 1 for each record that stays. */
  readonly isKept: Uint8Array;
  readonly count: number;
  /** When tombstones may go that were met for the first time; null: there are none. */
  readonly deleteHorizonMs: Millis | null;
}

/**
 * Which records of a batch a compacted log keeps: the last one of each key, and a tombstone for a
 * while. Its time begins when a cleaner meets it first, which its batch tells from then on
 * (KIP-534): by its own time it could go before anybody had read it. A record without a key is of
 * no use where the last value of each key is kept, and goes, as in Kafka.
 */
export function survivorsOf(
  header: BatchHeader,
  keys: RecordKeys,
  rules: CleaningRules,
): Survivors {
  const horizonMs = deleteHorizonOf(header);
  const isExpired = horizonMs !== null && rules.nowMs >= horizonMs;
  const isKept = new Uint8Array(keys.count);
  let count = 0;
  let hasTombstone = false;
  for (let i = 0; i < keys.count; i++) {
    const offset = header.baseOffset + (keys.offsetDeltas[i] as number);
    const kind = keys.kinds[i];
    if (offset < rules.end) {
      if (kind === recordKinds.keyless || rules.latest.latest(keys, i) > offset) continue;
      if (kind === recordKinds.tombstone && isExpired) continue;
    }
    isKept[i] = 1;
    count += 1;
    hasTombstone ||= kind === recordKinds.tombstone;
  }
  // What a tombstone beyond the end stands for is still there, and its time has not begun.
  const isNew = hasTombstone && horizonMs === null && header.nextOffset <= rules.end;
  return { isKept, count, deleteHorizonMs: isNew ? horizonFor(keys, rules) : null };
}

/**
 * Null: a batch cannot say it, since it has the times of its records as differences to its horizon,
 * and these would be beyond 2^53. Its tombstones stay, which is what Long.MAX_VALUE asks for.
 */
function horizonFor({ minTimestamp }: RecordKeys, rules: CleaningRules): Millis | null {
  const horizonMs = rules.nowMs + rules.deleteRetentionMs;
  const isSafe = Number.isSafeInteger(horizonMs) && Number.isSafeInteger(minTimestamp - horizonMs);
  return isSafe ? horizonMs : null;
}
