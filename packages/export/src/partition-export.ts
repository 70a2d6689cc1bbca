import type { Admin } from "@sordini/client";
import { compareWithLog, isRealTopicId } from "@sordini/client/internal";
import { type ChainOptions, ClaimChain } from "./claim-chain.ts";
import { ExportError } from "./destination.ts";
import { describeSameTopic, recreatedError, startAgainAdvice } from "./manifest.ts";
import { type StageOptions, stageRange } from "./stage-range.ts";

/** The size that an offset is assumed to take in a file, until a file has shown it. */
const guessedOffsetBytes = 200;

export interface PartitionOptions extends ChainOptions, StageOptions {
  readonly admin: Admin;
  readonly maxDelayMs: number;
  readonly skipsDeleted: boolean;
}

/** Exports one partition. Its records wait in the log, and not in memory, until a file is due. */
export class PartitionExport {
  readonly chain: ClaimChain;
  /** Whether the chain has been read and compared with the log, and nothing has failed since. */
  isChecked = false;
  readonly #options: PartitionOptions;
  /** The last stable offset. */
  #end = 0;
  /** No record between the chain's position and `#end` was seen before this time. */
  #waitingSinceMs = 0;

  constructor(partition: number, options: PartitionOptions) {
    this.chain = new ClaimChain(partition, options);
    this.#options = options;
  }

  /** Notes the partition's last stable offset. */
  observe(end: number): void {
    const { position } = this.chain;
    if (end < position) this.isChecked = false;
    if (this.#end <= position) this.#waitingSinceMs = Date.now();
    this.#end = end;
  }

  /** Whether the waiting records would fill a file, or the oldest has waited long enough. */
  get isDue(): boolean {
    const { fileBytes, maxDelayMs } = this.#options;
    const { position, last } = this.chain;
    if (this.#end <= position) return false;
    if (Date.now() - this.#waitingSinceMs >= maxDelayMs) return true;
    const offsetBytes = last?.sizeBytes
      ? last.sizeBytes / (last.end - last.start)
      : guessedOffsetBytes;
    return (this.#end - position) * offsetBytes >= fileBytes;
  }

  /** Reads the chain, and throws ExportError if the log does not continue where that ends. */
  async check(): Promise<void> {
    const { topic, destination } = this.#options;
    // The order matters, because another exporter may move on while retention follows it.
    const logStart = await this.#offsetAt("earliest");
    await this.chain.follow();
    await this.#compareLastRecord();
    const { partition, position, last } = this.chain;
    const endOfEpoch = last?.leaderEpoch ?? -1;
    const epochEnd = endOfEpoch < 0 ? null : await this.#offsetAt({ endOfEpoch });
    const sharedEnd = epochEnd ?? (await this.#offsetAt("latest")) ?? position;
    if (sharedEnd < position) {
      await describeSameTopic(this.#options);
      throw new ExportError(
        `${topic}-${partition} was exported up to offset ${position}, but its log has lost the ` +
          `records from offset ${sharedEnd} on, as after an unclean election or a restore. ` +
          startAgainAdvice(destination),
      );
    }
    if (logStart !== null && logStart > position) await this.#skipTo(logStart);
    // The records may have waited since the previous owner began its last file.
    this.#waitingSinceMs = Math.min(this.#waitingSinceMs, last?.stagedAtMs ?? 0);
    this.isChecked = true;
  }

  /** Exports the next range. Returns the names of its files, unless another exporter was first. */
  async exportRange(): Promise<string[]> {
    const { position } = this.chain;
    await this.chain.follow();
    if (this.chain.position !== position) return [];
    const end = this.#end;
    const range = await stageRange(this.chain, this.#options);
    // An id never returns, so if it is still the same, all records came from this topic.
    await describeSameTopic(this.#options);
    await this.#compareLastRecord();
    const isOwn = await this.chain.extend(range);
    if (this.chain.position >= end) this.#waitingSinceMs = range.stagedAtMs;
    return isOwn ? range.files.map(({ name }) => name) : [];
  }

  /** On a cluster without topic ids, throws unless the log has the last exported record, or had. */
  async #compareLastRecord(): Promise<void> {
    const { admin, topic, manifest } = this.#options;
    const { partition, last } = this.chain;
    if (isRealTopicId(manifest.topicId) || !last?.lastRecord) return;
    const found = await compareWithLog(admin, { topic, partition }, last.lastRecord);
    if (found === "different") throw recreatedError(this.#options);
  }

  async #skipTo(end: number): Promise<void> {
    const { topic, skipsDeleted, warn } = this.#options;
    const { partition, position: start } = this.chain;
    const offsets = `Offsets ${start} to ${end - 1} of ${topic}-${partition}`;
    const loss = `${offsets} were deleted before they were exported.`;
    await describeSameTopic(this.#options);
    if (!skipsDeleted) {
      throw new ExportError(
        `${loss} To continue without them, add --skip-deleted. A longer retention prevents this.`,
      );
    }
    const range = { start, end, readFrom: end, leaderEpoch: -1, stagedAtMs: 0, sizeBytes: 0 };
    if (await this.chain.extend({ ...range, lastRecord: null, files: [] })) warn(loss);
  }

  async #offsetAt(at: Parameters<Admin["listOffsets"]>[1]): Promise<number | null> {
    const { admin, topic } = this.#options;
    const [found] = await admin.listOffsets([{ topic, partition: this.chain.partition }], at);
    return found?.offset ?? null;
  }
}
