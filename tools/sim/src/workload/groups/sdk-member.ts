import {
  type ConsumedRecord,
  type Consumer,
  RetryAfter,
  SordiniError,
  type TopicPartition,
} from "@sordini/client";
import type { Chance } from "@sordini/toolkit/chance";
import type { Incarnations } from "../../checkers/groups/incarnations.ts";
import type { Processing, Tenure } from "../../checkers/groups/processing.ts";
import { rackOf } from "../../cluster/shape.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { createSdk } from "../sdk-client.ts";
import { permanentTopic } from "../topics.ts";

export interface SdkMemberOptions {
  readonly cluster: SimCluster;
  readonly groupId: string;
  readonly chance: Chance;
  readonly incarnations: Incarnations;
  readonly processingOf: (partition: number) => Processing;
  readonly logStartOf: (partition: number) => number;
}

const plannedFailure = new Error("The handler fails on purpose");

/** One process of a service in a group. It uses either a loop or concurrent handlers. */
export class SdkMember {
  readonly process: SimProcess;
  readonly consumer: Consumer;
  hasEnded = false;
  /** Called when a record has been processed. */
  onProcessed: ((partition: number) => void) | null = null;
  readonly #options: SdkMemberOptions;
  readonly #tenures = new Map<number, Tenure & { busy: number }>();
  readonly #stop = new AbortController();
  /** The fraction of records whose processing is slow. */
  readonly #slowFraction: number;

  constructor(options: SdkMemberOptions) {
    const { cluster, groupId, chance } = options;
    this.#options = options;
    this.#slowFraction = chance.pick([0.02, 0.3]);
    this.process = cluster.newClient();
    this.consumer = createSdk(cluster, this.process, {
      requestTimeoutMs: 2_000,
      worksWithKafka: true,
    }).consumer({
      group: groupId,
      from: "earliest",
      autoCommitMs: chance.pick([30, 300, 1_000]),
      fetchBytes: chance.pick([1_000, 1 << 20]),
      rack: rackOf(cluster.shape, this.process.nodeId) ?? "",
      onAssigned: (partitions) => this.#onAssigned(partitions),
      onRevoked: (partitions) => this.#onRevoked(partitions),
      onLost: () => cluster.counts.add("SDK members that lost their partitions"),
    });
    void this.#serve();
  }

  /** Shuts down gracefully, as after SIGTERM. */
  stop(): void {
    this.process.run(() => this.#stop.abort(new SordiniError("CLIENT_CLOSED", "stopped")));
  }

  kill(): void {
    const { cluster, chance } = this.#options;
    if (this.hasEnded) return;
    this.hasEnded = true;
    this.process.kill();
    cluster.network.ended(this.process, chance.pick(["reset", "silent"] as const));
  }

  async #serve(): Promise<void> {
    const { cluster, chance } = this.#options;
    const { signal } = this.#stop;
    try {
      if (chance.isHit(0.5)) await this.#loop();
      else {
        const options = {
          concurrency: 3,
          orderBy: chance.pick(["key", "partition"] as const),
          retry: { attempts: Infinity, backoffMs: 100 },
          onError: (error: unknown) => {
            if (error !== plannedFailure) throw error;
          },
          signal,
        };
        await this.consumer.run(permanentTopic, (record) => this.#handle(record), options);
      }
    } catch (error) {
      const isExpected =
        error === signal.reason || (error instanceof SordiniError && error.retriable);
      if (!isExpected) cluster.world.fail(error);
    }
    this.kill();
  }

  async #loop(): Promise<void> {
    const { cluster, chance, processingOf } = this.#options;
    for await (const record of this.consumer.subscribe(permanentTopic, {
      signal: this.#stop.signal,
    })) {
      const { partition, offset } = record;
      const tenure = this.#tenureOf(partition);
      await this.#work(record);
      // A classic group refuses commits during parts of a rebalance, so many should meet one.
      if (!chance.isHit(cluster.shape.looksLikeKafka3 ? 0.5 : 0.02)) continue;
      const acknowledged = processingOf(partition).committing(tenure, offset + 1);
      await this.consumer.commit().then(acknowledged, (error: SordiniError) => {
        if (error.code !== "FENCED_MEMBER_EPOCH") throw error;
      });
    }
  }

  /** Some records wait for retries, so that members inherit notes of later, finished ones. */
  #handle(record: ConsumedRecord): Promise<void> {
    const { chance } = this.#options;
    if (record.offset % 16 !== 3 || chance.isHit(0.4)) return this.#work(record);
    throw chance.isHit(0.5) ? plannedFailure : new RetryAfter(chance.between(0, 300));
  }

  async #work({ partition, offset, key }: ConsumedRecord): Promise<void> {
    const { cluster, chance, processingOf, logStartOf } = this.#options;
    const tenure = this.#tenureOf(partition);
    if (key !== null) {
      const call = { key: Buffer.from(key).toString(), offset, logStart: logStartOf(partition) };
      processingOf(partition).started(tenure, call);
    }
    tenure.busy += 1;
    try {
      if (chance.isHit(this.#slowFraction)) await this.#processSlowly(partition);
    } finally {
      tenure.busy -= 1;
    }
    processingOf(partition).finished(offset);
    cluster.counts.add("records processed by SDK members");
    this.onProcessed?.(partition);
  }

  /** Processes a record slowly, and checks that no commit passes it in the meantime. */
  async #processSlowly(partition: number): Promise<void> {
    const { chance, processingOf, logStartOf } = this.#options;
    await this.process.sleep(chance.within(0, 300));
    if (!chance.isHit(0.3)) return;
    const [committed] = await this.consumer.committed([{ topic: permanentTopic, partition }]);
    const offset = committed?.offset ?? 0;
    processingOf(partition).reached({ offset, logStart: logStartOf(partition) });
  }

  #onAssigned(partitions: readonly TopicPartition[]): void {
    const { incarnations, processingOf, logStartOf } = this.#options;
    const { id = "", epoch = 0 } = this.consumer.member ?? {};
    const incarnation = incarnations.of(id);
    for (const topicPartition of partitions) {
      const { partition } = topicPartition;
      const tenure = { name: `member ${this.process.nodeId}`, incarnation, epoch, busy: 0 };
      const offset = this.consumer.position(topicPartition) ?? 0;
      this.#tenures.set(partition, tenure);
      processingOf(partition).assigned(tenure, { offset, logStart: logStartOf(partition) });
    }
  }

  #onRevoked(partitions: readonly TopicPartition[]): void {
    for (const { partition } of partitions) {
      const { name, busy, incarnation } = this.#tenureOf(partition);
      const epoch = this.consumer.member?.epoch ?? 0;
      this.#options.processingOf(partition).held({ name, incarnation, epoch });
      if (busy > 0) this.#options.processingOf(partition).revokedTooEarly(name);
      this.#tenures.delete(partition);
    }
  }

  #tenureOf(partition: number) {
    const tenure = this.#tenures.get(partition);
    if (tenure !== undefined) return tenure;
    throw new Error(`I39: member ${this.process.nodeId} does not have partition ${partition}`);
  }
}
