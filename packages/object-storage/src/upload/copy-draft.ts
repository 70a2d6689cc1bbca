import { type Epoch, EpochHistory, type Offset } from "@sordini/base";
import { abortedTransactionsIn } from "@sordini/broker/feature";
import type { RemotePointer } from "@sordini/model";
import { deleteHorizonOf, iterateBatches } from "@sordini/records";
import {
  appendExtent,
  DataObjectBuilder,
  type FileKind,
  type Manifest,
  newFileName,
  type PartitionTarget,
  putManifest,
  trimExtents,
} from "../format/index.ts";
import { type PartitionLog, type ReadResult, yieldToEventLoop } from "@sordini/storage";
import type { RemoteContext } from "../context.ts";
import { uploadStartOf } from "./diverged-logs.ts";
import type { RemoteLog } from "./remote-log.ts";

interface DraftOptions {
  readonly sequence: number;
  /** The manifest to continue, or null for a fresh copy. */
  readonly base: Manifest | null;
}

/** A stored manifest, and the pointer that names it. */
export interface StoredManifest {
  readonly manifest: Manifest;
  readonly pointer: RemotePointer;
}

/** Returns the manifest of a partition that has never had a record. */
export function emptyManifest(topic: string): Manifest {
  return { topic, logStart: 0, end: 0, isTiered: false, epochs: [], extents: [] };
}

/** Stores a manifest. Rejects with an ObjectStoreError. */
export async function storeManifest(
  target: PartitionTarget,
  manifest: Manifest,
  { file, sequence }: { readonly file: string; readonly sequence: number },
): Promise<StoredManifest> {
  await putManifest(target, file, manifest);
  const { logStart, end, epochs, extents, isTiered } = manifest;
  const lastEpoch = epochs.at(-1)?.epoch ?? -1;
  const bytes = extents.reduce((sum, extent) => sum + extent.bytes, 0);
  const pointer = { manifest: file, sequence, logStart, end, lastEpoch, bytes, isTiered };
  return { manifest, pointer };
}

/**
 * Builds the next manifest of a partition's copy, which is its log in the object store. A draft
 * either continues the current copy, or is a fresh copy that will replace it. The methods reject
 * with errors of the store or the disk.
 */
export class CopyDraft {
  readonly isFresh: boolean;
  /** Whether the draft has reached `#requiredEnd`, so that it may be committed. */
  isComplete = false;
  /** True if the cleaner may have removed a tombstone whose value the continued copy has. */
  hasMissedTombstone = false;
  readonly #remote: RemoteLog;
  readonly #context: RemoteContext;
  readonly #log: PartitionLog;
  readonly #sequence: number;
  #manifest: Manifest;

  constructor(remote: RemoteLog, context: RemoteContext, { sequence, base }: DraftOptions) {
    this.#remote = remote;
    this.#context = context;
    this.#log = remote.partition.log as PartitionLog;
    this.#sequence = sequence;
    this.isFresh = base === null;
    this.#manifest = base ?? emptyManifest(remote.partition.topicName);
  }

  get end(): Offset {
    return this.#manifest.end;
  }

  /** Drops the objects below `start`. If none is left, the next upload begins at `start`. */
  async trim(start: Offset): Promise<void> {
    const before = this.#manifest;
    const logStart = Math.max(start, before.logStart);
    const end = uploadStartOf({ logStart, end: before.end });
    const extents = await trimExtents(this.#remote.target, before.extents, logStart);
    const { entries } = new EpochHistory(before.epochs).startFrom(logStart).truncateTo(end);
    this.#manifest = { ...before, logStart, end, extents, epochs: [...entries] };
  }

  /** Uploads the next stable records as one object, if there are any. Returns their size. */
  async extend(bytesMax: number): Promise<number> {
    const { crc32c, limits, clock } = this.#context;
    const { target } = this.#remote;
    const from = this.end;
    const { epochs: localEpochs } = this.#log;
    const builder = new DataObjectBuilder({ crc32c, blockBytes: limits.blockBytes });
    const to = await this.#read(builder, bytesMax);
    if (!this.#remote.isCurrent || this.hasMissedTombstone) return 0;
    const isComplete = to >= this.#requiredEnd();
    if (to > from) {
      const file = this.#newName("data");
      const extent = await builder.put(target, { file, from, to, uploadedAtMs: clock.wallMs() });
      const extents = await appendExtent(this.#manifest.extents, extent, {
        target,
        newPageName: () => this.#newName("page"),
        pageLength: limits.pageLength,
      });
      const known = this.#manifest.epochs;
      const { entries } = localEpochs.startFrom(from).truncateTo(to);
      const added = entries.filter(({ epoch }) => epoch > (known.at(-1)?.epoch ?? -1));
      this.#manifest = { ...this.#manifest, end: to, extents, epochs: [...known, ...added] };
    }
    this.isComplete = isComplete;
    return builder.sizeBytes;
  }

  /** Stores the manifest, and returns it with the pointer that names it. */
  store(isTiered: boolean): Promise<StoredManifest> {
    const name = { file: this.#newName("manifest"), sequence: this.#sequence };
    return storeManifest(this.#remote.target, { ...this.#manifest, isTiered }, name);
  }

  /**
   * Returns the offset that the draft must reach before its commit. A fresh copy must not be
   * shorter than the one that it replaces. A compacted log must be copied as far as the cleaner may
   * have read, or a key could lack both its old and its new value.
   */
  #requiredEnd(): Offset {
    const { leader, pointer, partition } = this.#remote;
    const { config, activeSegmentBase } = this.#log;
    const cleanable = config.compaction === null ? 0 : activeSegmentBase;
    const wanted = Math.max(cleanable, partition.cleanedByAll, pointer?.end ?? 0);
    return Math.min(wanted, leader.lastStable ?? 0);
  }

  /** Adds stable batches to `builder`, and returns the next offset. The log verifies their CRCs. */
  async #read(builder: DataObjectBuilder, sizeMax: number): Promise<Offset> {
    const { leader, leaderEpoch, partition } = this.#remote;
    const { limits, timers } = this.#context;
    const needsTombstones = !this.isFresh && this.#remote.pointer?.isTiered !== true;
    const end = leader.lastStable ?? 0;
    let offset = this.end;
    while (offset < end && builder.sizeBytes < sizeMax && this.#remote.isCurrent) {
      if (offset < leader.localStart || partition.needsCleaningAt(offset)) break;
      if (leader.lastStable === undefined) break;
      const aborted = leader.abortedBatches();
      const bytesMax = Math.min(Math.ceil(limits.blockBytes / 2), sizeMax - builder.sizeBytes);
      const read = await this.#log.read({ offset, bytesMax, end });
      if (read.sizeBytes === 0 || (await aborted?.load(offset, read)) === false) break;
      if (needsTombstones && hasDeleteHorizon(read, leaderEpoch)) this.hasMissedTombstone = true;
      builder.add(read.recordSets, aborted === null ? [] : abortedTransactionsIn(read, aborted));
      offset = read.nextOffset;
      await yieldToEventLoop(timers);
    }
    return offset;
  }

  #newName(kind: FileKind): string {
    const origin = { sequence: this.#sequence, leaderEpoch: this.#remote.leaderEpoch };
    return newFileName(kind, origin, this.#context.rng);
  }
}

/**
 * Returns true if a batch of an earlier leader epoch has a delete horizon, so that the cleaner may
 * have removed a tombstone. The empty batch that replaces a removed one keeps the flag
 * (docs/adr/0029). The current leader keeps its own tombstones until they are uploaded.
 */
function hasDeleteHorizon({ recordSets }: ReadResult, currentEpoch: Epoch): boolean {
  for (const bytes of recordSets) {
    for (const { header } of iterateBatches(bytes)) {
      if (header.leaderEpoch < currentEpoch && deleteHorizonOf(header) !== null) return true;
    }
  }
  return false;
}
