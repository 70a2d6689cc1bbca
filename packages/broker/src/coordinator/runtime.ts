import {
  type Crc32c,
  type Failure,
  failure,
  FairScheduler,
  isFailure,
  type Millis,
  type NodeId,
  quoted,
} from "@sordini/base";
import type { TopicPartition } from "@sordini/metadata";
import { coordinatorLoadWaitMsMax, slowRetryMs } from "../limits.ts";
import type { LeaderReplica } from "../replicas/leader-replica.ts";
import { BatchCodec, type BatchCodecOptions } from "./batch-codec.ts";
import { Conditions } from "../admission/conditions.ts";
import { InternalTopic, type InternalTopicOptions } from "./internal-topic.ts";
import { PendingCall } from "./pending-call.ts";
import { CoordinatorShard, type ShardOptions } from "./shard.ts";
import type { CoordinatorTypes, ImageOf, ShardHandler } from "./state-machine.ts";

/** The services that every coordinator needs from the broker. */
export interface CoordinatorPorts
  extends Pick<InternalTopicOptions, "view" | "client">,
    Pick<
      ShardOptions<never, never>,
      "clock" | "timers" | "wheel" | "log" | "sync" | "hasControllerSession" | "compareImages"
    > {
  readonly nodeId: NodeId;
  readonly crc32c: Crc32c;
}

/** The parts that differ between kinds of coordinator. */
export interface CoordinatorSpec<T extends CoordinatorTypes, H extends ShardHandler<T>>
  extends Pick<InternalTopicOptions, "topic">,
    Pick<BatchCodecOptions, "decompression">,
    Pick<
      ShardOptions<T, H>,
      "machine" | "accounting" | "createHandler" | "tooLargeError" | "isLinearizable"
    > {
  /** The word for a key in error messages, for example "group". */
  readonly keyName: string;
}

export interface ReadOptions {
  readonly timeoutMs: Millis;
  /** See `CoordinatorShard.read`. */
  readonly isLinearizable: boolean;
}

/**
 * Hosts one kind of coordinator on a broker. It runs a shard for each partition of the internal
 * topic that this broker leads, and routes each key to its shard
 * (docs/design/consumer-groups.md#coordinators).
 */
export class CoordinatorRuntime<T extends CoordinatorTypes, H extends ShardHandler<T>> {
  readonly #spec: CoordinatorSpec<T, H>;
  readonly #ports: CoordinatorPorts;
  readonly #topic: InternalTopic;
  readonly #codec: BatchCodec<T["record"]>;
  readonly #shards = new Map<number, CoordinatorShard<T, H>>();
  /** The requests that are waiting for a shard to load. */
  readonly #loading: Conditions;
  /** Runs one step of one loading shard in each event-loop tick. */
  readonly #steps: FairScheduler<object>;
  #lastCallId = 0;

  constructor(spec: CoordinatorSpec<T, H>, ports: CoordinatorPorts) {
    this.#spec = spec;
    this.#ports = ports;
    this.#topic = new InternalTopic({ ...ports, topic: spec.topic });
    this.#codec = new BatchCodec(spec.machine, { ...ports, decompression: spec.decompression });
    this.#loading = new Conditions(ports.wheel);
    this.#steps = new FairScheduler({ timers: ports.timers, costPerTick: 1 });
  }

  /** The shards on this broker by partition, including those that are still loading. */
  get shards(): ReadonlyMap<number, CoordinatorShard<T, H>> {
    return this.#shards;
  }

  /**
   * Returns the immutable image of a leader's shard, which has everything that the shard has
   * acknowledged and nothing beyond the high watermark. Undefined unless that shard is active.
   */
  committedImageOf(leader: LeaderReplica): ImageOf<T> | undefined {
    const shard = this.#shards.get(leader.ref.partition);
    const isActive = shard?.leader === leader && shard.checkActive() === null;
    return isActive ? shard.committedImage : undefined;
  }

  /** Starts a shard if `leader` is a partition of the internal topic and has none yet. */
  onLeader(leader: LeaderReplica): void {
    const { partition, topicId } = leader.ref;
    if (this.#ports.view.image.topicIds.get(this.#spec.topic.name) !== topicId) return;
    if (!this.#shards.has(partition)) this.#startShard(leader);
  }

  /** Resumes the requests that were waiting for a change in the cluster metadata. */
  onMetadata(): void {
    this.#topic.onMetadata();
    this.#loading.recheck();
  }

  /** Returns the broker that coordinates the key, creating the internal topic if necessary. */
  coordinatorOf(key: string, timeoutMs: Millis): Promise<NodeId | Failure> {
    return this.#topic.leaderOf(key, timeoutMs);
  }

  /** Returns the partition that stores the key, creating the internal topic if necessary. */
  async partitionOf(key: string, timeoutMs: Millis): Promise<TopicPartition | Failure> {
    for (;;) {
      const state = this.#topic.partitionOf(key);
      if (state !== undefined) return { topic: this.#spec.topic.name, partition: state.partition };
      const leader = await this.#topic.leaderOf(key, timeoutMs);
      if (typeof leader !== "number") return leader;
    }
  }

  /** Starts the timeout of a client request, which can then be passed to `submit`. */
  newCall<R = T["reply"]>(timeoutMs: Millis, principal?: string): PendingCall<R> {
    this.#lastCallId += 1;
    return new PendingCall(this.#ports.wheel, { id: this.#lastCallId, timeoutMs, principal });
  }

  /** Runs a client's command on the shard of its key, and replies to `call`. */
  async submit(command: T["command"], call: PendingCall<T["reply"]>): Promise<void> {
    const key = this.#spec.machine.keyOf(command);
    const shard = this.#find(key) ?? (await this.shardOf(key));
    if (call.isFinished) return call.skip();
    if (isFailure<CoordinatorShard<T, H>>(shard)) return call.respond(shard);
    await shard.submit(command, call);
  }

  /**
   * Returns the key's shard, NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS. It waits briefly for
   * a shard that is loading: most load faster than a client retries, and some clients handle the
   * error badly.
   */
  async shardOf(key: string): Promise<CoordinatorShard<T, H> | Failure> {
    await this.#loading.until(() => this.#find(key) !== null, coordinatorLoadWaitMsMax);
    const found = this.#find(key);
    if (found !== null) return found;
    const message = `The coordinator is still loading ${this.#spec.keyName} ${quoted(key)}; retry`;
    return failure("COORDINATOR_LOAD_IN_PROGRESS", message);
  }

  /** Returns the committed state of the key's shard. */
  async read(key: string, options: ReadOptions): Promise<T["state"] | Failure> {
    const shard = this.#find(key) ?? (await this.shardOf(key));
    return isFailure<CoordinatorShard<T, H>>(shard) ? shard : this.#read(shard, options);
  }

  /** Returns the committed state of one partition of the internal topic. */
  async readPartition(partition: number, options: ReadOptions): Promise<T["state"] | Failure> {
    const shard = this.shardAt(partition);
    return isFailure<CoordinatorShard<T, H>>(shard) ? shard : this.#read(shard, options);
  }

  /** Returns the shard of one partition, which may still be loading, or NOT_COORDINATOR. */
  shardAt(partition: number): CoordinatorShard<T, H> | Failure {
    const shard = this.#shards.get(partition);
    if (shard !== undefined) return shard;
    const message = `This broker does not lead ${this.#spec.topic.name}-${partition}`;
    return failure("NOT_COORDINATOR", message);
  }

  /** The read needs a timeout, because an isolated broker may never confirm its leadership. */
  #read(shard: CoordinatorShard<T, H>, options: ReadOptions): Promise<T["state"] | Failure> {
    const call = this.newCall<T["state"]>(options.timeoutMs);
    void shard.read(options).then((state) => call.respond(state));
    return call.reply;
  }

  #startShard(leader: LeaderReplica): void {
    const { partition } = leader.ref;
    const shard: CoordinatorShard<T, H> = new CoordinatorShard(leader, {
      ...this.#ports,
      ...this.#spec,
      codec: this.#codec,
      steps: this.#steps,
      onLoaded: () => this.#loading.recheck(),
      onUnreadable: () => {
        this.#ports.timers.after(slowRetryMs, () => {
          if (this.#shards.get(partition) !== shard) return;
          shard.detach();
          this.#startShard(leader);
        });
      },
      onEnded: () => {
        this.#shards.delete(partition);
        this.#loading.recheck();
      },
    });
    this.#shards.set(partition, shard);
    shard.start();
  }

  /** Returns null if the shard is loading or about to start. */
  #find(key: string): CoordinatorShard<T, H> | Failure | null {
    const { partition = -1, leader = -1 } = this.#topic.partitionOf(key) ?? {};
    const shard = this.#shards.get(partition);
    if (shard !== undefined) return shard.isLoading ? null : shard;
    // The metadata can name this broker as the leader before its replica has taken that role.
    if (leader === this.#ports.nodeId) return null;
    const message = `This broker is not the coordinator of ${this.#spec.keyName} ${quoted(key)}`;
    return failure("NOT_COORDINATOR", message);
  }
}
