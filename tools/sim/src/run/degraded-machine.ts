import { type Millis, type NodeId, shuffled } from "@sordini/base";
import { brokersOf, hostOf, partitionsOf, topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { checkNoneDegraded, checkWriteTime } from "../checkers/write-liveness.ts";
import { hasManyPartitions } from "../cluster/many-partitions.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import {
  endDegradation,
  type Degradation,
  degradations,
  degradationNames,
  type Victim,
} from "../faults/degradation-faults.ts";
import { overload } from "../faults/overload-faults.ts";
import { createSdk } from "../workload/sdk-client.ts";
import { isLive } from "../checkers/definitions.ts";

const topic = "liveness";
const writeIntervalMs = 400;
/** How soon after its fault has ended a broker must be back in the ISR (L16). */
const rejoinMsMax = 20_000;

/**
 * A late phase of a run: one machine of the recovered cluster degrades, or all disks become
 * slow. It needs a cluster that can spare any one node. A run that has retired a node skips it,
 * because a second faulty node could leave the quorum without a majority.
 */
export async function checkDegradedMachine(cluster: SimCluster): Promise<void> {
  const { world, shape, image } = cluster;
  const brokers = brokersOf(image).filter((each) => isLive(each) && each.mode === undefined);
  const isComplete = cluster.nodes().length === cluster.machines.size;
  const { voters } = cluster.voters;
  // A controller that has lost its disk has no vote until an operator replaces it.
  const canAllVote = voters.every(
    ({ nodeId, directoryId }) => cluster.controllerAt(nodeId)?.self.directoryId === directoryId,
  );
  const hasSpareVoter = !shape.combined || (voters.length >= 3 && canAllVote);
  // A short replica.lag.time.max.ms would shrink the ISR before any broker could be degraded.
  if (shape.replicaLagMs < 5_000 || hasManyPartitions(shape)) return;
  if (brokers.length < 3 || !isComplete || !hasSpareVoter) return;
  const chance = new Chance(world.stream("degraded machine"));
  const candidates = shuffled(chance.rng, brokers);
  // The replicas span as many hosts as possible, as those that the controller places do (I71).
  const onePerHost = new Map(candidates.map((each) => [hostOf(each), each])).values();
  const replicas = [...new Set([...onePerHost, ...candidates])]
    .slice(0, 3)
    .map((each) => each.brokerId);
  const [nodeId, peerId] = replicas as [NodeId, NodeId];
  const writes = new TimedWrites(cluster);
  await writes.prepare(replicas);
  // The victim must stay in this ISR of two (I74).
  const pair = [{ partition: 0, replicas: [peerId, nodeId] }];
  const config = { "min.insync.replicas": "1" };
  await writes.complete(
    writes.sdk.admin().createTopics([{ name: "liveness-pair", assignments: pair, config }]),
  );
  const degradation = chance.pick([...degradationNames, null]);
  cluster.counts.add("liveness checks with a degraded machine");
  if (degradation === null) {
    await writes.withAllDisksSlow(300);
    return writes.withIdleSlowDisk(nodeId);
  }
  await writes.withDegradation(degradation, { nodeId, peerId });
  endDegradation(cluster, { nodeId, peerId });
  await writes.awaitRecovery(rejoinMsMax);
}

/** An SDK producer that writes to a partition on each of three leaders, and checks the times. */
export class TimedWrites {
  readonly sdk: ReturnType<typeof createSdk>;
  readonly #cluster: SimCluster;
  readonly #producer: ReturnType<TimedWrites["sdk"]["producer"]>;

  constructor(cluster: SimCluster, process = cluster.newClient()) {
    this.#cluster = cluster;
    this.sdk = createSdk(cluster, process);
    // The cluster of a run may have no capacity left for the state of another producer.
    this.#producer = this.sdk.producer({ idempotent: false });
  }

  get partitions() {
    const found = topicByName(this.#cluster.image, topic);
    return found === undefined ? [] : partitionsOf(found);
  }

  /** Creates the topic on these brokers, and writes to it once. */
  async prepare(brokers: readonly NodeId[], minInsync = 2): Promise<void> {
    const assignments = brokers.map((_, partition) => {
      return { partition, replicas: [...brokers.slice(partition), ...brokers.slice(0, partition)] };
    });
    const config = { "min.insync.replicas": `${minInsync}` };
    await this.complete(this.sdk.admin().createTopics([{ name: topic, assignments, config }]));
    await this.complete(this.write());
    await this.awaitRecovery();
  }

  /** Starts the fault, and writes for 12 s. Returns the longest write's time. */
  async withDegradation(degradation: Degradation, victim: Victim): Promise<Millis> {
    const { world, shape, active } = this.#cluster;
    const description = `${degradation} on n${victim.nodeId} (peer n${victim.peerId})`;
    const hitsController = [victim.nodeId, victim.peerId].some((id) => id === active?.nodeId);
    const canSilence = hitsController && degradation === "long one-way cut";
    const silenceMs = canSilence ? shape.controller.sessionTimeoutMs : 0;
    const fault = { description, atMs: world.nowMs, silenceMs };
    world.note(`FAULT ${description}`);
    degradations[degradation](this.#cluster, victim);
    let longestMs = 0;
    while (world.nowMs < fault.atMs + 12_000) {
      const startMs = world.nowMs;
      await this.complete(this.write(), () =>
        checkWriteTime(fault, { startMs, nowMs: world.nowMs }),
      );
      longestMs = Math.max(longestMs, world.nowMs - startMs);
      await world.run(world.nowMs + writeIntervalMs);
    }
    return longestMs;
  }

  /** Slows down the disks of all brokers, and checks that writes continue on all of them. */
  async withAllDisksSlow(byMs: Millis): Promise<void> {
    const cluster = this.#cluster;
    cluster.world.note("FAULT all disks are slow");
    for (const id of cluster.brokerIds) cluster.node(id).disk.slowDown(byMs);
    for (const endMs = cluster.nowMs + 6_000; cluster.nowMs < endMs;) {
      await this.complete(this.write(), () =>
        checkNoneDegraded(cluster.image, "all disks are slow"),
      );
    }
    for (const id of cluster.brokerIds) cluster.node(id).disk.recover();
  }

  /** Overloads all nodes, and checks that writes continue and that nothing else happens (I100). */
  async withOverload(chance: Chance): Promise<void> {
    const cluster = this.#cluster;
    const describe = () => {
      const live = brokersOf(cluster.image)
        .filter(isLive)
        .map(({ brokerId }) => brokerId);
      const term = cluster.active?.controller?.raft.core.disk.hardState.term;
      return `term ${term} with the brokers ${live.join()}`;
    };
    const before = describe();
    const check = () => {
      checkNoneDegraded(cluster.image, "all nodes are overloaded");
      if (describe() === before) return;
      throw new InvariantViolation("I100", `overload has changed ${before} to ${describe()}`);
    };
    cluster.world.note("FAULT all nodes are overloaded");
    const forMs = 24_000;
    overload(cluster, chance, forMs);
    for (const endMs = cluster.nowMs + forMs; cluster.nowMs < endMs;) {
      await this.complete(this.write(), check);
    }
  }

  /** Slows down one disk, and checks that no broker is degraded unless a record is appended. */
  async withIdleSlowDisk(nodeId: NodeId): Promise<void> {
    const cluster = this.#cluster;
    const { world } = cluster;
    const appendedBefore = this.#sumOfLogEnds(nodeId);
    // The waits of earlier commits must have left the brokers' reports.
    await world.run(world.nowMs + 3_000);
    world.note(`FAULT the idle disk of n${nodeId} is slow`);
    cluster.node(nodeId).disk.slowDown(300);
    await world.run(world.nowMs + 5_000);
    cluster.node(nodeId).disk.recover();
    // The coordinators and the scheduler also append on their own.
    if (this.#sumOfLogEnds(nodeId) > appendedBefore) return;
    checkNoneDegraded(cluster.image, "no commit waits");
  }

  #sumOfLogEnds(nodeId: NodeId): number {
    const logs = [...(this.#cluster.node(nodeId).logDirectory?.logs() ?? [])];
    return logs.reduce((sum, { logEnd }) => sum + logEnd, 0);
  }

  /** Waits until no broker is degraded and all replicas are in sync. */
  async awaitRecovery(timeoutMs: Millis = 70_000): Promise<void> {
    const cluster = this.#cluster;
    const hasRecovered = () =>
      this.partitions.every(({ isr, replicas }) => isr.length === replicas.length) &&
      brokersOf(cluster.image).every((each) => !isLive(each) || each.degraded === undefined);
    if (await cluster.world.run(cluster.nowMs + timeoutMs, hasRecovered)) return;
    throw new InvariantViolation("L16", "a healthy broker is still degraded or out of sync");
  }

  write(): Promise<unknown> {
    const records = this.partitions.map(({ partition }) => ({ partition, value: "x" }));
    return this.#producer.sendMany(topic, records);
  }

  /** Runs the simulation until `work` has settled, and calls `check` after each event. */
  async complete<T>(work: Promise<T>, check = (): void => undefined): Promise<T> {
    const { world } = this.#cluster;
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    const isDone = (): boolean => {
      check();
      return isSettled;
    };
    if (await world.run(world.nowMs + 60_000, isDone)) return work;
    throw new InvariantViolation("L16", "a request did not complete within a minute");
  }
}
