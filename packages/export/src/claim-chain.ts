import { eachInParallel } from "@sordini/base";
import { type Destination, ExportError, type StagedFile } from "./destination.ts";
import type { Claim, ClaimedFile, Manifest } from "./documents.ts";
import { claimSchema, readDocument, textOfClaim } from "./documents.ts";
import { positionName } from "./layout.ts";
import { recreatedError } from "./manifest.ts";

export interface ChainOptions {
  readonly topic: string;
  readonly destination: Destination;
  readonly manifest: Manifest;
  /** Called for each file of a claim whose publication this process has completed. */
  readonly onFile: (file: ExportedFile) => void;
}

export type ExportedFile = Pick<ClaimedFile, "name" | "recordCount" | "sizeBytes">;

/** A range of a partition, and the staged files with its records. */
export type StagedRange = Omit<Claim, "topicId" | "isPublished">;

/**
 * The claims of one partition. Each is named by its start, which is the end of the one before.
 * A claim is created only after the one before it was published, so only the last is ever open.
 */
export class ClaimChain {
  readonly partition: number;
  /** The latest claim that this process knows to be published. */
  last: Claim | null = null;
  readonly #options: ChainOptions;
  /** The start of the latest claim whose files were passed to `onFile`. */
  #reportedStart = -1;

  constructor(partition: number, options: ChainOptions) {
    this.partition = partition;
    this.#options = options;
  }

  /** The offset below which every committed record is published. */
  get position(): number {
    return this.last?.end ?? this.#options.manifest.starts[this.partition] ?? 0;
  }

  /** Moves to the end of the chain, and publishes the files of an exporter that has not done so. */
  async follow(): Promise<void> {
    this.last ??= await this.#read(this.#hintName);
    for (;;) {
      const claim = await this.#read(this.#nameAt(this.position));
      if (claim === null) return;
      if (claim.isPublished) this.last = claim;
      else await this.#publish(claim);
    }
  }

  /**
   * Claims staged files that start at `position`, and publishes them. If another exporter was
   * first, this discards them, moves past the other's files and returns false.
   */
  async extend(staged: StagedRange): Promise<boolean> {
    const { destination, manifest } = this.#options;
    const claim = { topicId: manifest.topicId, ...staged, isPublished: false };
    const name = this.#nameAt(claim.start);
    if (await destination.create(name, textOfClaim(claim, manifest.version))) {
      await this.#publish(claim);
      return true;
    }
    // If the response to this very claim was lost, the repeated request has found it.
    const winner = await this.#read(name);
    const isOwn = winner?.files[0]?.id === claim.files[0]?.id;
    if (winner !== null && !isOwn) {
      await this.#discard(claim.files);
      await this.#discard(claim.files.map(markerOf));
    }
    await this.follow();
    return isOwn;
  }

  async #publish(claim: Claim): Promise<void> {
    const { destination, manifest, onFile } = this.#options;
    const gone: ClaimedFile[] = [];
    await eachInParallel(claim.files, async (file) => {
      if (!(await destination.publish(file))) gone.push(file);
    });
    if (gone.length > 0) await this.#checkPublished(claim, gone);
    // If one of the writes fails, the next attempt comes here again.
    if (this.#reportedStart !== claim.start) for (const file of claim.files) onFile(file);
    this.#reportedStart = claim.start;
    const published = { ...claim, isPublished: true };
    const text = textOfClaim(published, manifest.version);
    await destination.write(this.#nameAt(claim.start), text);
    // A frozen exporter may replace the hint with an older one, from which the chain leads on.
    await destination.write(this.#hintName, text);
    this.last = published;
    await this.#discard(claim.files.map(markerOf));
  }

  /**
   * Throws unless each of the staged files is gone because it was published. A cleaner would also
   * have deleted that file's marker, which exporters delete only after they have updated the claim.
   */
  async #checkPublished(claim: Claim, gone: readonly ClaimedFile[]): Promise<void> {
    const { destination, topic } = this.#options;
    const staged = await destination.listStaged(gone.map(({ name }) => name));
    const ids = new Set(staged.map(({ id }) => id));
    const unmarked = gone.filter(({ markerId }) => !ids.has(markerId));
    const missing: string[] = [];
    await eachInParallel(unmarked, async ({ name }) => {
      if (!(await destination.hasFile(name))) missing.push(name);
    });
    const name = this.#nameAt(claim.start);
    if (missing.length === 0 || (await this.#read(name))?.isPublished) return;
    const records = `offsets ${claim.start} to ${claim.end - 1} of ${topic}-${this.partition}`;
    const others = missing.length > 1 ? ` and ${missing.length - 1} more` : "";
    throw new ExportError(
      `An exporter stopped while it published ${records}, and of their files, ` +
        `${destination.paths.files}/${missing.sort()[0]}${others} cannot be found. Stop all ` +
        `exporters. If every missing file was moved away, set "isPublished" to true in ` +
        `${destination.paths.documents}/${name}. Otherwise, delete the files that this claim ` +
        "lists, wherever they are, and then the claim, to export the records again.",
    );
  }

  #discard(files: readonly StagedFile[]): Promise<void> {
    return eachInParallel(files, (file) => this.#options.destination.discard(file));
  }

  async #read(name: string): Promise<Claim | null> {
    const { destination, manifest } = this.#options;
    const claim = await readDocument(destination, name, claimSchema);
    if (claim !== null && claim.topicId !== manifest.topicId) throw recreatedError(this.#options);
    return claim;
  }

  #nameAt(start: number): string {
    return `claims/${positionName({ partition: this.partition, start })}`;
  }

  /** The hint is a copy of a recent claim, so that the chain need not be read from its start. */
  get #hintName(): string {
    return `latest/${this.partition}`;
  }
}

function markerOf({ name, markerId }: ClaimedFile): StagedFile {
  return { name, id: markerId };
}
