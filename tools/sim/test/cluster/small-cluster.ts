import { topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import type { StateChecker } from "../../src/checkers/cluster-view.ts";
import { drawShape } from "../../src/cluster/draw-shape.ts";
import type { Shape } from "../../src/cluster/shape.ts";
import { SimCluster, type SimPipeline } from "../../src/cluster/sim-cluster.ts";
import { instantIo } from "../../src/cluster/sim-disk.ts";
import { permanentTopic, Topics } from "../../src/workload/topics.ts";
import { World } from "../../src/world/world.ts";

/** Three controllers and three separate brokers, with one partition that all brokers hold. */
const defaults: Partial<Shape> = {
  controllers: 3,
  spareControllers: 0,
  brokers: 3,
  hosts: 0,
  looksLikeKafka3: false,
  combined: false,
  replicationFactor: 3,
  minInsync: 1,
  partitions: 1,
  durability: "fsync",
  raftLoss: 0,
  delayedCallFraction: 0,
  moveIntervalMs: 0,
  syncMs: { min: 0.1, max: 0.5, spike: 0, spikeProbability: 0 },
  ioMs: instantIo,
};

/** A simulated cluster, by default without checkers, for tests that need a running cluster. */
export class SmallCluster {
  readonly world: World;
  readonly cluster: SimCluster;

  constructor(
    shape: Partial<Shape> = {},
    pipeline: SimPipeline = {},
    checkers: readonly StateChecker[] = [],
  ) {
    this.world = new World({ seed: 1, afterEvent: () => this.cluster.afterEvent() });
    this.cluster = new SimCluster({
      world: this.world,
      shape: { ...drawShape(new Chance(1), { hasStore: false }), ...defaults, ...shape },
      checkers: () => checkers,
      trace: false,
      pipeline,
    });
  }

  /** Returns a running cluster whose topic exists and has every replica in sync. */
  static async started(
    shape: Partial<Shape> = {},
    pipeline: SimPipeline = {},
    checkers: readonly StateChecker[] = [],
  ): Promise<SmallCluster> {
    const small = new SmallCluster(shape, pipeline, checkers);
    small.cluster.startFirst();
    void new Topics(small.cluster).createPermanent();
    const { brokers, replicationFactor } = small.cluster.shape;
    await small.until(() => small.isr().length === Math.min(brokers, replicationFactor));
    return small;
  }

  /** Returns the ISR of the topic's first partition. */
  isr(): readonly number[] {
    const topic = topicByName(this.cluster.image, permanentTopic);
    return topic?.partitions.get(0)?.isr ?? [];
  }

  /** Advances virtual time. Rejects if the run fails in the meantime. */
  async pass(forMs: number): Promise<void> {
    await this.world.run(this.world.nowMs + forMs);
  }

  /** Runs until the condition holds. Rejects after one virtual minute. */
  async until(condition: () => boolean, withinMs = 60_000): Promise<void> {
    if (condition() || (await this.world.run(this.world.nowMs + withinMs, condition))) return;
    throw new Error(
      `the condition did not hold in ${withinMs} virtual ms: ${condition.toString()}`,
    );
  }
}
