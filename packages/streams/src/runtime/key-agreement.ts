import type { ClientApi } from "@sordini/client";
import { readMetadata, sendEntry } from "../admin/metadata-topic.ts";
import { KeyChecker } from "../task/key-checker.ts";
import type { InstanceContext } from "./context.ts";

export interface AgreementOptions {
  readonly client: ClientApi;
  /** Whether the app has stores. The keys of any other app are not checked. */
  readonly hasState: boolean;
  /** Called if tasks have accepted records that contradict those of another instance. */
  readonly onConflict: () => void;
}

/** Keeps an entry far below the default size limit of a record. */
const pinsPerEntryMax = 1_000;

/**
 * Makes all instances agree on the partition and the encoding of each key. An instance writes each
 * new `KeyPin` to the metadata topic before it commits the record in which it saw that key.
 */
export class KeyAgreement {
  readonly checker = new KeyChecker((topic) => this.#warnOfPartitioners(topic));
  readonly #warnedTopics = new Set<string>();
  readonly #context: InstanceContext;
  readonly #options: AgreementOptions;

  constructor(context: InstanceContext, options: AgreementOptions) {
    this.#context = context;
    this.#options = options;
  }

  /** Adopts what the instances have recorded. */
  async load(): Promise<void> {
    const { app, signal } = this.#context;
    const { client, hasState, onConflict } = this.#options;
    if (!hasState) return;
    const metadata = await readMetadata(client, app, signal);
    if (metadata !== null && !this.checker.conventions.adopt(metadata.keyPins)) onConflict();
  }

  /** Resolves once the records that tasks have accepted so far may be committed. */
  async confirm(): Promise<void> {
    const { app, signal } = this.#context;
    const { conventions } = this.checker;
    while (conventions.pending.length > 0 && !signal.aborted) {
      const pins = conventions.pending.slice(0, pinsPerEntryMax);
      // A repeated entry is harmless, so the producer does not need a producer id.
      const producer = this.#options.client.producer({ isTraced: false, idempotent: false });
      const close = () => void producer.close({ timeoutMs: 0 });
      signal.addEventListener("abort", close);
      try {
        await sendEntry(producer, app, { kind: "keys", pins });
      } finally {
        signal.removeEventListener("abort", close);
        close();
      }
      await this.load();
    }
  }

  #warnOfPartitioners(topic: string): void {
    if (this.#warnedTopics.has(topic)) return;
    this.#warnedTopics.add(topic);
    const { app, logger, warnWithoutLogger } = this.#context;
    const advice =
      "A key in two partitions gets two results, unless you call keyBy first. " +
      "If all producers use one custom partitioner, nothing is wrong.";
    logger?.warn({ app, topic, advice }, "The producers of a topic may use different partitioners");
    warnWithoutLogger?.(`The producers of "${topic}" may use different partitioners. ${advice}`);
  }
}
