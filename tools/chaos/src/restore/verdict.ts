export interface DrillRecord {
  /** The topic and the partition, as in `orders-0`. */
  readonly partition: string;
  readonly offset: number;
  readonly key: string;
  /** The timestamp and the value. */
  readonly content: string;
}

export interface History {
  /** The records of all committed transactions, in the order of the commits. */
  readonly committed: readonly DrillRecord[];
  /** How many of them were committed before the backup began. */
  readonly requiredCount: number;
}

export const compactedTopic = "prices";

/**
 * Describes each wrong or missing record. Each restored partition must be a prefix of its committed
 * records that includes the required ones. A compacted partition may lack a record only if it has a
 * later one with the same key.
 */
export function violationsOf(history: History, restored: readonly DrillRecord[]): string[] {
  const nameOf = ({ partition, offset }: DrillRecord) => `Offset ${offset} of ${partition}`;
  const keyOf = ({ partition, key }: DrillRecord) => `${partition} ${key}`;
  const committed = new Map(history.committed.map((record) => [nameOf(record), record]));
  const lastOffsets = new Map<string, number>();
  const violations: string[] = [];
  for (const record of restored) {
    const sent = committed.get(nameOf(record));
    if (sent?.key !== record.key || sent.content !== record.content) {
      violations.push(`${nameOf(record)} is not a committed record`);
    }
    if (record.offset <= (lastOffsets.get(record.partition) ?? -1)) {
      violations.push(`${nameOf(record)} is out of order`);
    }
    lastOffsets.set(record.partition, record.offset);
  }
  const names = new Set(restored.map(nameOf));
  const latest = new Map(restored.map((record) => [keyOf(record), record.offset]));
  for (const [index, record] of history.committed.entries()) {
    const { partition, offset } = record;
    if (index >= history.requiredCount && offset > (lastOffsets.get(partition) ?? -1)) continue;
    const isReplaced = offset < (latest.get(keyOf(record)) ?? -1);
    if (isReplaced && partition.startsWith(compactedTopic)) continue;
    if (!names.has(nameOf(record))) violations.push(`${nameOf(record)} is missing`);
  }
  return violations;
}
