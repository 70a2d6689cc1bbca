import type { Millis } from "@sordini/base";
import type { apis } from "@sordini/wire";
import type { Response } from "../connection/request.ts";
import { errorOf, isUnknownTopic, type SordiniError } from "../errors.ts";
import { isFatal, warnIfUnexpected } from "../retries/fatal-errors.ts";
import { deletedTopicIdleMs, lagMsMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { PartitionDescription } from "../types/topic-admin.ts";
import { topicIdOf } from "./topic-ids.ts";

export interface TopicInfo {
  readonly name: string;
  readonly topicId: string;
  /** Indexed by partition number. */
  readonly partitions: readonly PartitionInfo[];
}

export interface PartitionInfo
  extends Omit<PartitionDescription, "leader" | "elr" | "lastKnownElr" | "adding" | "removing"> {
  /** -1 while there is no leader. */
  readonly leaderId: number;
}

/** The metadata log offset that a response reflected, and when the response arrived. */
interface AsOf {
  readonly metadataOffset: number;
  readonly atMs: Millis;
}

/**
 * Merges Metadata responses into what the client knows of its topics. Brokers may lag, so a leader
 * is never replaced by one with an older epoch, and a recreated topic not by its predecessor.
 */
export class TopicCache {
  readonly #runtime: Runtime;
  readonly #missing = new Map<string, SordiniError>();
  /** The time since which each deleted topic has been unused. */
  readonly #unusedSinceMs = new Map<string, Millis>();
  readonly #topics = new Map<string, TopicInfo>();
  /**
   * The last known state of topics that a broker has since reported as missing. A lagging broker
   * may return them again with stale leaders.
   */
  readonly #reportedMissing = new Map<string, TopicInfo>();
  /** For each topic, the response that its id came from. */
  readonly #asOf = new Map<string, AsOf>();

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  get(name: string): TopicInfo | undefined {
    return this.#topics.get(name);
  }

  /** Returns the error with which a broker has reported the topic as missing. */
  errorOf(name: string): SordiniError | undefined {
    return this.#missing.get(name);
  }

  markUsed(name: string): void {
    this.#unusedSinceMs.delete(name);
  }

  /** Returns the deleted topics that have been unused for long. Call it after each refresh. */
  findUnused(nowMs: Millis): string[] {
    const unused: string[] = [];
    for (const [name, error] of this.#missing) {
      if (!isUnknownTopic(error)) continue;
      const sinceMs = this.#unusedSinceMs.get(name);
      if (sinceMs === undefined) this.#unusedSinceMs.set(name, nowMs);
      else if (nowMs - sinceMs >= deletedTopicIdleMs) unused.push(name);
    }
    return unused;
  }

  forget(name: string): void {
    this.#topics.delete(name);
    this.#missing.delete(name);
    this.#reportedMissing.delete(name);
    this.#asOf.delete(name);
    this.#unusedSinceMs.delete(name);
  }

  apply(response: Response<typeof apis.metadata>): void {
    const { metadataOffset = 0 } = response;
    for (const topic of response.topics) {
      const { errorCode, errorMessage } = topic;
      const name = topic.name ?? "";
      const topicId = topicIdOf(topic);
      if (this.#isOutdated({ name, topicId }, metadataOffset)) continue;
      if (errorCode === 0) {
        this.#missing.delete(name);
        this.#unusedSinceMs.delete(name);
        this.store(this.#newest({ name, topicId, partitions: topic.partitions.map(toInfo) }));
        this.#reportedMissing.delete(name);
        this.#asOf.set(name, { metadataOffset, atMs: this.#runtime.clock.monotonicMs() });
      } else {
        const known = this.#topics.get(name);
        const error = errorOf(errorCode, errorMessage, { topic: name });
        if (!isFatal(error) && !isUnknownTopic(error)) {
          warnIfUnexpected(this.#runtime, error);
          // Callers take a topic that has left the cache for deleted.
          if (known !== undefined) continue;
        }
        if (known !== undefined) this.#reportedMissing.set(name, known);
        this.#topics.delete(name);
        this.#missing.set(name, error);
      }
    }
  }

  /** Caches the topic, and logs the partitions whose leader has changed. */
  store(info: TopicInfo): void {
    const { log } = this.#runtime;
    const before = this.#topics.get(info.name);
    this.#topics.set(info.name, info);
    if (log === undefined || before?.topicId !== info.topicId) return;
    for (const { partition, leaderId, leaderEpoch } of info.partitions) {
      const previousLeaderId = before.partitions[partition]?.leaderId ?? leaderId;
      if (previousLeaderId === leaderId) continue;
      const fields = { topic: info.name, partition, leaderId, leaderEpoch, previousLeaderId };
      log.debug(fields, "The leader of a partition changed");
    }
  }

  /**
   * Detects a response from a lagging broker that does not yet know that the topic was recreated.
   * Trusting it would switch to the old topic and then restart the new one from its beginning. The
   * check expires after `lagMsMax`, since a lower offset may also mean a rebuilt cluster.
   */
  #isOutdated({ name, topicId }: Pick<TopicInfo, "name" | "topicId">, offset: number): boolean {
    const known = this.#lastKnown(name);
    const asOf = this.#asOf.get(name);
    if (known === undefined || known.topicId === topicId || asOf === undefined) return false;
    const isRecent = this.#runtime.clock.monotonicMs() - asOf.atMs < lagMsMax;
    return isRecent && offset > 0 && offset < asOf.metadataOffset;
  }

  #newest(received: TopicInfo): TopicInfo {
    const { name, topicId } = received;
    const known = this.#lastKnown(name);
    const before = known?.topicId === topicId ? known.partitions : [];
    const partitions = received.partitions
      .toSorted((a, b) => a.partition - b.partition)
      .map((partition, index) => {
        const old = before[index];
        return old !== undefined && old.leaderEpoch > partition.leaderEpoch ? old : partition;
      });
    return { name, topicId, partitions };
  }

  #lastKnown(name: string): TopicInfo | undefined {
    return this.#topics.get(name) ?? this.#reportedMissing.get(name);
  }
}

function toInfo(
  received: Response<typeof apis.metadata>["topics"][number]["partitions"][number],
): PartitionInfo {
  const { partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes } = received;
  return {
    partition: partitionIndex,
    leaderId,
    leaderEpoch,
    replicas: replicaNodes,
    isr: isrNodes,
  };
}
