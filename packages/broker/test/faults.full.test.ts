import type { PartitionRef } from "@sordini/metadata";
import { type NodeId, Prng, randomBelow } from "@sordini/base";
import { expect, test } from "vitest";
import type { Sent } from "./client.ts";
import { TestCluster } from "./cluster.ts";

const brokerIds: readonly NodeId[] = [1, 2, 3];
const seeds = Array.from({ length: 40 }, (_, i) => i + 1);

/**
 * Runs a seeded sequence of kills, power losses, network partitions and controller outages under
 * load, and then heals everything. Every acknowledged record must be on every replica, exactly once
 * and at its offset (I16, I20, I23, I24; liveness L2, L3).
 */
test.each(seeds)("seed %i: nothing acknowledged is lost", async (seed) => {
  const run = await FaultRun.start(seed);
  for (let i = 0; i < 80; i++) await run.step();
  await run.heal();
  for (const ref of run.partitions) expect(await run.violations(ref)).toEqual([]);
  expect(run.acknowledged()).toBeGreaterThan(0);
});

interface Attempt {
  readonly value: string;
  readonly ref: PartitionRef;
  readonly sent: Sent;
}

class FaultRun {
  readonly cluster: TestCluster;
  readonly partitions: readonly PartitionRef[];
  readonly #rng: Prng;
  readonly #down = new Set<NodeId>();
  readonly #attempts: Attempt[] = [];

  private constructor(seed: number, cluster: TestCluster, topic: PartitionRef) {
    this.#rng = new Prng(seed);
    this.cluster = cluster;
    this.partitions = [topic, { ...topic, partition: 1 }];
  }

  static async start(seed: number): Promise<FaultRun> {
    const cluster = await TestCluster.start(brokerIds);
    const topic = await cluster.topic("flights", {
      partitions: 2,
      replicas: [1, 2, 3],
      configs: { "min.insync.replicas": "2" },
    });
    return new FaultRun(seed, cluster, topic);
  }

  acknowledged(): number {
    return this.#attempts.filter(({ sent }) => sent.responses.some((a) => "baseOffset" in a))
      .length;
  }

  async step(): Promise<void> {
    const { cluster } = this;
    const dice = randomBelow(this.#rng, 100);
    if (dice < 70) this.#produce();
    else if (dice < 75) await this.#stop((id) => cluster.killAndFence(id));
    else if (dice < 78) {
      await this.#stop((id) => {
        cluster.losePower(id);
        cluster.controller.fence(id);
      });
    } else if (dice < 86) await this.#restart();
    else if (dice < 90) cluster.network.cut(this.#anyBroker(), this.#anyBroker());
    else if (dice < 95) cluster.network.heal();
    else if (dice < 97) cluster.network.moveController(101 + randomBelow(this.#rng, 2));
    else cluster.controller.alterPartitions = dice === 97 ? "hold" : "respond";
    await cluster.time.advance(randomBelow(this.#rng, 30) / 10);
    if (dice % 10 === 0) await cluster.time.advance(randomBelow(this.#rng, 2000));
  }

  /** Ends all faults, restarts all brokers, and waits until every replica has caught up. */
  async heal(): Promise<void> {
    const { cluster } = this;
    cluster.network.heal();
    cluster.controller.alterPartitions = "respond";
    for (const id of [...this.#down]) await cluster.startBroker(id);
    const inSync = () => this.partitions.every((ref) => cluster.state(ref).isr.length === 3);
    await cluster.time.until(inSync, 60_000);
    await cluster.time.advance(6000); // Every produce request completes in this time.
  }

  /** Returns the violations on the current leader, and on two more after moving leadership. */
  async violations(ref: PartitionRef): Promise<readonly string[]> {
    const { cluster } = this;
    await cluster.at(cluster.state(ref).leader).produce(ref, ["last"]);
    const values = await cluster.at(cluster.state(ref).leader).read(ref);
    const found = this.#attempts
      .filter((attempt) => attempt.ref === ref)
      .flatMap((attempt) => violationOf(attempt, values) ?? []);
    if (new Set(values).size !== values.length) found.push("a record is stored twice");
    for (let i = 0; i < 2; i++) {
      cluster.controller.fence(cluster.state(ref).leader);
      await cluster.time.until(() => cluster.state(ref).isr.length === 3, 20_000);
      const { leader } = cluster.state(ref);
      const copy = await cluster.at(leader).read(ref);
      if (copy.join() !== values.join()) found.push(`broker ${leader} has a different log`);
    }
    return found;
  }

  #produce(): void {
    const ref = this.partitions[randomBelow(this.#rng, 2)] as PartitionRef;
    const { leader } = this.cluster.state(ref);
    const at = randomBelow(this.#rng, 10) === 0 ? this.#anyBroker() : leader;
    if (at < 0 || this.#down.has(at)) return;
    const value = `v${this.#attempts.length}`;
    const sent = this.cluster.at(at).send(ref, [value]);
    this.#attempts.push({ value, ref, sent });
  }

  async #stop(how: (id: NodeId) => void): Promise<void> {
    const id = this.#anyBroker();
    if (this.#down.has(id)) return;
    this.#down.add(id);
    how(id);
    await this.cluster.time.settle();
  }

  async #restart(): Promise<void> {
    const [id] = this.#down;
    if (id === undefined) return;
    this.#down.delete(id);
    await this.cluster.launch(id);
  }

  #anyBroker(): NodeId {
    return brokerIds[randomBelow(this.#rng, brokerIds.length)] as NodeId;
  }
}

function violationOf({ value, sent }: Attempt, values: readonly string[]): string | null {
  const [response, ...more] = sent.responses;
  if (response === undefined) return `${value} got no response`;
  if (more.length > 0) return `${value} got more than one response`;
  if ("error" in response || values[response.baseOffset] === value) return null;
  return `${value} was acknowledged at ${response.baseOffset} and is lost`;
}
