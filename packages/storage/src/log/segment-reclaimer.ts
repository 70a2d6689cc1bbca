import { SegmentWriter, type WrittenSegment } from "../cleaning/segment-writer.ts";
import { LogCorruptError } from "../errors.ts";
import { prepareStateFile } from "./deletion-files.ts";
import type { LogCompactor } from "./log-compactor.ts";
import type { LogContents } from "./log-contents.ts";
import type { LogLifecycle } from "./log-lifecycle.ts";
import type { BatchLocation, LogReader } from "./log-reader.ts";
import type { SharedByRetention } from "./log-retention.ts";
import { LogVerifier } from "./log-verifier.ts";
import type { LogViews } from "./log-views.ts";
import type { Segment } from "./segment.ts";

interface ReclaimedLog {
  readonly lifecycle: LogLifecycle;
  readonly contents: LogContents;
  readonly views: LogViews;
  readonly reader: LogReader;
  readonly compactor: LogCompactor;
}

/**
 * Frees the deleted part of a log's first segment on a full disk.
 *
 * The appends that filled the disk are in the active segment, and cannot be committed. If 900 MB
 * of that segment have expired, one such batch would keep all of them on the disk. The reclaimer
 * therefore copies the durable batches above the log start to a new segment. It drops the appends
 * that never became durable, as a crash would.
 */
export class SegmentReclaimer {
  readonly #shared: SharedByRetention;
  readonly #log: ReclaimedLog;

  constructor(shared: SharedByRetention, log: ReclaimedLog) {
    this.#shared = shared;
    this.#log = log;
  }

  /** Leaves at least `freeBytesMin` free while it copies. Rejects with a storage error. */
  async run(freeBytesMin: number): Promise<void> {
    const { lifecycle, contents, views, compactor } = this.#log;
    if ((contents.segments.all[0] as Segment).baseOffset >= contents.logStart) return;
    await compactor.stop();
    await this.#shared.commits.drain();
    await lifecycle.change({
      apply: () => views.withoutReaders(() => this.#reclaim(freeBytesMin)),
    });
  }

  async #reclaim(freeBytesMin: number): Promise<void> {
    const { contents, reader, views } = this.#log;
    const { logStart, durableEnd, segments } = contents;
    if (!contents.owner.acceptsDeletions || logStart > durableEnd) return;
    if (logStart === durableEnd) return this.#swap(null, await this.#prepareStateFile(null));
    const from = await reader.locateBatch(views.current(), logStart);
    const keptBytes = segments.all.reduce((sum, each) => sum + each.writtenBytes, -from.position);
    if (keptBytes >= from.position) return;
    if (keptBytes + freeBytesMin > (await this.#shared.files.freeBytes(segments.path))) return;
    // Until the deletion file exists, the generation makes recovery remove the file as a leftover.
    const name = { baseOffset: from.offset, generation: 1 };
    const path = this.#log.compactor.pathOf(name);
    const { createdMs } = from.segment;
    const writer = await SegmentWriter.begin(this.#shared, { ...name, path, createdMs });
    const commitStateFile = await this.#copy(from, writer)
      .then(() => this.#prepareStateFile(writer.state))
      .catch(async (error: unknown) => {
        await writer.discard();
        throw error;
      });
    await this.#swap(writer.state, commitStateFile);
  }

  async #copy(from: BatchLocation, writer: SegmentWriter): Promise<void> {
    const { segments, durableEnd } = this.#log.contents;
    const verifier = new LogVerifier(this.#shared, this.#log);
    for (const segment of segments.all) {
      const isFirst = segment === from.segment;
      if (!isFirst && segment.baseOffset !== writer.nextOffset) break;
      const position = isFirst ? from.position : 0;
      for await (const found of verifier.scan(segment, { offset: writer.nextOffset, position })) {
        if (!("bytes" in found) || found.nextOffset > durableEnd) break;
        await writer.add(found.bytes);
      }
    }
    if (writer.nextOffset !== durableEnd) {
      throw new LogCorruptError(`${segments.path} has no valid batch at ${writer.nextOffset}`);
    }
    await writer.finish();
    await this.#shared.files.syncDirectory(segments.path);
  }

  #prepareStateFile(copy: WrittenSegment | null): Promise<() => Promise<void>> {
    const { contents } = this.#log;
    return prepareStateFile(this.#shared, {
      ...contents.writtenState(),
      endOffset: contents.durableEnd,
      epochs: contents.epochs.truncateTo(contents.durableEnd + 1),
      segments: copy === null ? [] : [copy],
    });
  }

  async #swap(copy: WrittenSegment | null, commitStateFile: () => Promise<void>): Promise<void> {
    const { contents } = this.#log;
    const { segments, durableEnd, epochs } = contents;
    contents.isChangeUnfinished = true;
    await commitStateFile();
    contents.isChangeUnfinished = false;
    contents.setEnd(durableEnd, epochs.truncateTo(durableEnd + 1));
    await segments.unlink(segments.takeAll(copy));
  }
}
