import { abortable, within } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import { metadataTopicOf, readMetadata, sendEntry } from "../admin/metadata-topic.ts";
import type { Subtopology } from "../contracts/plan.ts";
import type { KeyPin } from "../contracts/task.ts";
import { KeyChecker } from "../task/key-checker.ts";
import { pinsMax } from "../task/key-conventions.ts";
import { idOf, type Suspect } from "../task/key-placements.ts";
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
  /** Whether a rebalance or the end of the instance is waiting for a commit. */
  readonly isRevoking: () => boolean;
}

interface PendingCheckpoint extends TaskChanges {
  readonly task: { readonly partition: number; readonly subtopology: Subtopology };
}

const warnings = {
  unchecked: {
    warning: "The producers of a topic may use different partitioners",
    advice:
      "Too many keys do not match one default partitioner, so further ones are not checked. " +
      "A key in two partitions gets two results, unless you call keyBy first. " +
      "If all producers use one custom partitioner, nothing is wrong.",
  },
  keyless: {
    warning: "A table has dropped a record without a key",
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
  /** When each recorded pin becomes old. */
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
  /** Resolves when the last search has ended, even if no commit waits for it any longer. */
  #lastSearch: Promise<unknown> = Promise.resolve();
  /** The new strays. Each needs a second search once its pin is recorded. */
  #strays: Suspect[] = [];
  /** Whether any instance has recorded a stray. */
  #hasStrays = false;
  #corrections = 0;
  /** Whether a conflict has restarted the tasks since the last commit. */
  #hasRestarted = false;

  constructor(context: InstanceContext, options: AgreementOptions) {
    this.#context = context;
    this.#options = options;
  }

  /** Adopts what the instances have recorded. */
  async load(): Promise<void> {
    const { app, clock, signal } = this.#context;
    const { client, hasState } = this.#options;
    if (!hasState) return;
    const metadata = await readMetadata(client, app, signal);
    if (metadata === null) return;
    for (const pin of metadata.keyPins) {
      if (this.#oldAtMs.has(idOf(pin))) continue;
      const recordedAtMs = this.#loadedOffset === 0 ? pin.recordedAtMs : undefined;
      const ageMs = Math.max(0, clock.wallMs() - (recordedAtMs ?? Infinity));
      this.#oldAtMs.set(idOf(pin), clock.monotonicMs() + keyClaimMs - ageMs);
    }
    this.#hasStrays = metadata.keyPins.some(({ overridesRule }) => overridesRule);
    this.#loadedOffset = metadata.nextOffset;
    // The tasks may have accepted records by the pin that a correction replaces.
    const corrections = metadata.keyPins.filter(({ isCorrection }) => isCorrection).length;
    if (!this.checker.adopt(metadata.keyPins) || corrections > this.#corrections) this.#restart();
    this.#corrections = corrections;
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
    this.#checkpoints = [];
  }

  /** Resolves once the checkpoints may be committed, unless `onConflict` has closed their tasks. */
  async confirm(checkpoints: readonly PendingCheckpoint[]): Promise<void> {
    const { conventions, placements } = this.checker;
    if (!(await this.#settleSuspects())) return;
    const unrecorded = () => conventions.pending.filter((pin) => this.#pins.has(pin));
    const reliesOnRule = conventions.size > 0 && checkpoints.some(changesKeysOfOneTopic);
    if (reliesOnRule && unrecorded().length === 0) await this.#loadIfChanged();
    while (unrecorded().length > 0 && !this.#context.signal.aborted) {
      const pins = unrecorded().slice(0, pinsPerEntryMax);
      await this.#record(pins.map((pin) => placements.corrected(pin)));
    }
    await this.#confirmStrays();
  }

  /**
   * Must be called between the writes of a transaction and its commit. Either this finds the pin of
   * another instance's stray, or that instance's second search finds these writes.
   */
  async confirmWrites(checkpoints: readonly PendingCheckpoint[], writes: Promise<unknown>[]) {
    if (!this.#hasStrays || !checkpoints.some(changesKeysOfOneTopic)) return;
    await abortable(Promise.all(writes), this.#context.signal);
    await this.#loadIfChanged();
  }

  async #record(pins: readonly KeyPin[]): Promise<void> {
    const { app, signal } = this.#context;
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

  /** Another instance may have pinned a key that this one has accepted by the usual partitioner. */
  async #loadIfChanged(): Promise<void> {
    const { app, signal } = this.#context;
    const partitions = [{ topic: metadataTopicOf(app), partition: 0 }];
    const [end] = await abortable(listEnds(this.#options.client.admin(), partitions), signal);
    if (end?.offset !== this.#loadedOffset) await this.load();
  }

  /** Resolves to false if it has restarted the tasks instead of waiting for the search. */
  async #settleSuspects(): Promise<boolean> {
    const { placements } = this.checker;
    // The state that has caused a refusal may have been discarded by the restart itself, and
    // withdrawing that refusal could restart the tasks forever.
    for (const [name, { isRefused }] of placements.suspects) {
      if (isRefused && this.#hasRestarted) placements.suspects.delete(name);
    }
    const suspects = [...placements.suspects.values()];
    if (suspects.length === 0) return true;
    const found = await this.#search(suspects, this.#checkpoints);
    if (found === null) return false;
    this.#strays = this.#strays.concat(suspects.filter((each) => !each.isMove && !found.has(each)));
    if (placements.settle(suspects, found).length > 0) this.#restart();
    return true;
  }

  /** Another instance may have committed a stray's key between the first search and the pin. */
  async #confirmStrays(): Promise<void> {
    const strays = this.#strays.filter(({ pinTo, partition }) => {
      const { subject, key } = pinTo(partition);
      return this.checker.conventions.pinsOf(subject).get(key)?.value === partition;
    });
    const found = strays.length === 0 ? new Map<Suspect, number>() : await this.#search(strays, []);
    if (found === null) return;
    const pins = [...found].map(([{ pinTo }, other]) => ({ ...pinTo(other), isCorrection: true }));
    while (pins.length > 0) await this.#record(pins.splice(0, pinsPerEntryMax));
    this.#strays = [];
  }

  /**
   * Large changelogs take minutes to read, and the group evicts a member that delays a rebalance
   * for too long. So this may discard the uncommitted work instead, and then resolves to null.
   */
  async #search(suspects: readonly Suspect[], checkpoints: readonly TaskChanges[]) {
    const keys = (this.#storedKeys ??= new StoredKeys(this.#options.client, this.#context.signal));
    const search = this.#lastSearch.then(() => keys.locate(suspects, checkpoints));
    this.#lastSearch = search.catch(() => {});
    while (!(await within(this.#context, search, keySearchWaitMs))) {
      if (!this.#options.isRevoking()) continue;
      this.#restart();
      return null;
    }
    return search;
  }

  #restart(): void {
    this.#hasRestarted = true;
    this.checker.placements.discard();
    this.#options.onConflict();
  }

  #warnOnce(kind: keyof typeof warnings, topic: string): void {
    if (this.#warned.has(`${kind} ${topic}`)) return;
    this.#warned.add(`${kind} ${topic}`);
    const { app, logger, warnWithoutLogger } = this.#context;
    const { warning, advice } = warnings[kind];
    logger?.warn({ app, topic, advice }, warning);
    warnWithoutLogger?.(`${warning} (topic "${topic}"). ${advice}`);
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
