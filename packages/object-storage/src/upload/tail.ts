import type { Offset } from "@sordini/base";
import { iterateBatches, readMarker } from "@sordini/records";
import type { RemoteContext } from "../context.ts";
import { type BackupPartition, type Extent, newFileName } from "../format/index.ts";
import { readObject } from "./read-object.ts";
import type { RemoteLog } from "./remote-log.ts";

/**
 * The data objects that continue one manifest up to a cut which no manifest can reach in time,
 * usually because a transaction is open. Only backups list them. They are named for the next
 * commit, so the reconciler keeps them, and later cuts can reuse them, until that commit happens.
 */
export class Tail {
  readonly extents: Extent[] = [];
  /**
   * The transactions whose abort markers are in the tail. The footers do not suffice, since an
   * object may have been stored while its transactions were open.
   */
  readonly aborted: NonNullable<BackupPartition["omitted"]> = [];
  end: Offset;
  /** See `CopyDraft.hasMissedTombstone`. */
  hasMissedTombstone = false;
  readonly #remote: RemoteLog;
  readonly #context: RemoteContext;
  readonly #from: Offset;
  readonly #sequence: number;
  /** The first offset in the tail of each producer's open transaction. */
  readonly #firstOffsets = new Map<number, Offset>();

  constructor(remote: RemoteLog, context: RemoteContext) {
    this.#remote = remote;
    this.#context = context;
    this.#from = remote.uploadStart;
    this.#sequence = remote.nextSequence;
    this.end = this.#from;
  }

  /** Whether the tail continues the manifest that the pointer names now. */
  get isCurrent(): boolean {
    return this.#sequence === this.#remote.nextSequence && this.#from === this.#remote.uploadStart;
  }

  /**
   * Uploads the next records below `end` as one object, and returns their size. Rejects with an
   * error of the store or the disk.
   */
  async extend(request: { readonly end: Offset; readonly sizeMax: number }): Promise<number> {
    const { target, leaderEpoch } = this.#remote;
    const { rng, clock } = this.#context;
    const from = this.end;
    const content = await readObject(this.#remote, this.#context, { ...request, from });
    const { builder, to } = content;
    this.hasMissedTombstone = content.mayLackTombstone;
    if (to === from || !this.#remote.isCurrent || this.hasMissedTombstone) return 0;
    const file = newFileName("data", { sequence: this.#sequence, leaderEpoch }, rng);
    this.extents.push(await builder.put(target, { file, from, to, uploadedAtMs: clock.wallMs() }));
    for (const bytes of content.recordSets) this.#trackTransactions(bytes);
    this.end = to;
    return builder.sizeBytes;
  }

  #trackTransactions(bytes: Uint8Array): void {
    for (const batch of iterateBatches(bytes)) {
      const { producerId, baseOffset, isTransactional, isControl } = batch.header;
      if (!isTransactional) continue;
      const from = this.#firstOffsets.get(producerId);
      if (!isControl) {
        this.#firstOffsets.set(producerId, from ?? baseOffset);
      } else if (from !== undefined) {
        this.#firstOffsets.delete(producerId);
        if (readMarker(bytes, batch)?.result !== "abort") continue;
        this.aborted.push({ producerId, from, to: baseOffset });
      }
    }
  }
}
