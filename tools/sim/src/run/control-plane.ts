import { assert, type Millis } from "@sordini/base";
import { encodeRecords } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { hasManyPartitions } from "../cluster/many-partitions.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimNode } from "../cluster/sim-node.ts";
import { starve } from "../faults/overload-faults.ts";
import { isLive } from "../checkers/definitions.ts";

/**
 * Ends a run with one of the checks below. It needs a complete quorum that can lose a voter, and
 * sessions that outlast a failover. Otherwise the cluster may fence a broker for good reasons.
 */
export async function checkControlPlane(cluster: SimCluster): Promise<void> {
  const { world, shape, counts } = cluster;
  const { voters } = cluster.voters;
  const isComplete = voters.every(({ nodeId, directoryId }) => {
    const core = cluster.controllerAt(nodeId)?.raft.core;
    return core?.canVote === true && core.self.directoryId === directoryId;
  });
  if (!isComplete || voters.length < 3 || cluster.active === undefined) return;
  if (shape.controller.sessionTimeoutMs < 2_000 || shape.raftLoss > 0.01) return;
  if (hasManyPartitions(shape)) return;
  world.note("CONTROL PLANE");
  counts.add("control plane checked under overload");
  const chance = new Chance(world.stream("control plane"));
  const checks = new ControlPlaneChecks(cluster);
  await chance.pick([
    () => checks.slowDisks(chance.pick([700, 2_000])),
    () => checks.starvation(chance, chance.pick([300, 1_500, 4_000])),
    () => checks.degradedDisk(chance.pick([2_000, "hung"] as const)),
  ])();
}

/**
 * Checks I76 on a healthy cluster with at least three voters. Each method injects a lasting fault,
 * and throws InvariantViolation if the controllers stop working or fence a running broker.
 */
export class ControlPlaneChecks {
  readonly #cluster: SimCluster;
  /** The controller that was active before the fault. */
  readonly #first: SimNode;
  /** The brokers that must stay unfenced. */
  readonly #brokers: Set<SimNode>;

  constructor(cluster: SimCluster) {
    assert(cluster.active !== undefined, "the checks need an active controller");
    this.#cluster = cluster;
    this.#first = cluster.active;
    this.#brokers = new Set(cluster.nodes().filter((node) => this.#isLive(node)));
  }

  /** Slows down every sync on all nodes, and then kills the active controller. */
  async slowDisks(syncMs: Millis): Promise<void> {
    for (const { disk } of this.#cluster.nodes()) disk.slowDown(syncMs);
    await this.#failOver(5_000 + 20 * syncMs);
  }

  /** Starves all nodes, and after a while kills the active controller. */
  async starvation(chance: Chance, pauseMs: Millis): Promise<void> {
    starve(this.#cluster, chance, { pauseMs, forMs: Number.POSITIVE_INFINITY });
    await this.#run(10 * pauseMs);
    await this.#failOver(5_000 + 60 * pauseMs);
  }

  /** Makes only the active controller's disk slow or hung. It must commit, resign and stay out. */
  async degradedDisk(syncMs: Millis | "hung"): Promise<void> {
    const degraded = this.#first;
    if (syncMs === "hung") degraded.disk.hang();
    else degraded.disk.slowDown(syncMs);
    this.#brokers.delete(degraded);
    const before = this.#cluster.appliedTo;
    degraded.process?.run(() =>
      degraded.controller?.raft.propose(encodeRecords([]), () => undefined),
    );
    await this.#expect("a commit", 2_000, () => this.#cluster.appliedTo > before);
    await this.#expect("a handover", 4_000, () => (this.#cluster.active ?? degraded) !== degraded);
    if (await this.#run(5_000, () => degraded.controller?.isActive === true)) {
      throw new InvariantViolation("I76", `n${degraded.nodeId} was elected despite its disk`);
    }
  }

  async #failOver(msMax: Millis): Promise<void> {
    const cluster = this.#cluster;
    const killed = cluster.active ?? this.#first;
    const killedAtMs = cluster.nowMs;
    this.#brokers.delete(killed);
    cluster.kill(killed);
    const hasSession = ({ sessionSinceMs }: SimNode) =>
      sessionSinceMs > killedAtMs && sessionSinceMs <= cluster.nowMs;
    const isDone = () =>
      cluster.active !== undefined && !this.#isLive(killed) && [...this.#brokers].every(hasSession);
    await this.#expect("a failover", msMax, isDone);
    await this.#run(msMax / 8);
  }

  async #expect(what: string, msMax: Millis, isDone: () => boolean): Promise<void> {
    if (await this.#run(msMax, isDone)) return;
    throw new InvariantViolation("I76", `the controllers did not complete ${what} in ${msMax} ms`);
  }

  /** Runs until `isDone` holds or the time has passed, and returns whether it holds. */
  async #run(forMs: Millis, isDone = () => false): Promise<boolean> {
    const { world } = this.#cluster;
    const findFenced = () => [...this.#brokers].find((node) => !this.#isLive(node));
    await world.run(world.nowMs + forMs, () => isDone() || findFenced() !== undefined);
    const fenced = findFenced();
    if (fenced === undefined) return isDone();
    throw new InvariantViolation("I76", `the running broker n${fenced.nodeId} was fenced`);
  }

  #isLive({ nodeId }: SimNode): boolean {
    return isLive(this.#cluster.image.brokers.get(nodeId));
  }
}
