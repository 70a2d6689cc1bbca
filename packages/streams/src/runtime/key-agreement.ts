import { abortable } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import { metadataTopicOf, readMetadata, sendEntry } from "../admin/metadata-topic.ts";
import type { Subtopology } from "../contracts/plan.ts";
import type { Checkpoint, KeyPin } from "../contracts/task.ts";
import { KeyChecker } from "../task/key-checker.ts";
import type { InstanceContext } from "./context.ts";
import { listEnds } from "./current-partitions.ts";
import { StoredKeys } from "./stored-keys.ts";

export interface AgreementOptions {
  readonly client: ClientApi;
  /** Whether the app has stores. The keys of any other app are not checked. */
  readonly hasState: boolean;
  /** Called if tasks have accepted records that contradict those of another instance. */
  readonly onConflict: () => void;
}

interface PendingCheckpoint {
  readonly task: { readonly subtopology: Subtopology };
  readonly checkpoint: Pick<Checkpoint, "changes">;
}

/** Keeps an entry far below the default size limit of a record. */
const pinsPerEntryMax = 1_000;

/**
 * Makes all instances agree on the partition and the encoding of each key. An instance writes each
 * new `KeyPin` to the metadata topic before it commits the record in which it saw that key.
 */
export class KeyAgreement {
  readonly checker = new KeyChecker({ onUnchecked: (topic) => this.#warnOfPartitioners(topic) });
  readonly #warnedTopics = new Set<string>();
  readonly #context: InstanceContext;
  readonly #options: AgreementOptions;
  /** The offset up to which the metadata topic has been adopted. */
  #loadedOffset = 0;
  /** Only an app with strays needs it. */
  #storedKeys: StoredKeys | undefined;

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
    if (metadata === null) return;
    this.#loadedOffset = metadata.nextOffset;
    if (!this.checker.adopt(metadata.keyPins)) onConflict();
  }

  /** Resolves once the checkpoints may be committed, unless `onConflict` has closed their tasks. */
  async confirm(checkpoints: readonly PendingCheckpoint[]): Promise<void> {
    const { app, signal } = this.#context;
    const { conventions } = this.checker;
    const reliesOnRule = conventions.size > 0 && checkpoints.some(changesKeysOfOneTopic);
    if (reliesOnRule && conventions.pending.length === 0) await this.#loadIfChanged();
    while (conventions.pending.length > 0 && !signal.aborted) {
      const pins = await this.#checkStrays(conventions.pending.slice(0, pinsPerEntryMax));
      if (signal.aborted) return;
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

  /** Another instance may have pinned a key that this one has accepted by the usual partitioner. */
  async #loadIfChanged(): Promise<void> {
    const { app, signal } = this.#context;
    const partitions = [{ topic: metadataTopicOf(app), partition: 0 }];
    const [end] = await abortable(listEnds(this.#options.client.admin(), partitions), signal);
    if (end?.offset !== this.#loadedOffset) await this.load();
  }

  /** Pins each stray that has state in another partition to that one, so that its record fails. */
  async #checkStrays(pins: readonly KeyPin[]): Promise<readonly KeyPin[]> {
    const strays = pins.map((pin) => this.checker.placements.strays.get(pin));
    if (strays.every((stray) => stray === undefined)) return pins;
    this.#storedKeys ??= new StoredKeys(this.#options.client, this.#context.signal);
    const found = await this.#storedKeys.locate(strays.filter((stray) => stray !== undefined));
    return pins.map((pin, index) => {
      const stray = strays[index];
      return stray && found.has(stray) ? stray.pinTo(found.get(stray) as number) : pin;
    });
  }

  #warnOfPartitioners(topic: string): void {
    if (this.#warnedTopics.has(topic)) return;
    this.#warnedTopics.add(topic);
    const { app, logger, warnWithoutLogger } = this.#context;
    const advice =
      "Too many keys do not match one default partitioner, so further ones are not checked. " +
      "A key in two partitions gets two results, unless you call keyBy first. " +
      "If all producers use one custom partitioner, nothing is wrong.";
    logger?.warn({ app, topic, advice }, "The producers of a topic may use different partitioners");
    warnWithoutLogger?.(`The producers of "${topic}" may use different partitioners. ${advice}`);
  }
}

function changesKeysOfOneTopic({ task, checkpoint }: PendingCheckpoint): boolean {
  return task.subtopology.sources.some(
    ({ keyGroup, isRepartition }) =>
      !isRepartition &&
      keyGroup?.topics.length === 1 &&
      keyGroup.stores.some(({ name }) => checkpoint.changes.has(name)),
  );
}
