import type { Listed, Read } from "./history.ts";
import type { RecordPosition, RunIndex } from "./run-index.ts";

/** Detects one kind of violation in a history. Each hook describes the violations it finds. */
export interface HistoryChecker {
  readonly name: string;
  /** Checks a read before it is added to `run`. */
  readonly onRead?: (read: Read, run: RunIndex) => string | undefined;
  readonly onListed?: (listed: Listed, run: RunIndex) => string | undefined;
  /** Checks the complete history. */
  readonly atEnd?: (run: RunIndex) => Iterable<string>;
}

/**
 * Checks the main guarantee: every acknowledged record is read at its acknowledged offset, unless
 * retention deleted it first.
 */
export const noAcknowledgedLoss: HistoryChecker = {
  name: "NoAcknowledgedLoss",
  *atEnd(run) {
    for (let name = 0; name < run.nameEnd; name++) {
      const acknowledgedAt = run.acknowledgedAt(name);
      if (acknowledgedAt === undefined) continue;
      const stored = run.nameAt(acknowledgedAt);
      const hasExpired = acknowledgedAt.offset < run.expiredEnd(acknowledgedAt.partition);
      if (stored === name || (stored === undefined && hasExpired)) continue;
      const found = run.firstPositionOf(name);
      const where = found === undefined ? "was never read" : `was read at ${format(found)}`;
      yield `record ${name} was acknowledged at ${format(acknowledgedAt)} and ${where}`;
    }
  },
};

/**
 * Checks that an offset of a partition holds the same record for every reader at any time (I24).
 */
export const oneRecordPerOffset: HistoryChecker = {
  name: "OneRecordPerOffset",
  onRead(read, run) {
    const before = run.nameAt(read);
    if (before === undefined || before === read.name) return undefined;
    return `${read.reader} read record ${read.name} at ${format(read)} instead of ${before}`;
  },
};

/** Checks that each reader receives the offsets of a partition in strictly ascending order. */
export const readsAscend: HistoryChecker = {
  name: "ReadsAscend",
  onRead(read, run) {
    const before = run.spanOf(read)?.last;
    if (before === undefined || before < read.offset) return undefined;
    return `${read.reader} read ${format(read)} after offset ${before}`;
  },
};

/** Checks that every record that is read was sent by a producer. */
export const onlyWhatWasSent: HistoryChecker = {
  name: "OnlyWhatWasSent",
  onRead(read, run) {
    if (run.wasSent(read.name)) return undefined;
    return `${read.reader} read a record at ${format(read)} that was never sent`;
  },
};

/**
 * Checks that the records of one producer keep their order in a partition (I24). It compares the
 * first copy of each record, because a retry may append a second one. Partitions in which retention
 * deleted unread records are skipped, because those may have been first copies.
 *
 * Without idempotence, a record that has timed out may be stored late. For example, it waits unread
 * in a closed connection while the next record arrives on a new one. Only a producer epoch lets the
 * broker refuse it.
 */
export const orderKept: HistoryChecker = {
  name: "OrderKept",
  *atEnd(run) {
    const last = new Map<string, { readonly name: number; readonly offset: number }>();
    const unknown = new Set([...run.partitions()].filter((each) => run.mayMiss(each)));
    for (let name = 0; name < run.nameEnd; name++) {
      const position = run.firstPositionOf(name);
      if (position === undefined || unknown.has(position.partition)) continue;
      const key = `${run.producerOf(name)} ${position.partition}`;
      const before = last.get(key);
      if (!run.isAbandoned(name)) last.set(key, { name, offset: position.offset });
      if (before === undefined || before.offset < position.offset) continue;
      const record = `record ${name} at ${format(position)}`;
      yield `${record} was sent after ${before.name} at ${before.offset}`;
    }
  },
};

/**
 * Checks that if A was acknowledged before B was sent, A has the lower offset (I24). Together with
 * `oneRecordPerOffset`, this makes a partition linearizable. No search is needed, because the
 * offsets already define the order.
 */
export const realTimeOrder: HistoryChecker = {
  name: "RealTimeOrder",
  *atEnd(run) {
    for (const partition of run.partitions()) {
      let first = { name: -1, atMs: Number.POSITIVE_INFINITY };
      for (let offset = run.endOf(partition) - 1; offset >= 0; offset--) {
        const name = run.nameAt({ partition, offset });
        if (name === undefined) continue;
        const sentAtMs = run.sentAtMs(name);
        if (first.atMs < sentAtMs) {
          const where = `record ${name} at ${format({ partition, offset })}`;
          yield `${where} was sent after the later record ${first.name} was acknowledged`;
        }
        const acknowledgedAt = run.acknowledgedAt(name);
        const atMs = run.acknowledgedAtMs(name);
        const isHere = acknowledgedAt?.offset === offset && acknowledgedAt.partition === partition;
        if (isHere && atMs < first.atMs) first = { name, atMs };
      }
    }
  },
};

/**
 * Checks that a record is stored only once if its producer is idempotent or never retries (I27). A
 * duplicate is allowed after retention has deleted the first copy.
 */
export const neverTwice: HistoryChecker = {
  name: "NeverTwice",
  *atEnd(run) {
    for (const { name, positions } of run.repeated) {
      const [first, second] = positions.toSorted((a, b) => a.offset - b.offset) as [
        RecordPosition,
        RecordPosition,
      ];
      const isSamePartition = first.partition === second.partition;
      if (isSamePartition && first.offset < run.expiredEnd(first.partition)) continue;
      yield `record ${name} is stored at ${format(first)} and again at ${format(second)}`;
    }
  },
};

/** Checks that a producer that retries each batch in order gets no sequence error (I27). */
export const neverRefused: HistoryChecker = {
  name: "NeverRefused",
  *atEnd(run) {
    for (const { name, partition, error } of run.refused) {
      yield `record ${name} was refused by partition ${partition}: ${error}`;
    }
  },
};

/** Checks that a record that failed with a definite error is never read (I23, anomaly G1a). */
export const noReadOfFailed: HistoryChecker = {
  name: "NoReadOfFailed",
  *atEnd(run) {
    for (const name of run.definiteFailures) {
      const position = run.firstPositionOf(name);
      if (position !== undefined)
        yield `record ${name} definitely failed but is at ${format(position)}`;
    }
  },
};

/**
 * Checks that a reader skips no record that other readers received. Such a record was either read
 * before it was committed (anomaly G1a) or has been lost since.
 */
export const nothingSkipped: HistoryChecker = {
  name: "NothingSkipped",
  *atEnd(run) {
    for (const { reader, partition, from, to } of run.gaps) {
      const kept = Math.max(from, run.expiredEnd(partition));
      const missing = run.firstKnownIn(partition, { from: kept, to });
      if (missing === undefined) continue;
      const position = format({ partition, offset: missing });
      yield `${reader} continued at ${to} and skipped ${position}, which others read`;
    }
  },
};

/** Checks that a complete read after the faults returns every record that was ever read. */
export const nothingUnseen: HistoryChecker = {
  name: "NothingUnseen",
  *atEnd(run) {
    for (const reader of run.completeReaders) {
      for (const partition of run.partitions()) {
        const span = run.spanOf({ reader, partition });
        const end = run.endOf(partition);
        const kept = run.expiredEnd(partition);
        const before = run.firstKnownIn(partition, { from: kept, to: span?.first ?? end });
        const next = Math.max((span?.last ?? end) + 1, kept);
        const behind = run.firstKnownIn(partition, { from: next, to: end });
        const missing = before ?? behind;
        if (missing === undefined) continue;
        yield `${reader} read to the end but missed ${format({ partition, offset: missing })}`;
      }
    }
  },
};

/** Checks that the latest offset returned to a client never decreases (I15, KIP-207, B38). */
export const latestAscends: HistoryChecker = {
  name: "LatestAscends",
  onListed(listed, run) {
    const before = run.lastListedOf(listed);
    if (before === undefined || before <= listed.offset) return undefined;
    const { reader, partition, offset } = listed;
    return `${reader} received the latest offset ${before} of ${partition}, and then ${offset}`;
  },
};

export const historyCheckers: readonly HistoryChecker[] = [
  noAcknowledgedLoss,
  oneRecordPerOffset,
  readsAscend,
  onlyWhatWasSent,
  orderKept,
  realTimeOrder,
  neverTwice,
  neverRefused,
  noReadOfFailed,
  nothingSkipped,
  nothingUnseen,
  latestAscends,
];

function format({ partition, offset }: RecordPosition): string {
  return `${partition}/${offset}`;
}
