import type { Clock, LogSink, Millis } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import {
  type Extent,
  getFooter,
  getManifest,
  getPage,
  ObjectStoreError,
  type PartitionSource,
  type RetryPorts,
  walkExtents,
  withRetries,
} from "../format/index.ts";
import { type ProducerSnapshot, ProducerTable } from "@sordini/replication";
import { asStoreError } from "../context.ts";
import { uploadStartOf } from "./diverged-logs.ts";

interface DownloadOptions {
  readonly clock: Clock;
  readonly log: LogSink;
  readonly expirationMs: Millis;
  /** True if the operator accepts that retries of the batches in lost objects are stored again. */
  readonly acceptsLosses?: boolean;
}

const concurrentFooters = 16;
/** A download can be corrupted in transit, so an object counts as lost only after this many. */
const readsMax = 10;

/**
 * Rebuilds the producer state at the end of a partition's copy from the footers of its objects,
 * except those that are older than `expirationMs`. Uploads stop at the last stable offset, so every
 * uploaded transaction has ended, even if its marker is not in the copy. Rejects with an
 * ObjectStoreError.
 *
 * Each read is retried by itself. If one failure restarted the download, a store that fails one
 * read in a hundred would keep a partition of a thousand objects without a leader.
 */
export async function downloadProducers(
  source: PartitionSource & RetryPorts,
  pointer: RemotePointer,
  options: DownloadOptions,
): Promise<ProducerSnapshot> {
  const { clock, expirationMs } = options;
  const read = <T>(get: () => Promise<T>) => unlessLost(() => withRetries(source, get), options);
  const manifest = await unlessLost(() => getManifest(source, pointer.manifest), options);
  const extents = manifest?.extents ?? [];
  // Either this broker's clock or the last uploader's may be ahead.
  const nowMs = Math.min(clock.wallMs(), extents.at(-1)?.uploadedAtMs ?? 0);
  // Once an object is recent, all later ones are too, whatever their uploader's clock showed.
  let hasRecent = false;
  const isRecent = (extent: Extent) => hasRecent || extent.uploadedAtMs >= nowMs - expirationMs;
  const readPage = async (page: Extent) =>
    isRecent(page) ? ((await read(() => getPage(source, page))) ?? []) : [];
  const table = new ProducerTable();
  const waiting: Extent[] = [];
  const replayWaiting = async (): Promise<void> => {
    const downloads = waiting.splice(0).map((each) => read(() => getFooter(source, each)));
    const footers = await Promise.all(downloads);
    for (const batch of footers.flatMap((footer) => footer?.producerBatches ?? [])) {
      table.replay({ ...batch, ...unknownContent }, clock.monotonicMs());
    }
  };
  for await (const extent of walkExtents(extents, { from: pointer.logStart, readPage })) {
    if (extent.level > 0 || !isRecent(extent)) continue;
    hasRecent = true;
    waiting.push(extent);
    if (waiting.length === concurrentFooters) await replayWaiting();
  }
  await replayWaiting();
  return { ...table.snapshot(), end: uploadStartOf(pointer) };
}

/** Reads an object. If it is lost, this rejects unless the operator has accepted that. */
async function unlessLost<T>(
  get: () => Promise<T>,
  { log, acceptsLosses = false }: DownloadOptions,
): Promise<T | null> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await get();
    } catch (error) {
      const { kind, message: reason } = asStoreError(error);
      if (kind !== "missing" && kind !== "corrupt") throw error;
      if (attempt < readsMax) continue;
      if (!acceptsLosses) {
        throw new ObjectStoreError(
          kind,
          `${reason}. Put the object back, or set remote.log.delete.on.disable=true on the topic ` +
            "to accept that retries of its records may be stored twice",
        );
      }
      log.warn("Failed to read from the object store", { reason });
      return null;
    }
  }
}

/** No batch has this codec, so the leader recognizes a retry by its sequence numbers alone. */
const unknownContent = { codec: -1, recordsCrc: 0, maxTimestamp: -1 };
