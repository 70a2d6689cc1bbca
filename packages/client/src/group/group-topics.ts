import { errorName } from "@sordini/base";
import { apis } from "@sordini/wire";
import { metadataRequest } from "../cluster/metadata-request.ts";
import { topicIdOf } from "../cluster/topic-ids.ts";
import { errorOf, isUnknownTopic } from "../errors.ts";
import { isFatal } from "../retries/fatal-errors.ts";
import { consumerTickMs, metadataMaxAgeMsDefault } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { CoordinatorChannel } from "./coordinator-channel.ts";
import type { Subscription } from "./subscription.ts";

interface GroupTopic {
  readonly topicId: string;
  readonly partitionCount: number;
  readonly isInternal: boolean;
}

/** A larger response is requested less often. */
const refreshMsPerPartition = 2;

/**
 * A group's topics as its coordinator knows them, for a member that matches patterns, resolves
 * topic ids or assigns partitions itself.
 */
export class GroupTopics {
  byName: ReadonlyMap<string, GroupTopic> = new Map();
  /** The topics of the other members, which the leader of a classic group watches too. */
  ofOtherMembers: readonly string[] = [];
  readonly #clock: Runtime["clock"];
  readonly #subscription: Subscription;
  #refreshAtMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Runtime["clock"], subscription: Subscription) {
    this.#clock = clock;
    this.#subscription = subscription;
  }

  /** The named topics and those that match a pattern, sorted. */
  get subscribed(): string[] {
    const matching = [...this.byName]
      .filter(([name, { isInternal }]) => !isInternal && this.#subscription.includes(name))
      .map(([name]) => name);
    return [...new Set([...this.#subscription.topics.keys(), ...matching])].sort();
  }

  get isStale(): boolean {
    return this.#clock.monotonicMs() >= this.#refreshAtMs;
  }

  /** Rejects if the member may not describe a topic that it has named. */
  async refresh(channel: CoordinatorChannel): Promise<void> {
    const { topics: named, pattern } = this.#subscription;
    const names = [...new Set([...named.keys(), ...this.ofOtherMembers])];
    const request = metadataRequest(pattern === "" ? names : null);
    const { topics } = await channel.send(apis.metadata, request);
    const byName = new Map<string, GroupTopic>();
    let delayMs = consumerTickMs;
    for (const topic of topics) {
      const { errorCode, errorMessage, isInternal, partitions } = topic;
      const name = topic.name ?? "";
      if (errorName(errorCode) === "TOPIC_AUTHORIZATION_FAILED" && named.has(name)) {
        throw errorOf(errorCode, errorMessage, { topic: name });
      }
      if (errorCode !== 0) {
        // Treating the topic as deleted would revoke its partitions.
        const error = errorOf(errorCode, errorMessage, { topic: name });
        const known = this.byName.get(name);
        if (known && !isFatal(error) && !isUnknownTopic(error)) byName.set(name, known);
        continue;
      }
      byName.set(name, {
        topicId: topicIdOf(topic),
        partitionCount: partitions.length,
        isInternal,
      });
      delayMs += partitions.length * refreshMsPerPartition;
    }
    this.byName = byName;
    this.#refreshAtMs = this.#clock.monotonicMs() + Math.min(delayMs, metadataMaxAgeMsDefault);
  }
}
