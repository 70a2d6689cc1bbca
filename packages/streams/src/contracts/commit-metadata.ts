// A task's progress is in the note beside each committed offset. It is atomic with the results,
// and any client that may describe the app's group can read it.

import type { EpochStart } from "@sordini/base";
import { decodeCommitNote, encodeCommitNote } from "@sordini/model";

/** The parts of a `CommitNote` that Streams uses. */
export interface CommitMetadata {
  /** The address at which the instance serves queries. */
  readonly address: string;
  /** The first source of a task also has the task's `RecordCounts` since the last reset. */
  readonly fields: {
    /** The offset that the instance committed. A tool that moves it does not update this field. */
    readonly offset?: number;
    /** The smaller offset that a restore has set, because the backup's records end there. */
    readonly cappedAt?: number;
    /** 1 if the app has stores, so that it must not read a record twice. */
    readonly hasState?: number;
    /** In milliseconds since 1970, or -1 if there is none yet. Absent if nothing depends on it. */
    readonly watermark?: number;
    readonly [name: string]: number | undefined;
  };
  /** The first source also has the totals of each node, from `encodeNodeCounts`. */
  readonly nodes?: string | undefined;
  /** The positions of the task's parts in this source, from `Positions.encode`. */
  readonly parts?: string | undefined;
  /** The last leader epoch that the app has received, with the first offset that it got in it. */
  readonly lastEpoch?: EpochStart | undefined;
  /** The topic's id at the time of the commit. An offset that a tool has set has none. */
  readonly topicId?: string | undefined;
  /** The id that the topic had when the app reached this offset, if that is not `topicId`. */
  readonly originId?: string | undefined;
  /** The last leader epoch that the app had received when it reached this offset. */
  readonly originEpoch?: number | undefined;
}

/** The default of `offset.metadata.max.bytes`, less what the SDK adds to a note. */
const noteLengthMax = 4_096 - 400;

/** Leaves out the counts of the nodes if they could make the commit fail. */
export function encodeCommitMetadata(metadata: CommitMetadata): string {
  const text = encode(metadata);
  return text.length <= noteLengthMax ? text : encode({ ...metadata, nodes: undefined });
}

function encode({ fields, lastEpoch, ...rest }: CommitMetadata): string {
  const { offset = 0, ...progress } = fields;
  const epochs = lastEpoch !== undefined && lastEpoch.epoch >= 0 ? [lastEpoch] : [];
  return encodeCommitNote({ offset, epochs, streams: { ...rest, fields: progress } });
}

/** A tool may have committed any text, which then has no address and no fields. */
export function decodeCommitMetadata(text: string): CommitMetadata {
  const note = decodeCommitNote(text);
  if (note?.streams === undefined) return { address: "", fields: {} };
  const fields = { ...note.streams.fields, offset: note.offset };
  return { ...note.streams, fields, lastEpoch: note.epochs.at(-1) };
}

/**
 * Returns true if two commits of the same offset follow the same records. A topic id and a leader
 * epoch identify those records, because the leader of an epoch writes each offset only once.
 */
export function haveSameOrigin(a: CommitMetadata, b: CommitMetadata): boolean {
  return (a.originId ?? a.topicId) === (b.originId ?? b.topicId) && a.originEpoch === b.originEpoch;
}

/** How far a task has read a source partition since its last commit, or since it started. */
interface Advance {
  readonly topicId: string;
  readonly from: number | undefined;
  readonly to: number;
  readonly lastEpoch: EpochStart | undefined;
}

/**
 * Returns the origin of the commit that follows `last`. Suppose that the app reached offset 5 in
 * epoch 3 of the topic with id A, which was then restored with id B. Further commits of offset 5
 * have the `topicId` B, but keep A and 3 as their origin. The origin changes once the offset moves.
 */
export function originAfter(
  last: CommitMetadata | undefined,
  { topicId, from, to, lastEpoch }: Advance,
): Pick<CommitMetadata, "topicId" | "originId" | "originEpoch"> {
  if (from !== to || last?.fields.offset !== to) {
    const epoch = lastEpoch?.epoch ?? -1;
    return { topicId, originEpoch: epoch < 0 ? undefined : epoch };
  }
  const { originId = last.topicId, originEpoch } = last;
  return originId === topicId ? { topicId, originEpoch } : { topicId, originId, originEpoch };
}

/** Returns the metadata of a committed offset, or null unless the app itself has committed it. */
export function ownMetadataOf(committed: {
  readonly offset: number | null;
  readonly metadata: string;
}): CommitMetadata | null {
  const metadata = decodeCommitMetadata(committed.metadata);
  return metadata.fields.offset === committed.offset ? metadata : null;
}
