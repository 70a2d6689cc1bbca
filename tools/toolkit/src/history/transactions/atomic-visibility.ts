import { type Violation, violationsMax } from "../log-history.ts";
import type {
  CommittedRead,
  ReadRecord,
  RecordedTransaction,
  TransactionalWrite,
  TransactionHistory,
} from "./history.ts";

export interface TransactionVerdict {
  /** The number of transactions that committed, or whose outcome is unknown and that were read. */
  readonly visible: number;
  /** The number of violations that each checker found. Checkers that found none are left out. */
  readonly violationCounts: Readonly<Partial<Record<TransactionChecker, number>>>;
  /** The first `violationsMax` violations of each checker. */
  readonly violations: readonly Violation[];
}

export type TransactionChecker =
  /** A record of an aborted transaction was read (anomaly G1a). */
  | "NoAbortedRead"
  /** A record was read before its producer requested the commit. */
  | "NoOpenRead"
  /** A read lacks a record of a committed transaction. */
  | "NoLostWrite"
  /** A read lacks a record of a transaction of unknown outcome, of which a record was read. */
  | "NoTornTransaction"
  /** A record was found at two offsets, or not at the acknowledged one. */
  | "NeverTwice"
  | "OnlyWhatWasSent";

/**
 * Checks that transactions are atomic for `read_committed` consumers (I31): a committed one is
 * fully visible, an aborted one is never visible, and one of unknown outcome is one or the other.
 *
 * Transactions are not isolated. Their writes may interleave (anomaly G0), and a consumer may see
 * one partition's part before another's, so neither is a violation.
 */
export function checkTransactions(history: TransactionHistory): TransactionVerdict {
  const violations: Violation[] = [];
  const violationCounts: Partial<Record<TransactionChecker, number>> = {};
  const writes = new Writes(history.transactions);
  for (const { checker, text } of findViolations(history.reads, writes)) {
    const count = violationCounts[checker] ?? 0;
    violationCounts[checker] = count + 1;
    if (count < violationsMax) violations.push({ checker, text });
  }
  return { visible: writes.visible.size, violationCounts, violations };
}

interface Finding extends Violation {
  readonly checker: TransactionChecker;
}

interface TrackedWrite extends TransactionalWrite {
  readonly transaction: RecordedTransaction;
  /** The acknowledged offset, or else the offset at which the record was first read. */
  offset: number | null;
}

/** The writes of a history, and what the reads have revealed about them. */
class Writes {
  readonly byValue = new Map<string, TrackedWrite>();
  readonly visible = new Set<RecordedTransaction>();

  constructor(transactions: readonly RecordedTransaction[]) {
    for (const transaction of transactions) {
      if (transaction.outcome === "committed") this.visible.add(transaction);
      for (const write of transaction.writes) {
        this.byValue.set(write.value, { ...write, transaction });
      }
    }
  }
}

function* findViolations(reads: readonly CommittedRead[], writes: Writes): Iterable<Finding> {
  for (const read of reads) {
    for (const record of read.records) {
      const finding = checkRecord(record, read, writes);
      if (finding !== null) yield finding;
    }
  }
  const writesByPartition = Map.groupBy(writes.byValue.values(), ({ partition }) => partition);
  for (const [partition, itsReads] of Map.groupBy(reads, (read) => read.partition)) {
    const required = requiredWrites(writesByPartition.get(partition) ?? [], {
      visible: writes.visible,
      hasFinalRead: itsReads.some(({ to }) => to === "end"),
    });
    for (const read of itsReads) yield* findMissing(read, required);
  }
}

/** Checks that the consumer was allowed to see the record, and notes that it is visible. */
function checkRecord(record: ReadRecord, read: CommittedRead, writes: Writes): Finding | null {
  const found = (checker: TransactionChecker, problem: string): Finding => {
    const where = `${read.partition}/${record.offset}`;
    return { checker, text: `${read.reader} read "${record.value}" at ${where}, ${problem}` };
  };
  const write = writes.byValue.get(record.value);
  if (write?.partition !== read.partition) {
    return found("OnlyWhatWasSent", "but no producer sent it there");
  }
  const { name, outcome, commitRequestedAtMs = -Infinity } = write.transaction;
  if (outcome === "aborted") return found("NoAbortedRead", `but ${name} was aborted`);
  writes.visible.add(write.transaction);
  write.offset ??= record.offset;
  if (write.offset !== record.offset) {
    return found("NeverTwice", `but it is also stored at offset ${write.offset}`);
  }
  if ((read.atMs ?? Infinity) < commitRequestedAtMs) {
    return found("NoOpenRead", `while ${name} was still open`);
  }
  return null;
}

interface RequiredWrite extends TrackedWrite {
  /** From this time on, compaction may have replaced the record. It is null if nothing can. */
  readonly replacedAtMs: number | null;
}

/**
 * Returns the writes to one partition that consumers must see, sorted by offset. Those without an
 * offset come last. A later write with the same key may replace one once its commit has been
 * requested. Without a final read, a write of unknown outcome may have done so unseen.
 */
function requiredWrites(
  writes: readonly TrackedWrite[],
  { visible, hasFinalRead }: { visible: ReadonlySet<RecordedTransaction>; hasFinalRead: boolean },
): RequiredWrite[] {
  const required: RequiredWrite[] = [];
  const replacedAt = new Map<string | undefined, number>();
  // A write without an offset is visited last, because any other may have replaced it.
  for (const write of writes.toSorted((a, b) => (b.offset ?? -1) - (a.offset ?? -1))) {
    const { key, transaction } = write;
    const replacedAtMs = replacedAt.get(key) ?? null;
    if (visible.has(transaction)) required.push({ ...write, replacedAtMs });
    const mayReplace = hasFinalRead ? visible.has(transaction) : transaction.outcome !== "aborted";
    if (key === undefined || !mayReplace) continue;
    const { commitRequestedAtMs = -Infinity } = transaction;
    replacedAt.set(key, Math.min(commitRequestedAtMs, replacedAtMs ?? Infinity));
  }
  return required.sort((a, b) => sortKeyOf(a) - sortKeyOf(b));
}

function* findMissing(read: CommittedRead, required: readonly RequiredWrite[]): Iterable<Finding> {
  const { reader, partition, from, to, atMs = Infinity } = read;
  const received = new Set(read.records.map(({ value }) => value));
  // A write without an offset may lie anywhere, so only a read of everything must contain it.
  const finalEnd = from === 0 ? Infinity : unknownOffset;
  const end = indexOf(required, to === "end" ? finalEnd : to);
  for (const write of required.slice(indexOf(required, from), end)) {
    const { value, offset, transaction, replacedAtMs } = write;
    if (received.has(value) || (replacedAtMs !== null && replacedAtMs <= atMs)) continue;
    const missed = `${reader} read ${partition} from ${from} to ${to} and missed "${value}"`;
    const where = offset === null ? "" : ` at offset ${offset}`;
    yield transaction.outcome === "committed"
      ? { checker: "NoLostWrite", text: `${missed}${where}, but ${transaction.name} committed` }
      : {
          checker: "NoTornTransaction",
          text: `${missed}${where} of the visible ${transaction.name}`,
        };
  }
}

const unknownOffset = Number.MAX_SAFE_INTEGER;

function sortKeyOf({ offset }: TrackedWrite): number {
  return offset ?? unknownOffset;
}

/** Returns the index of the first write at or after `offset`. */
function indexOf(sorted: readonly TrackedWrite[], offset: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sortKeyOf(sorted[middle] as TrackedWrite) < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}
