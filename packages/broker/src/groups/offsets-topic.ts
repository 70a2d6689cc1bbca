import { type Failure, failure, isFailure, type Millis, type NodeId } from "@sordini/base";
import { type CreateTopics, type PartitionState, topicByName } from "@sordini/metadata";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { ControllerClient } from "../controller/controller-client.ts";
import type { DeadlineWheel } from "../admission/deadlines.ts";
import { coordinatorWaitMsMax, groupBatchBytesMax, offsetsTopicCreationMsMax } from "../limits.ts";
import { Conditions } from "./conditions.ts";

export interface OffsetsTopicOptions {
  readonly view: ClusterView;
  readonly client: Pick<ControllerClient, "submit">;
  readonly wheel: DeadlineWheel;
}

/** Where groups are kept: whoever leads a group's partition coordinates it. */
export const offsetsTopic = "__consumer_offsets";

/** Finds the partitions of `__consumer_offsets`, and creates them when somebody needs them. */
export class OffsetsTopic {
  readonly #options: OffsetsTopicOptions;
  /** Whoever comes meanwhile waits for the same. */
  #creation: Promise<Failure | null> | null = null;
  readonly #news: Conditions;

  constructor(options: OffsetsTopicOptions) {
    this.#options = options;
    this.#news = new Conditions(options.wheel);
  }

  /** The partition of a group; undefined while there is no such topic. */
  partitionOf(groupId: string): PartitionState | undefined {
    const topic = topicByName(this.#options.view.image, offsetsTopic);
    return topic?.partitions.get(partitionOfGroup(groupId, topic.partitions.size));
  }

  async leaderOf(groupId: string, timeoutMs: Millis): Promise<NodeId | Failure> {
    if (this.partitionOf(groupId) === undefined) {
      this.#creation ??= this.#create().finally(() => (this.#creation = null));
      const failed = await this.#creation;
      if (failed !== null) return failed;
    }
    const isLed = () => (this.partitionOf(groupId)?.leader ?? -1) >= 0;
    await this.#news.until(isLed, Math.min(timeoutMs, coordinatorWaitMsMax));
    const { leader = -1, partition = -1 } = this.partitionOf(groupId) ?? {};
    if (leader >= 0) return leader;
    const what = partition < 0 ? "has yet to be known here" : "has no leader";
    return failure("COORDINATOR_NOT_AVAILABLE", `${offsetsTopic} ${what}: ask again soon`);
  }

  /** The metadata has changed. */
  onNews(): void {
    this.#news.look();
  }

  async #create(): Promise<Failure | null> {
    const { view, client } = this.#options;
    const timeoutMs = offsetsTopicCreationMsMax;
    const reply = await client.submit(creationOf(view), timeoutMs);
    const [created] = isFailure(reply) ? [reply] : reply.topics;
    if (created === undefined || !isFailure(created)) return null;
    if (created.error === "TOPIC_ALREADY_EXISTS") return null;
    const advice =
      created.error === "INVALID_REPLICATION_FACTOR"
        ? " (offsets.topic.replication.factor says how many replicas it has)"
        : "";
    const what = `${offsetsTopic} cannot be created yet: ${created.message}${advice}`;
    return failure("COORDINATOR_NOT_AVAILABLE", what);
  }
}

/**
 * All is said here and nothing left to the controllers' defaults: one of a version that knows
 * nothing of groups refuses the policy, and creates no topic that would lose offsets.
 */
function creationOf(view: ClusterView): CreateTopics {
  const configs = {
    "cleanup.policy": "compact",
    "compression.type": "producer",
    "segment.bytes": String(view.setting("offsets.topic.segment.bytes")),
    // A group is one record: a limit that is meant for what clients send would keep it small.
    "max.message.bytes": String(groupBatchBytesMax),
    // What was said last under a key stays, however old it is.
    "retention.ms": "-1",
    "retention.bytes": "-1",
  };
  const topic = {
    name: offsetsTopic,
    partitions: view.setting("offsets.topic.num.partitions"),
    replicationFactor: view.setting("offsets.topic.replication.factor"),
    assignments: [],
    configs: Object.entries(configs).map(([key, value]) => ({ key, value })),
  };
  return { kind: "createTopics", topics: [topic], validateOnly: false };
}

/** The number of a group's partition, as Kafka finds it: by Java's hash of a text. */
export function partitionOfGroup(groupId: string, partitions: number): number {
  let hash = 0;
  for (let i = 0; i < groupId.length; i++) hash = (Math.imul(hash, 31) + groupId.charCodeAt(i)) | 0;
  return hash === minInt32 ? 0 : Math.abs(hash) % partitions;
}

const minInt32 = -0x8000_0000;
