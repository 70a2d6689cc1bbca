import type { Admin } from "@sordini/client";
import { type ChainOptions, ClaimChain } from "./claim-chain.ts";
import { ExportError } from "./destination.ts";
import { recreatedError, startAgainAdvice } from "./manifest.ts";
import { type StageOptions, stageFile } from "./stage-file.ts";

/** The size that an offset is assumed to take in a file, until a file has shown it. */
const guessedOffsetBytes = 200;

/** How many times of arrival are kept for the period of `maxDelayMs`. */
const arrivalsPerDelay = 16;

export interface PartitionOptions extends ChainOptions, StageOptions {
  readonly admin: Admin;
  readonly maxDelayMs: number;
  readonly skipsDeleted: boolean;
}

/** A file that this process has published. */
export interface ExportedFile {
  readonly name: string;
  readonly recordCount: number;
  readonly sizeBytes: number;
}

/** Exports one partition. Its records wait in the log, and not in memory, until a file is due. */
export class PartitionExport {
  readonly chain: ClaimChain;
  /** Whether the chain has been read and compared with the log, and nothing has failed since. */
  isChecked = false;
  readonly #options: PartitionOptions;
  /**
   * The ends that the log has had, oldest first, each with the time at which it was first seen.
   * The first has no time, because its records may have waited since `#inheritedAtMs`.
   */
  #arrivals: { end: number; readonly atMs: number | null }[] = [];
  /** When the previous owner began its last file. */
  #inheritedAtMs: number | null = null;

  constructor(partition: number, options: PartitionOptions) {
    this.chain = new ClaimChain(partition, options);
    this.#options = options;
  }

  /** Notes the partition's last stable offset. */
  observe(end: number): void {
    const newest = this.#arrivals.at(-1);
    const stepMs = this.#options.maxDelayMs / arrivalsPerDelay;
    if (end < this.chain.position) this.isChecked = false;
    if (end === newest?.end) return;
    if (newest === undefined) this.#arrivals.push({ end, atMs: null });
    else if (Date.now() - (newest.atMs ?? 0) < stepMs) newest.end = end;
    else this.#arrivals = [...this.#waiting, { end, atMs: Date.now() }];
  }

  /** Whether the waiting records would fill a file, or the oldest has waited long enough. */
  get isDue(): boolean {
    const { fileBytes, maxDelayMs } = this.#options;
    const { position, last } = this.chain;
    const [oldest] = this.#waiting;
    if (oldest === undefined) return false;
    if (Date.now() - (oldest.atMs ?? this.#inheritedAtMs ?? 0) >= maxDelayMs) return true;
    const offsetBytes = last?.file ? last.sizeBytes / (last.end - last.start) : guessedOffsetBytes;
    return (this.#end - position) * offsetBytes >= fileBytes;
  }

  /** Reads the chain, and throws ExportError if the log does not continue where that ends. */
  async check(): Promise<void> {
    const { topic, destination } = this.#options;
    // The order matters, because another exporter may move on while retention follows it.
    const logStart = await this.#offsetAt("earliest");
    await this.chain.follow();
    const { partition, position, last } = this.chain;
    const endOfEpoch = last?.leaderEpoch ?? -1;
    const epochEnd = endOfEpoch < 0 ? null : await this.#offsetAt({ endOfEpoch });
    const sharedEnd = epochEnd ?? (await this.#offsetAt("latest")) ?? position;
    if (sharedEnd < position) {
      await this.#checkTopicId();
      throw new ExportError(
        `${topic}-${partition} was exported up to offset ${position}, but its log has lost the ` +
          `records from offset ${sharedEnd} on, as after an unclean election or a restore. ` +
          startAgainAdvice(destination),
      );
    }
    if (logStart !== null && logStart > position) await this.#skipTo(logStart);
    this.#inheritedAtMs ??= last?.stagedAtMs ?? 0;
    this.isChecked = true;
  }

  /** Exports the next range. Returns null if it has no records, or another exporter was first. */
  async exportFile(): Promise<ExportedFile | null> {
    const { position } = this.chain;
    await this.chain.follow();
    if (this.chain.position !== position) return null;
    const { recordCount, ...range } = await stageFile(this.chain, this.#options);
    // An id never returns, so if it is still the same, all records came from this topic.
    await this.#checkTopicId();
    if (!(await this.chain.extend(range)) || range.file === null) return null;
    return { name: range.file.name, recordCount, sizeBytes: range.sizeBytes };
  }

  get #waiting() {
    return this.#arrivals.filter(({ end }) => end > this.chain.position);
  }

  get #end(): number {
    return this.#arrivals.at(-1)?.end ?? 0;
  }

  async #skipTo(end: number): Promise<void> {
    const { topic, skipsDeleted, warn } = this.#options;
    const { partition, position: start } = this.chain;
    const offsets = `Offsets ${start} to ${end - 1} of ${topic}-${partition}`;
    const loss = `${offsets} were deleted before they were exported.`;
    await this.#checkTopicId();
    if (!skipsDeleted) {
      throw new ExportError(
        `${loss} To continue without them, add --skip-deleted. A longer retention prevents this.`,
      );
    }
    const range = { start, end, leaderEpoch: -1, stagedAtMs: 0, sizeBytes: 0, file: null };
    if (await this.chain.extend(range)) warn(loss);
  }

  async #checkTopicId(): Promise<void> {
    const { admin, topic, manifest } = this.#options;
    const [description] = await admin.describeTopics([topic]);
    if (description?.topicId !== manifest.topicId) throw recreatedError(this.#options);
  }

  async #offsetAt(at: Parameters<Admin["listOffsets"]>[1]): Promise<number | null> {
    const { admin, topic } = this.#options;
    const [found] = await admin.listOffsets([{ topic, partition: this.chain.partition }], at);
    return found?.offset ?? null;
  }
}
