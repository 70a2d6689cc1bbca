import {
  type Budget,
  coordinatorBatchBytesMax,
  type Failure,
  failure,
  isFailure,
  type Millis,
  type Offset,
} from "@sordini/base";
import { schemasTopic } from "@sordini/model/schemas";
import {
  emptyImage,
  type RegistryCommand,
  type RegistryContext,
  type RegistryImage,
  registryKey,
  registryStateMachine,
  type RegistryTypes,
  type ReplyTo,
  subjectBytes,
} from "@sordini/coordinators/schemas";
import { topicByName } from "@sordini/metadata";
import type { Compression } from "@sordini/records";
import { CoordinatorRuntime } from "../coordinator/runtime.ts";
import type { CoordinatorShard } from "../coordinator/shard.ts";
import type { ShardHandler } from "../coordinator/state-machine.ts";
import { internalTimeoutMs } from "../limits.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { SchemaRegistryPorts } from "./api.ts";
import { findTopicProblem, schemasTopicSpec } from "./topic.ts";
import { createStateBudget } from "../quotas/budgets.ts";
import type { Call } from "../admission/caller.ts";

export interface RegistryStoreOptions extends SchemaRegistryPorts {
  /** Other registries may compress their batches. */
  readonly compression: Compression;
  /** The memory that this broker can spare for the registry, whatever the setting allows. */
  readonly memoryBytesMax?: number;
}

type Handler = ShardHandler<RegistryTypes>;
type Shard = CoordinatorShard<RegistryTypes, Handler>;

/** Runs the registry's state machine on `_schemas`, which does not exist before the first write. */
export class RegistryStore {
  readonly budget: Budget;
  readonly #options: RegistryStoreOptions;
  readonly #runtime: CoordinatorRuntime<RegistryTypes, Handler>;

  constructor(options: RegistryStoreOptions) {
    this.#options = options;
    this.budget = createStateBudget(() => this.context().bytesMax);
    this.#runtime = new CoordinatorRuntime<RegistryTypes, Handler>(
      {
        topic: schemasTopicSpec(options.view),
        keyName: "schema registry",
        machine: registryStateMachine,
        accounting: {
          budgets: [this.budget],
          entryOf: (record) => ("subject" in record ? record.subject : null),
          usageOf: ({ image }, subject) => [subjectBytes(image, subject)],
        },
        createHandler: () => ({
          context: (nextOffset, principal) => ({
            ...this.context(nextOffset),
            portion: this.budget.portionOf(principal),
          }),
          onLoaded: () => undefined,
          onStopped: () => undefined,
        }),
        tooLargeError: () => "SCHEMA_TOO_LARGE",
        isLinearizable: true,
        decompression: { compression: options.compression, bytesMax: coordinatorBatchBytesMax },
      },
      options,
    );
  }

  onLeader(leader: LeaderReplica): void {
    if (leader.ref.partition === 0 && !leader.config.isImporting) this.#runtime.onLeader(leader);
  }

  onMetadata(): void {
    this.#runtime.onMetadata();
  }

  get isStrict(): boolean {
    return this.#options.view.setting("sordini.schema.registry.strict");
  }

  context(nextOffset: Offset = 0): RegistryContext {
    const { view, memoryBytesMax = Number.POSITIVE_INFINITY } = this.#options;
    const bytesMax = Math.min(view.setting("sordini.schema.registry.max.bytes"), memoryBytesMax);
    return { nextOffset, bytesMax, topicProblem: findTopicProblem(view) };
  }

  /** Returns an image with every change that any broker acknowledged before this call. */
  async read(timeoutMs: Millis): Promise<RegistryImage | Failure> {
    const { view, sync } = this.#options;
    if (!view.isCaughtUp) return unavailable("This broker is starting");
    if (this.#topicId === undefined) {
      // Another broker may have created the topic and stored a schema a moment ago.
      const isCurrent = await sync.barrier(Math.min(timeoutMs, internalTimeoutMs));
      if (!isCurrent) return unavailable("This broker cannot reach the active controller");
      if (this.#topicId === undefined) return emptyImage;
    }
    const shard = await this.#shard();
    if (isFailure<Shard>(shard)) return shard;
    const state = await this.#runtime.readPartition(0, { timeoutMs, isLinearizable: true });
    return isFailure(state) ? state : state.image;
  }

  /**
   * Returns the reply to a command that would write nothing in this image, and otherwise null. Such
   * a command needs no further checks, and must not create the topic.
   */
  replyWithoutWriting<C extends RegistryCommand>(
    image: RegistryImage,
    command: C,
  ): ReplyTo<C> | Failure | null {
    const { batch, reply } = registryStateMachine.plan({ image }, command, this.context());
    return batch === null ? reply : null;
  }

  /** Runs a command, and resolves after its commit. It creates the topic if necessary. */
  async write<C extends RegistryCommand>(
    command: C,
    { caller, timeoutMs }: Call,
  ): Promise<ReplyTo<C> | Failure> {
    const leader = await this.#runtime.coordinatorOf(registryKey, timeoutMs);
    if (typeof leader !== "number") return leader;
    const shard = await this.#shard();
    if (isFailure<Shard>(shard)) return shard;
    const call = this.#runtime.newCall(timeoutMs, caller.principal);
    void shard.submit(command, call);
    return call.reply;
  }

  get #topicId(): string | undefined {
    return topicByName(this.#options.view.image, schemasTopic)?.topicId;
  }

  /** Returns the loaded shard. This broker may have led the partition since before it was used. */
  async #shard(): Promise<Shard | Failure> {
    const topicId = this.#topicId ?? "";
    const leader = leaderReplicaOf(this.#options.partitions.get({ topicId, partition: 0 }));
    if (leader?.config.isImporting) return unavailable("It is being restored");
    if (leader !== null) this.onLeader(leader);
    const shard = await this.#runtime.shardOf(registryKey);
    if (!isFailure<Shard>(shard)) return shard;
    const message =
      shard.error === "NOT_COORDINATOR"
        ? `This broker does not lead ${schemasTopic}, which stores the schema registry`
        : "The schema registry is still loading; retry";
    return failure(shard.error, message);
  }
}

function unavailable(reason: string): Failure {
  const message = `The schema registry is not available. ${reason}; retry.`;
  return failure("COORDINATOR_NOT_AVAILABLE", message);
}
