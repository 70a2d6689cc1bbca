import type { Clock, LogSink, Millis } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import {
  type Extent,
  getFooter,
  getManifest,
  getPage,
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
}

const concurrentFooters = 16;
/** A download can be corrupted in transit, so a footer counts as lost only after this many. */
const footerReadsMax = 10;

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
  { clock, log, expirationMs }: DownloadOptions,
): Promise<ProducerSnapshot> {
  const { extents } = await getManifest(source, pointer.manifest);
  // Either this broker's clock or the last uploader's may be ahead.
  const nowMs = Math.min(clock.wallMs(), extents.at(-1)?.uploadedAtMs ?? 0);
  // Once an object is recent, all later ones are too, whatever their uploader's clock showed.
  let hasRecent = false;
  const isRecent = (extent: Extent) => hasRecent || extent.uploadedAtMs >= nowMs - expirationMs;
  const readPage = async (page: Extent) =>
    isRecent(page) ? withRetries(source, () => getPage(source, page)) : [];
  const table = new ProducerTable();
  const waiting: Extent[] = [];
  const replayWaiting = async (): Promise<void> => {
    const downloads = waiting.splice(0).map((each) => producerBatchesOf(source, each, log));
    for (const batch of (await Promise.all(downloads)).flat()) {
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

/**
 * Returns the batches that an object's footer lists, or none if the store has lost that footer. No
 * consumer can read such an object, and the operator needs a leader to delete its offsets.
 */
async function producerBatchesOf(
  source: PartitionSource & RetryPorts,
  extent: Extent,
  log: LogSink,
) {
  for (let attempt = 1; ; attempt++) {
    try {
      return (await withRetries(source, () => getFooter(source, extent))).producerBatches;
    } catch (error) {
      const { kind, message: reason } = asStoreError(error);
      if (kind !== "missing" && kind !== "corrupt") throw error;
      if (attempt < footerReadsMax) continue;
      log.warn("Failed to read from the object store", { reason });
      return [];
    }
  }
}

/** No batch has this codec, so the leader recognizes a retry by its sequence numbers alone. */
const unknownContent = { codec: -1, recordsCrc: 0, maxTimestamp: -1 };
