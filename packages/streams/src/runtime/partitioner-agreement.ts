import type { ClientApi } from "@sordini/client";
import { type AppMetadata, partitionersOf } from "../admin/metadata-entries.ts";
import { readMetadata, sendEntry } from "../admin/metadata-topic.ts";
import type { Subtopology } from "../contracts/plan.ts";
import { Partitioning } from "../task/partitioning.ts";
import type { InstanceContext } from "./context.ts";

export interface AgreementOptions {
  readonly client: ClientApi;
  readonly subtopologies: readonly Subtopology[];
  /** Called if tasks have accepted records that contradict those of another instance. */
  readonly onConflict: (subtopology: Subtopology) => void;
}

/**
 * Makes all instances agree on the partitioner of joined topics. An instance records in the
 * metadata topic which partitioners it has ruled out, before it commits the records that did so.
 */
export class PartitionerAgreement {
  readonly partitionings: ReadonlyMap<Subtopology, Partitioning>;
  readonly #context: InstanceContext;
  readonly #options: AgreementOptions;
  /** The number of candidates that each subtopology had in the metadata when it was last read. */
  readonly #agreedCounts = new Map<Subtopology, number>();

  constructor(context: InstanceContext, options: AgreementOptions) {
    this.#context = context;
    this.#options = options;
    this.partitionings = new Map(
      options.subtopologies.map((each) => [each, new Partitioning(each)]),
    );
    for (const [subtopology, { topics, candidates }] of this.partitionings) {
      if (topics.length > 0 && candidates.length > 1) {
        this.#agreedCounts.set(subtopology, candidates.length);
      }
    }
  }

  /** Adopts what the instances have recorded. */
  async load(): Promise<void> {
    if (this.#agreedCounts.size === 0) return;
    const { app, signal } = this.#context;
    const metadata = await readMetadata(this.#options.client, app, signal);
    if (metadata === null) return;
    for (const subtopology of this.#agreedCounts.keys()) this.#adopt(subtopology, metadata);
  }

  /** Resolves once the records that tasks have accepted so far may be committed. */
  async confirm(): Promise<void> {
    const { app, signal } = this.#context;
    for (const [subtopology, agreedCount] of this.#agreedCounts) {
      const { topics, candidates } = this.partitionings.get(subtopology) as Partitioning;
      if (candidates.length === agreedCount) continue;
      // A repeated entry is harmless, so the producer does not need a producer id.
      const producer = this.#options.client.producer({ idempotent: false });
      const close = () => void producer.close({ timeoutMs: 0 });
      signal.addEventListener("abort", close);
      try {
        await sendEntry(producer, app, { kind: "partitioners", topics, candidates });
      } finally {
        signal.removeEventListener("abort", close);
        close();
      }
      await this.load();
      if (!signal.aborted) return this.confirm();
    }
  }

  #adopt(subtopology: Subtopology, metadata: AppMetadata): void {
    const partitioning = this.partitionings.get(subtopology) as Partitioning;
    const agreed = partitionersOf(metadata, partitioning.topics);
    if (agreed === undefined) return;
    const common = partitioning.candidates.filter((name) => agreed.includes(name));
    partitioning.candidates = common.length > 0 ? common : agreed;
    this.#agreedCounts.set(subtopology, agreed.length);
    if (common.length === 0) this.#options.onConflict(subtopology);
  }
}
