import { ByteReader, isFailure, type Millis, type Offset } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { originalTopicIn } from "@sordini/model";
import { type ExtractedRecords, RecordView } from "@sordini/records";
import type { RecordInspector } from "@sordini/storage";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import { findFirstRecord } from "../fetch/backlogs.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";

/** The records that the default retention has deleted from a partition, or soon may. */
export interface Expiry extends PartitionRef {
  readonly logStart: Offset;
  /** A reader below this offset has not read all of them. */
  readonly end: Offset;
  /** If they are dead letters, the first offset that is about to go or has recently gone. */
  readonly lettersFrom: Offset | null;
}

interface Note {
  /** The offset for which the note was taken, and the end of the last record below it. */
  readonly checkedEnd: Offset;
  readonly end: Offset;
  /** The log start when dead letters were about to go, and when that was last so. */
  readonly letters: { readonly from: Offset; readonly seenAtMs: Millis } | null;
}

/** How long a leader reports the dead letters that it has deleted. */
const lostLettersMs = 7 * 86_400_000;
const firstRecord = { kind: "extract", bytesMax: 1, omit: { headersBytesMax: 64 * 1024 } } as const;

/** Remembers what health must know about expiring records, which cannot be read afterwards. */
export class ExpiryNotes {
  readonly #options: { readonly clock: ClusterClock; readonly inspector: RecordInspector };
  readonly #notes = new WeakMap<LeaderReplica, Note>();

  constructor(options: { readonly clock: ClusterClock; readonly inspector: RecordInspector }) {
    this.#options = options;
  }

  /** Notes that the records below `end` may soon go. Returns null if that needs no read. */
  note(leader: LeaderReplica, end: Offset): Promise<void> | null {
    const note = this.#notes.get(leader);
    if (end <= leader.logStart && (note?.checkedEnd ?? 0) <= leader.logStart) return null;
    if (note?.checkedEnd !== end) return this.#read(leader, end);
    const letters = note.letters && { ...note.letters, seenAtMs: this.#options.clock.wallMs() };
    this.#notes.set(leader, { ...note, letters });
    return null;
  }

  /** Returns null if the partition has lost no record, and is not about to. */
  expiryOf(leader: LeaderReplica): Expiry | null {
    const { ref, logStart } = leader;
    const end = this.#endOf(leader);
    const lettersFrom = this.#lettersFrom(leader);
    const { topicId, partition } = ref;
    return end > 0 ? { topicId, partition, logStart, end, lettersFrom } : null;
  }

  #endOf(leader: LeaderReplica): Offset {
    const { logStart } = leader;
    const note = this.#notes.get(leader);
    // Without a note, a consumer that is one offset behind may only lack a transaction's marker.
    return note !== undefined && note.checkedEnd >= logStart ? note.end : logStart - 1;
  }

  #lettersFrom(leader: LeaderReplica): Offset | null {
    const letters = this.#notes.get(leader)?.letters;
    const isRecent = letters && this.#options.clock.wallMs() - letters.seenAtMs < lostLettersMs;
    return isRecent ? letters.from : null;
  }

  async #read(leader: LeaderReplica, checkedEnd: Offset): Promise<void> {
    const from = this.#lettersFrom(leader) ?? leader.logStart;
    let note: Note = { checkedEnd, end: checkedEnd, letters: null };
    try {
      const [found, known] = [await endOfRecords(leader, checkedEnd), this.#endOf(leader)];
      // If none is about to go, the last record has been deleted already.
      const deletedEnd = known <= leader.logStart ? known : leader.logStart - 1;
      note = { ...note, end: found > leader.logStart ? found : deletedEnd };
      if (await this.#startsWithLetter(leader, checkedEnd)) {
        note = { ...note, letters: { from, seenAtMs: this.#options.clock.wallMs() } };
      }
    } catch (error) {
      // This reports the disk's fault. An unreadable record must not stop retention.
      leader.toReadError(error);
    }
    this.#notes.set(leader, note);
  }

  /** Every framework names a dead letter's original topic in a header. */
  async #startsWithLetter(leader: LeaderReplica, end: Offset): Promise<boolean> {
    const found = await findFirstRecord(leader, { from: leader.logStart, end });
    if (typeof found === "string") return false;
    const query = { ...firstRecord, from: found.offset, to: end };
    const first = await this.#options.inspector.inspect(found.batch, query, "retention");
    if (isFailure<ExtractedRecords>(first) || first.count === 0) return false;
    const record = new RecordView(new ByteReader(first.block), found.batch.header);
    if (record.headersSizeBytes > firstRecord.omit.headersBytesMax) return false;
    const headers = record.readHeaders();
    const getAll = (name: string) =>
      headers.flatMap(({ key, value }) => (key === name ? [value] : []));
    return originalTopicIn({ getAll }) !== null;
  }
}

/** Returns the offset after the last record below `end` that a consumer would receive. */
async function endOfRecords(leader: LeaderReplica, end: Offset): Promise<Offset> {
  let [low, high] = [leader.logStart, end];
  // The last offset is nearly always a record. Otherwise this bisects the log.
  for (let from = end - 1; low < high; from = Math.floor((low + high) / 2)) {
    if ((await findFirstRecord(leader, { from, end })) === "noRecord") high = from;
    else low = from + 1;
  }
  return high;
}
