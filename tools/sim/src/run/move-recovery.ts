import type { NodeId } from "@sordini/base";
import {
  type AdminCommand,
  brokersOf,
  type Image,
  isBalancing,
  isMovedByBalancer,
  partitionsOf,
  type PartitionState,
  reassignmentsOf,
  serverConfigValue,
  topicsOf,
} from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { findUnraised } from "../checkers/moves/factor-checker.ts";
import { findImbalance, findRemovedReplica } from "../checkers/moves/layout.ts";
import { unthrottledBytesPerSecond } from "../cluster/move-shape.ts";
import { staticConfigsOf } from "../cluster/static-configs.ts";
import { ClusterClient } from "../workload/cluster-client.ts";
import {
  balancerModeKey,
  reassign,
  setBrokerMode,
  setClusterConfig,
  submitMs,
  throttleKey,
} from "../workload/moves/commands.ts";
import type { MoveOperator } from "../workload/moves/move-operator.ts";
import { type Deadline, deadlines, type Simulation } from "./simulation.ts";
import { isLive, replicasOn, targetReplicas } from "../checkers/definitions.ts";

const diskReportMsMax = 7_000;
const pollMs = 50;

/** The steps of the recovery that end the moves of a run, and check their liveness properties. */
export class MoveRecovery {
  readonly #simulation: Simulation;
  readonly #operator: MoveOperator;
  readonly #client: ClusterClient;
  /** True once the layout must stop changing, so that the final checks can read every log. */
  #isFinal = false;

  constructor(simulation: Simulation, operator: MoveOperator) {
    this.#simulation = simulation;
    this.#operator = operator;
    this.#client = new ClusterClient(simulation.cluster);
  }

  /** Stops the operator's random commands, and removes whatever may rightly hold a move back. */
  begin(): void {
    this.#operator.stop();
    void this.#keepCorrecting();
  }

  /** Waits until every drain and balancing run has ended, and sometimes checks one more run. */
  async awaitBalancer(): Promise<void> {
    const { cluster, world } = this.#simulation;
    await this.#awaitNone(deadlines.moves, () => this.#findPendingCommand());
    await this.#awaitNone(deadlines.drains, () => this.#findUndrained());
    await this.#awaitNone(deadlines.balancing, () => this.#findBalancing());
    if (cluster.shape.hasAutomaticFactors === true) {
      await this.#awaitNone(deadlines.factors, () => this.#findMove() ?? this.#findUnraised());
    }
    const isDraining = brokersOf(cluster.image).some(({ mode }) => mode === "draining");
    if (isDraining && !this.#isDegraded()) cluster.counts.add("drains completed");
    if (new Chance(world.stream("last balancing run")).isHit(0.5)) await this.#checkBalancingRun();
  }

  /** Waits until the automatic balancer has replaced the replicas of a broker that stays down. */
  async awaitReplacement(brokerId: NodeId): Promise<void> {
    const { cluster } = this.#simulation;
    if (!cluster.shape.balancesAutomatically || !cluster.image.replicasByBroker.has(brokerId))
      return;
    await this.#awaitNone(deadlines.drains, () => this.#findReplicaToEvacuate(brokerId));
    if (!cluster.image.replicasByBroker.has(brokerId)) cluster.counts.add("dead brokers replaced");
  }

  /** Turns the balancer off, and waits until nothing moves and every removed log is deleted. */
  async finish(): Promise<void> {
    this.#isFinal = true;
    await this.#awaitNone(deadlines.moves, () => this.#findPendingCommand() ?? this.#findMove());
    await this.awaitRemovals();
  }

  /** Waits until no disk holds a replica that a move has removed (L11). */
  async awaitRemovals(): Promise<void> {
    await this.#awaitNone(deadlines.removals, () => this.#findRemovedReplica());
  }

  async #checkBalancingRun(repeats = 0): Promise<void> {
    const { cluster } = this.#simulation;
    // The balancer rightly avoids a disk that was full, until the next report shows free space.
    const onceFull = cluster.nodes().filter(({ disk }) => disk.wasFull);
    if (onceFull.length > 0) {
      const reported = this.#client.process.sleep(diskReportMsMax);
      await this.#simulation.complete(reported, () => "the wait for disk reports does not end");
    }
    const partitionsBefore = describePartitions(cluster.image);
    const describeOnceFull = () =>
      onceFull.map((node) => [node.incarnation, isLive(cluster.image.brokers.get(node.nodeId))]);
    const onceFullBefore = describeOnceFull().join();
    await this.#simulation.complete(this.#startBalancing(), () => "no balancing run can start");
    await this.#awaitNone(deadlines.balancing, () => this.#findBalancing());
    // A topic that is created just as the run ends may leave the cluster unbalanced.
    if (this.#isDegraded() || describePartitions(cluster.image) !== partitionsBefore) return;
    // A broker that started on a full disk restarts at its first append, which a move may bring.
    if (describeOnceFull().join() !== onceFullBefore && repeats < onceFull.length) {
      return this.#checkBalancingRun(repeats + 1);
    }
    const imbalance = findImbalance(cluster.image);
    if (imbalance !== null) throw new InvariantViolation("L13", `after a run, ${imbalance}`);
    cluster.counts.add("balancing runs checked");
  }

  async #startBalancing(): Promise<void> {
    for (;;) {
      const result = await this.#client.submit({ kind: "setBalancing", enabled: true }, submitMs);
      if (result.outcome === "responded" && "wasEnabled" in result.reply) return;
      await this.#client.process.sleep(pollMs);
    }
  }

  /** The loop never ends, because a delayed command of the operator may undo a correction. */
  async #keepCorrecting(): Promise<void> {
    for (;;) {
      const command = this.#nextCorrection();
      if (command !== null) await this.#client.submit(command, submitMs);
      await this.#client.process.sleep(pollMs);
    }
  }

  #nextCorrection(): AdminCommand | null {
    const { image, shape } = this.#simulation.cluster;
    const defaults = { staticConfigs: staticConfigsOf(shape) };
    if (serverConfigValue(image, throttleKey, defaults) !== unthrottledBytesPerSecond) {
      return setClusterConfig(throttleKey, `${unthrottledBytesPerSecond}`);
    }
    const brokers = brokersOf(image);
    // A cancellation can revert to a replication factor for which a drain leaves too few brokers.
    const canDrain = largestReplicationFactor(image) <= this.#targets().length;
    const held = brokers.find(
      ({ mode }) => mode === "maintenance" || (mode === "draining" && !canDrain),
    );
    if (held !== undefined) return setBrokerMode(held.brokerId, "active");
    if (!this.#isFinal) return this.#cancelMoveToRetired();
    if (serverConfigValue(image, balancerModeKey, defaults) !== "off") {
      return setClusterConfig(balancerModeKey, "off");
    }
    return isBalancing(image) ? { kind: "setBalancing", enabled: false } : null;
  }

  /**
   * Returns the command that cancels an operator's move to a retired broker, or null if there is no
   * such move. The automatic balancer leaves that move alone, and asks the operator to cancel it.
   */
  #cancelMoveToRetired(): AdminCommand | null {
    const { cluster, nemesis } = this.#simulation;
    const state = reassignmentsOf(cluster.image).find(
      (each) =>
        !isMovedByBalancer(each) && targetReplicas(each).some((id) => nemesis.isRetired(id)),
    );
    if (state === undefined || !cluster.shape.balancesAutomatically) return null;
    return reassign(cluster.image, state, null);
  }

  #findPendingCommand(): string | null {
    if (this.#operator.pending > 0) return "a command of the operator has not ended";
    const command = this.#nextCorrection();
    return command === null ? null : `${JSON.stringify(command)} has no effect`;
  }

  #findMove(): string | null {
    const { cluster, exemptions } = this.#simulation;
    const state = reassignmentsOf(cluster.image).find((each) => !exemptions.isMoveBlocked(each));
    return state === undefined ? null : `a move does not end: ${JSON.stringify(state)}`;
  }

  #findBalancing(): string | null {
    const isRunning = isBalancing(this.#simulation.cluster.image) && !this.#isDegraded();
    return this.#findMove() ?? (isRunning ? "the balancing run does not end" : null);
  }

  #findUnraised(): string | null {
    return findUnraised(this.#simulation.cluster.image, this.#operator.reassignedTopics);
  }

  #findUndrained(): string | null {
    for (const { brokerId, mode } of brokersOf(this.#simulation.cluster.image)) {
      const problem = mode === "draining" ? this.#findReplicaToEvacuate(brokerId) : null;
      if (problem !== null) return problem;
    }
    return null;
  }

  /** Finds a replica of the broker for which another broker is available. */
  #findReplicaToEvacuate(brokerId: NodeId): string | null {
    if (this.#isDegraded()) return null;
    const others = this.#targets().filter((id) => id !== brokerId);
    const state = replicasOn(this.#simulation.cluster.image, brokerId).find(
      (each) => targetReplicas(each).length <= others.length,
    );
    return state === undefined ? null : `broker ${brokerId} still holds ${JSON.stringify(state)}`;
  }

  #findRemovedReplica(): string | null {
    const { cluster, exemptions } = this.#simulation;
    for (const nodeId of cluster.brokerIds.filter((id) => !exemptions.isGone(id))) {
      const { disk } = cluster.node(nodeId);
      // Recovery quarantines a log that a corrupt journal has lost. Only an operator deletes it.
      const paths = disk.files.paths().filter((path) => !disk.isStrayByFault(path));
      const isLost = (state: PartitionState) => exemptions.isLost(state);
      const problem = findRemovedReplica(cluster.image, { nodeId, paths }, isLost);
      if (problem !== null) return problem;
    }
    return null;
  }

  /** Returns the brokers that may receive replicas. */
  #targets(): readonly NodeId[] {
    const brokers = brokersOf(this.#simulation.cluster.image);
    return brokers.filter(({ mode }) => mode !== "draining").map(({ brokerId }) => brokerId);
  }

  /** Returns true if a partition was lost with a disk, after which the balancer cannot finish. */
  #isDegraded(): boolean {
    const { cluster, exemptions } = this.#simulation;
    const partitions = topicsOf(cluster.image).flatMap((topic) => partitionsOf(topic));
    return partitions.some((state) => exemptions.isLost(state));
  }

  /** Waits until there is no problem. Looking for one is too slow to follow every event. */
  async #awaitNone(deadline: Deadline, findProblem: () => string | null): Promise<void> {
    const { world } = this.#simulation;
    let nextPollMs = 0;
    const isSolved = () => {
      if (world.nowMs < nextPollMs) return false;
      nextPollMs = world.nowMs + pollMs;
      return findProblem() === null;
    };
    await this.#simulation.runUntil(deadline, isSolved, () => findProblem() ?? "");
  }
}

function largestReplicationFactor(image: Image): number {
  const partitions = topicsOf(image).flatMap((topic) => partitionsOf(topic));
  return Math.max(...partitions.map((state) => targetReplicas(state).length));
}

function describePartitions(image: Image): string {
  return topicsOf(image)
    .map(({ topicId, partitions }) => `${topicId}:${partitions.size}`)
    .join();
}
