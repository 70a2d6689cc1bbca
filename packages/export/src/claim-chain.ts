import { type Destination, ExportError } from "./destination.ts";
import type { Claim, ClaimedFile, Manifest } from "./documents.ts";
import { claimSchema, positionName, readDocument } from "./documents.ts";
import { recreatedError } from "./manifest.ts";

export interface ChainOptions {
  readonly topic: string;
  readonly destination: Destination;
  readonly manifest: Manifest;
}

/**
 * The claims of one partition. Each is named by its start, which is the end of the one before.
 * A claim is created only after the one before it was published, so only the last is ever open.
 */
export class ClaimChain {
  readonly partition: number;
  /** The latest claim that this process knows to be published. */
  last: Claim | null = null;
  readonly #options: ChainOptions;

  constructor(partition: number, options: ChainOptions) {
    this.partition = partition;
    this.#options = options;
  }

  /** The offset below which every committed record is published. */
  get position(): number {
    return this.last?.end ?? this.#options.manifest.starts[this.partition] ?? 0;
  }

  /** Moves to the end of the chain, and publishes the file of an exporter that has not done so. */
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
   * Claims a staged file that starts at `position`, and publishes it. If another exporter was
   * first, this discards the file, moves past the other's files and returns false.
   */
  async extend(staged: Omit<Claim, "topicId" | "isPublished">): Promise<boolean> {
    const { destination, manifest } = this.#options;
    const claim = { topicId: manifest.topicId, ...staged, isPublished: false };
    const name = this.#nameAt(claim.start);
    if (await destination.create(name, JSON.stringify(claim))) {
      await this.#publish(claim);
      return true;
    }
    // If the response to this very claim was lost, the repeated request has found it.
    const winner = await this.#read(name);
    const isOwn = winner?.file?.id === claim.file?.id;
    if (winner !== null && !isOwn && claim.file !== null) {
      await destination.discard(claim.file);
      await destination.discard({ name: claim.file.name, id: claim.file.markerId });
    }
    await this.follow();
    return isOwn;
  }

  async #publish(claim: Claim): Promise<void> {
    const { destination } = this.#options;
    const { file } = claim;
    if (file !== null && !(await destination.publish(file))) {
      await this.#checkPublished(claim, file);
    }
    const published = { ...claim, isPublished: true };
    await destination.write(this.#nameAt(claim.start), JSON.stringify(published));
    // A frozen exporter may replace the hint with an older one, from which the chain leads on.
    await destination.write(this.#hintName, JSON.stringify(published));
    this.last = published;
    if (file !== null) await destination.discard({ name: file.name, id: file.markerId });
  }

  /**
   * Throws unless the staged file is gone because it was published. A cleaner would also have
   * deleted its marker, which exporters delete only after they have updated the claim.
   */
  async #checkPublished(claim: Claim, file: ClaimedFile): Promise<void> {
    const { destination, topic } = this.#options;
    const name = this.#nameAt(claim.start);
    if ((await destination.listStaged(file.name)).some(({ id }) => id === file.markerId)) return;
    if ((await destination.hasFile(file.name)) || (await this.#read(name))?.isPublished) return;
    const path = `${destination.paths.files}/${file.name}`;
    const records = `offsets ${claim.start} to ${claim.end - 1} of ${topic}-${this.partition}`;
    throw new ExportError(
      `An exporter stopped while it published ${path} (${records}), and the file is not there. ` +
        `If it was moved away, set "isPublished" to true in ${destination.paths.documents}/` +
        `${name}. Otherwise, delete that claim to export the records again.`,
    );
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
