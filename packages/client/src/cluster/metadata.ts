import type { Millis } from "@sordini/base";
import { clientService, type CurrentLeaderMessage, type ReceivedResponseOf } from "@sordini/rpc";
import { errorOf, SordiniError } from "../errors.ts";
import { attemptTimeoutMsMax, lagMsMax, metadataRoundMs, namesPerRequestMax } from "../limits.ts";
import { checkWellFormed } from "../options.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { PartitionDescription } from "../types/admin.ts";
import { abortable, pause, retryDelayMs, wideRetryDelayMs, within } from "../waiting.ts";
import type { Address } from "../runtime/address.ts";
import type { OnFailed } from "./attempts.ts";
import type { Brokers } from "./brokers.ts";
import { inChunks } from "./chunks.ts";
import { type LookUpOptions, TopicSearch } from "./topic-search.ts";

export interface TopicInfo {
  readonly name: string;
  readonly topicId: string;
  /** By partition number. */
  readonly partitions: readonly PartitionInfo[];
}

export interface PartitionInfo extends Omit<PartitionDescription, "leader"> {
  /** -1 while there is no leader. */
  readonly leaderId: number;
}

export type StopListening = () => void;

export interface Leader {
  readonly nodeId: number;
  readonly epoch: number;
  readonly address: Address;
}

/** How much of the metadata log an answer held, and when it came. */
interface AsOf {
  readonly metadataOffset: number;
  readonly atMs: Millis;
}

export interface MetadataOptions {
  readonly brokers: Brokers;
  readonly runtime: Runtime;
  readonly maxAgeMs: number;
}

/**
 * Who leads what, as far as this client needs to know. One question at a time is under way. Brokers
 * may lag behind each other, so a partition's leader is never replaced by one of an older epoch.
 */
export class Metadata {
  readonly #brokers: Brokers;
  readonly #runtime: Runtime;
  readonly #maxAgeMs: number;
  /** Topics that are asked for in each refresh. */
  readonly #interests = new Set<string>();
  /** Topics that are asked for only now: whoever creates them by the thousand may not use them. */
  readonly #passing = new Set<string>();
  readonly #missing = new Map<string, SordiniError>();
  readonly #listeners = new Set<() => void>();
  readonly #topics = new Map<string, TopicInfo>();
  /**
   * What was known of topics before a broker denied them. A lagging broker may describe them again,
   * with leaders that were deposed since.
   */
  readonly #denied = new Map<string, TopicInfo>();
  /** From which answers the ids of topics are known. */
  readonly #asOf = new Map<string, AsOf>();
  #addresses = new Map<number, Address>();
  #refreshing: Promise<void> | null = null;
  #refreshedMs = Number.NEGATIVE_INFINITY;
  /** After the last answer, by its size. */
  #restMs = 0;
  readonly #searches = new Set<TopicSearch>();
  /** What the last attempt to ask has met; null when it was answered. */
  lastError: SordiniError | null = null;

  constructor({ brokers, runtime, maxAgeMs }: MetadataOptions) {
    this.#brokers = brokers;
    this.#runtime = runtime;
    this.#maxAgeMs = maxAgeMs;
  }

  topic(name: string): TopicInfo | undefined {
    return this.#topics.get(name);
  }

  /** How many brokers there are. */
  get brokerCount(): number {
    return Math.max(1, this.#addresses.size);
  }

  get ageMs(): number {
    return this.#runtime.clock.monotonicMs() - this.#refreshedMs;
  }

  get isOld(): boolean {
    return this.ageMs > this.#maxAgeMs;
  }

  /** Undefined while the partition has no leader, or none that we could reach. */
  leaderOf(topic: TopicInfo, partition: number): Leader | undefined {
    const known = topic.partitions[partition];
    const address = known && this.#addresses.get(known.leaderId);
    if (known === undefined || address === undefined) return undefined;
    return { nodeId: known.leaderId, epoch: known.leaderEpoch, address };
  }

  /** Calls `listener` after each change until the returned function is called. */
  onChange(listener: () => void): StopListening {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * The topic, from the cache where it is known; else brokers are asked until one knows it. Rejects
   * with UNKNOWN_TOPIC_OR_PARTITION when they have denied it for `topicTimeoutMs`, since it may
   * just have been created, and with what the addresses said when none has answered for
   * `timeoutMs`.
   */
  async lookUp(name: string, options: LookUpOptions): Promise<TopicInfo> {
    checkWellFormed(name, "the topic"); // it would be in every later question, too
    const { signal } = options;
    const search = new TopicSearch(this.#runtime.clock, options);
    this.#searches.add(search);
    try {
      for (let attempt = 1; ; attempt++) {
        signal?.throwIfAborted();
        // Also a topic that is known in passing; and another one that waited may have given it up.
        this.#interests.add(name);
        const topic = this.#topics.get(name) ?? (await this.#askFor(name, search, signal));
        if (topic !== null) return topic;
        this.#brokers.moveOn();
        await pause(this.#runtime, retryDelayMs(this.#runtime.rng, attempt), signal);
      }
    } finally {
      this.#searches.delete(search);
    }
  }

  /** Null: it is to be asked for again. */
  async #askFor(
    name: string,
    search: TopicSearch,
    signal: AbortSignal | undefined,
  ): Promise<TopicInfo | null> {
    if (search.wait !== undefined) search.wait.places = [{ topic: name, partition: null }];
    const ask = async (): Promise<void> => {
      await this.#questionUnderWay();
      if ((await this.tryRefresh()) === null) search.answered(this.#missing.get(name));
    };
    await abortable(within(this.#runtime, ask(), search.leftMs), signal);
    const found = this.#topics.get(name);
    if (found !== undefined) return found;
    const failure = search.failure();
    if (failure === null) return null;
    this.#interests.delete(name);
    this.#missing.delete(name);
    this.#forgetHistory(name);
    throw failure;
  }

  /**
   * Asks anew, each broker once at least. Joins a question that is under way. Whoever can wait for
   * longer asks again.
   */
  refresh(): Promise<void> {
    this.#refreshing ??= this.#refreshOnce();
    return this.#refreshing;
  }

  /** As `refresh`; resolves to the error of a failure that may pass. */
  tryRefresh(): Promise<SordiniError | null> {
    return this.refresh().then(
      () => null,
      (error: unknown) => {
        if (error instanceof SordiniError && error.retriable) return error;
        throw error;
      },
    );
  }

  /** Whoever has named a topic just now: a question that is under way does not name it. */
  async #questionUnderWay(): Promise<void> {
    await this.#refreshing?.catch(() => {});
  }

  /**
   * A refresh for whoever does not wait for it. When it fails, or is left out since a large answer
   * has only just come, its next user asks again.
   */
  refreshSoon(): void {
    if (this.ageMs < this.#restMs) return;
    this.refresh().catch(() => {});
  }

  /**
   * Takes over what an error reply says about the leader (KIP-951). True when that was news. A
   * reply about an earlier topic of that name says nothing of the one that is there now.
   */
  learnLeader(
    { name, topicId }: Pick<TopicInfo, "name" | "topicId">,
    partition: number,
    leader: CurrentLeaderMessage,
  ): boolean {
    const topic = this.#topics.get(name);
    const known = topic?.partitions[partition];
    if (topic === undefined || topic.topicId !== topicId || known === undefined) return false;
    if (leader.leaderEpoch <= known.leaderEpoch || leader.host === "") return false;
    const { leaderId, leaderEpoch, host, port } = leader;
    const partitions = topic.partitions.with(partition, { ...known, leaderId, leaderEpoch });
    this.#topics.set(name, { ...topic, partitions });
    this.#addresses.set(leaderId, { host, port });
    this.#changed();
    return true;
  }

  /** Asks whether each partition of these topics has a leader by now: no, while nobody answers. */
  async areLed(names: readonly string[]): Promise<boolean> {
    for (const name of names) this.#passing.add(name);
    try {
      await this.#questionUnderWay();
      if ((await this.tryRefresh()) !== null) return false;
    } finally {
      for (const name of names) this.#passing.delete(name);
    }
    return names.every((name) => {
      const partitions = this.#topics.get(name)?.partitions;
      return partitions?.every(({ leaderId }) => leaderId >= 0) === true;
    });
  }

  /** Forgets topics that were deleted. */
  forget(names: readonly string[]): void {
    for (const name of names) {
      this.#topics.delete(name);
      this.#interests.delete(name);
      this.#forgetHistory(name);
    }
  }

  #forgetHistory(name: string): void {
    this.#denied.delete(name);
    this.#asOf.delete(name);
  }

  #lastKnown(name: string): TopicInfo | undefined {
    return this.#topics.get(name) ?? this.#denied.get(name);
  }

  async #refreshOnce(): Promise<void> {
    try {
      await this.#ask();
      this.lastError = null;
    } finally {
      this.#refreshing = null;
    }
  }

  async #ask(): Promise<void> {
    const names = [...new Set([...this.#interests, ...this.#passing])];
    const onFailed: OnFailed = (error, target) => {
      this.lastError = error;
      for (const search of this.#searches) search.failed(error, target);
    };
    const options = { timeoutMs: metadataRoundMs, attemptMs: attemptTimeoutMsMax, onFailed };
    await inChunks(names, namesPerRequestMax, async (topics) => {
      const request = { topics: [...topics] };
      this.#take(await this.#brokers.call(clientService.getMetadata, request, options));
      return [];
    });
    const sizes = names.map((name) => this.#topics.get(name)?.partitions.length ?? 0);
    this.#restMs = wideRetryDelayMs(sizes.reduce((sum, size) => sum + size, 0));
    this.#refreshedMs = this.#runtime.clock.monotonicMs();
    this.#changed();
  }

  #take(response: ReceivedResponseOf<typeof clientService.getMetadata>): void {
    this.#addresses = new Map(
      response.brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]),
    );
    this.#brokers.learn(
      response.brokers.filter(({ fenced }) => !fenced).map(({ host, port }) => ({ host, port })),
    );
    const { metadataOffset } = response;
    for (const { name, topicId, partitions, errorCode, errorMessage } of response.topics) {
      if (this.#isOutdated({ name, topicId }, metadataOffset)) continue;
      if (errorCode === 0) {
        this.#missing.delete(name);
        this.#topics.set(name, this.#newest({ name, topicId, partitions }));
        this.#denied.delete(name);
        this.#asOf.set(name, { metadataOffset, atMs: this.#runtime.clock.monotonicMs() });
      } else {
        const known = this.#topics.get(name);
        if (known !== undefined) this.#denied.set(name, known);
        this.#topics.delete(name);
        this.#missing.set(name, errorOf(errorCode, errorMessage, { topic: name }));
      }
    }
  }

  /**
   * A broker that lags knows the topic that was there before this one, or none. To believe it would
   * read, or write, an old topic and then the new one from its beginning once more. Lagging passes:
   * after a while an answer that seems old comes from a cluster that began anew.
   */
  #isOutdated({ name, topicId }: Pick<TopicInfo, "name" | "topicId">, offset: number): boolean {
    const known = this.#lastKnown(name);
    const asOf = this.#asOf.get(name);
    if (known === undefined || known.topicId === topicId || asOf === undefined) return false;
    const isRecent = this.#runtime.clock.monotonicMs() - asOf.atMs < lagMsMax;
    return isRecent && offset > 0 && offset < asOf.metadataOffset;
  }

  #newest(answer: TopicInfo): TopicInfo {
    const { name, topicId } = answer;
    const known = this.#lastKnown(name);
    const before = known?.topicId === topicId ? known.partitions : [];
    const partitions = answer.partitions
      .toSorted((a, b) => a.partition - b.partition)
      .map((partition, index) => {
        const old = before[index];
        return old !== undefined && old.leaderEpoch > partition.leaderEpoch ? old : own(partition);
      });
    return { name, topicId, partitions };
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** As fields of its own: a copy of a decoded message loses its defaults, which are inherited. */
function own({ partition, leaderId, leaderEpoch, replicas, isr }: PartitionInfo): PartitionInfo {
  return { partition, leaderId, leaderEpoch, replicas, isr };
}
