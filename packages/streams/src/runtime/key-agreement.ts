import { abortable, within } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import { metadataTopicOf, readMetadata, sendEntry } from "../admin/metadata-topic.ts";
import type { Subtopology } from "../contracts/plan.ts";
import type { KeyPin } from "../contracts/task.ts";
import { KeyChecker } from "../task/key-checker.ts";
import { pinsMax } from "../task/key-conventions.ts";
import { idOf } from "../task/key-placements.ts";
import type { InstanceContext } from "./context.ts";
import { listEnds } from "./current-partitions.ts";
import { keyClaimMs, keySearchWaitMs } from "./limits.ts";
import { StoredKeys, type TaskChanges } from "./stored-keys.ts";

export interface AgreementOptions {
  readonly client: ClientApi;
  /** Whether the app has stores. The keys of any other app are not checked. */
  readonly hasState: boolean;
  /** Called if tasks have accepted records that contradict those of another instance. */
  readonly onConflict: () => void;
}

interface PendingCheckpoint extends TaskChanges {
  readonly task: { readonly partition: number; readonly subtopology: Subtopology };
}

const warnings = {
  unchecked: {
    message: "The producers of a topic may use different partitioners",
    advice:
      "Too many keys do not match one default partitioner, so further ones are not checked. " +
      "A key in two partitions gets two results, unless you call keyBy first. " +
      "If all producers use one custom partitioner, nothing is wrong.",
  },
  split: {
    message: "A key of a topic may have state in two partitions",
    advice:
      "Its records were committed during a long search, and further ones will fail. " +
      "Call keyBy first, or pass { repartition: true } to a table, and give the stores new names.",
  },
  keyless: {
    message: "A table has dropped a record without a key",
    advice: "To keep such records, read the topic as a stream, and call keyBy and toTable.",
  },
} as const;

/** Keeps an entry far below the default size limit of a record. */
const pinsPerEntryMax = 1_000;

/**
 * Makes all instances agree on the partition and the encoding of each key. An instance writes each
 * new `KeyPin` to the metadata topic before it commits the record in which it saw that key.
 */
export class KeyAgreement {
  readonly checker = new KeyChecker({
    onUnchecked: (topic) => this.#warnOnce("unchecked", topic),
    isOld: (pin) => (this.#oldAtMs.get(idOf(pin)) ?? Infinity) <= this.#context.clock.monotonicMs(),
    onKeylessRow: (topic) => this.#warnOnce("keyless", topic),
  });
  /** When each recorded pin becomes old. Those of the first load already are. */
  readonly #oldAtMs = new Map<number, number>();
  readonly #warned = new Set<string>();
  readonly #context: InstanceContext;
  readonly #options: AgreementOptions;
  /** The offset up to which the metadata topic has been adopted. */
  #loadedOffset = 0;
  /** Only an app with suspects needs it. */
  #storedKeys: StoredKeys | undefined;
  /** The last checkpoints, and the pins that were pending when they were taken. */
  #checkpoints: readonly PendingCheckpoint[] = [];
  #pins = new Set<KeyPin>();
  #search: "none" | "awaited" | "background" = "none";
  /** Whether a conflict has restarted the tasks since the last commit. */
  #hasRestarted = false;

  constructor(context: InstanceContext, options: AgreementOptions) {
    this.#context = context;
    this.#options = options;
  }

  /** Adopts what the instances have recorded. */
  async load(): Promise<void> {
    const { app, clock, signal } = this.#context;
    const { client, hasState, onConflict } = this.#options;
    if (!hasState) return;
    const metadata = await readMetadata(client, app, signal);
    if (metadata === null) return;
    const oldAtMs = this.#loadedOffset === 0 ? -Infinity : clock.monotonicMs() + keyClaimMs;
    for (const id of metadata.keyPins.map(idOf)) {
      if (!this.#oldAtMs.has(id)) this.#oldAtMs.set(id, oldAtMs);
    }
    this.#loadedOffset = metadata.nextOffset;
    if (this.checker.adopt(metadata.keyPins)) return;
    this.#hasRestarted = true;
    onConflict();
  }

  /** Must be called as soon as the tasks' checkpoints have been taken. */
  onTaken(checkpoints: readonly PendingCheckpoint[]): void {
    const { placements, conventions } = this.checker;
    placements.onCommit();
    this.#checkpoints = checkpoints;
    this.#pins = new Set(conventions.pending);
  }

  onCommitted(checkpoints: readonly PendingCheckpoint[]): void {
    if (checkpoints.every(({ task }) => task.subtopology.stores.length === 0)) return;
    // State that is deleted before its first commit never appears in the changelog.
    if (!this.#hasRestarted && checkpoints.length === this.#checkpoints.length) {
      for (const pin of this.#pins) this.#oldAtMs.set(idOf(pin), -Infinity);
    }
    this.#hasRestarted = false;
    this.checker.placements.forgetFindings(2 * pinsMax);
    if (this.#search === "none") this.#checkpoints = [];
  }

  /** Resolves once the checkpoints may be committed, unless `onConflict` has closed their tasks. */
  async confirm(checkpoints: readonly PendingCheckpoint[]): Promise<void> {
    const { app, signal } = this.#context;
    const { conventions, placements } = this.checker;
    const unrecorded = () => conventions.pending.filter((pin) => this.#pins.has(pin));
    const reliesOnRule = conventions.size > 0 && checkpoints.some(changesKeysOfOneTopic);
    if (reliesOnRule && unrecorded().length === 0) await this.#loadIfChanged();
    if (placements.suspects.size > 0 && this.#search === "none") await this.#searchBriefly();
    while (unrecorded().length > 0) {
      const pins = unrecorded()
        .slice(0, pinsPerEntryMax)
        .map((pin) => placements.corrected(pin));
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

  /** Large changelogs take minutes to read, so the search may outlast this commit. */
  async #searchBriefly(): Promise<void> {
    const { app, logger, signal } = this.#context;
    this.#search = "awaited";
    const search = this.#settleSuspects();
    if (await within(this.#context, search, keySearchWaitMs)) return;
    if (this.#search === "awaited") this.#search = "background";
    search.catch((err: unknown) => {
      if (!signal.aborted) logger?.warn({ app, err }, "The next commit repeats a search for keys");
    });
  }

  async #settleSuspects(): Promise<void> {
    const { placements } = this.checker;
    this.#storedKeys ??= new StoredKeys(this.#options.client, this.#context.signal);
    try {
      // The state that has caused a refusal may have been discarded by the restart itself, and
      // withdrawing that refusal could restart the tasks forever.
      for (const [name, { isRefused }] of placements.suspects) {
        if (isRefused && this.#hasRestarted) placements.suspects.delete(name);
      }
      while (placements.suspects.size > 0) {
        const suspects = [...placements.suspects.values()];
        const found = await this.#storedKeys.locate(suspects, () => this.#checkpoints);
        const wrong = placements.settle(suspects, found);
        if (this.#search === "background") {
          for (const { topic, isRefused } of wrong) if (!isRefused) this.#warnOnce("split", topic);
        } else if (wrong.length > 0) {
          this.#hasRestarted = true;
          placements.discard();
          this.#options.onConflict();
        }
      }
    } finally {
      this.#search = "none";
    }
  }

  #warnOnce(kind: keyof typeof warnings, topic: string): void {
    if (this.#warned.has(`${kind} ${topic}`)) return;
    this.#warned.add(`${kind} ${topic}`);
    const { app, logger, warnWithoutLogger } = this.#context;
    const { message, advice } = warnings[kind];
    logger?.warn({ app, topic, advice }, message);
    warnWithoutLogger?.(`${message} (topic "${topic}"). ${advice}`);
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
