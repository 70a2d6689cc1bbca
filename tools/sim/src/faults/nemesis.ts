import type { Millis, NodeId } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { LeadershipListener } from "../cluster/leadership-watch.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { SimNode } from "../cluster/sim-node.ts";
import type { Topics } from "../workload/topics.ts";
import { CorruptionBudget } from "./corruption-budget.ts";
import { replicasOn } from "../checkers/definitions.ts";

/** The typical times for which a machine stays down. */
const downMs = [0, 5, 50, 300, 1_500];

/** Schedules and ends faults, and keeps them within what the cluster is guaranteed to survive. */
export class Nemesis {
  readonly cluster: SimCluster;
  readonly topics: Topics;
  readonly budget: CorruptionBudget;
  /** When the latest hiccup of each disk ends. */
  readonly slowDisksUntilMs = new Map<NodeId, Millis>();
  readonly #retired = new Set<SimNode>();
  readonly #lastSteps: (() => void)[] = [];
  #isOver = false;

  constructor(cluster: SimCluster, topics: Topics) {
    this.cluster = cluster;
    this.topics = topics;
    this.budget = new CorruptionBudget(cluster);
    cluster.onNodeDied = (node) => this.startLater(node, 50);
  }

  /** Nodes whose process runs and is not paused. */
  get awake(): SimNode[] {
    return this.cluster.nodes().filter(({ process }) => process?.isPaused === false);
  }

  get nodeIds(): NodeId[] {
    return [...this.cluster.machines.keys()];
  }

  pickDownMs(chance: Chance): Millis {
    return chance.pick(downMs);
  }

  /** Schedules a later step of a fault. It is skipped if all faults have been ended by then. */
  later(delayMs: Millis, what: string, step: () => void): void {
    this.cluster.world.after(delayMs, what, () => {
      if (!this.#isOver) step();
    });
  }

  /** Schedules a step for the moment just before all faults are ended. */
  onEnd(step: () => void): void {
    this.#lastSteps.push(step);
  }

  /** Reports new Raft leaders to the listener for `forMs`, or until all faults have been ended. */
  watchLeaderships(forMs: Millis, listener: LeadershipListener): void {
    const { world } = this.cluster;
    const endMs = world.nowMs + forMs;
    this.cluster.onLeadership((leader, event) => {
      if (!this.#isOver && world.nowMs < endMs) listener(leader, event);
    });
  }

  startLater(node: SimNode, delayMs: Millis): void {
    const waitMs = this.#isOver ? 0 : delayMs;
    this.cluster.world.after(waitMs, `n${node.nodeId} is started`, () => {
      if (!this.#retired.has(node)) node.start();
    });
  }

  /**
   * Permanently stops a node that the cluster must be able to converge without. Controllers are
   * spared during a voter change, because an observer may be about to become a voter.
   */
  retireSome(chance: Chance): SimNode[] {
    const { cluster, budget } = this;
    const { voters, isCertain } = cluster.voters;
    const isVoter = ({ nodeId }: SimNode) => voters.some((voter) => voter.nodeId === nodeId);
    const isDispensable = (node: SimNode) =>
      !cluster.isNeededAnchor(node.nodeId) &&
      (!node.roles.controller || isCertain) &&
      (!isVoter(node) || (voters.length >= 3 && budget.areVotersIntact)) &&
      (!node.roles.broker || (budget.allowsLogs(node) && this.#isNotNeeded(node)));
    const candidates = cluster.nodes().filter(isDispensable);
    const retired = candidates.length === 0 ? [] : [chance.pick(candidates)];
    for (const node of retired) {
      this.#retired.add(node);
      cluster.kill(node);
    }
    return retired;
  }

  /**
   * Returns true if the ISRs of the node's partitions stay large enough without it. An ISR is about
   * to shrink if its leader has a proposal, or a log is offline.
   */
  #isNotNeeded({ nodeId }: SimNode): boolean {
    const { image, shape } = this.cluster;
    return replicasOn(image, nodeId).every((state) => {
      const members = state.isr.map((id) => this.cluster.replicaAt(id, state));
      const isChanging = members.some(
        (each) => each?.replica.role === "leader" && each.replica.proposal !== null,
      );
      return !isChanging && members.filter((each) => each?.log?.online).length > shape.minInsync;
    });
  }

  isRetired(id: NodeId): boolean {
    return this.#retired.has(this.cluster.node(id));
  }

  /**
   * Ends all faults. Heals links, clocks and disks, starts the nodes that are down, and restarts
   * those with an offline log directory, as an operator would.
   */
  end(): void {
    for (const step of this.#lastSteps.splice(0)) step();
    this.#isOver = true;
    const { network, shape } = this.cluster;
    network.unblockAll();
    network.clearAllDelays();
    network.config = { ...shape.network, spikeProbability: 0 };
    for (const node of this.cluster.machines.values()) {
      node.disk.heal();
      node.clockErrorMs &&= 0;
      if (node.process === null) continue;
      node.process.clock = { rate: 1, wallOffsetMs: 0 };
      node.process.resume();
      if (node.isOffline) this.cluster.kill(node);
    }
    for (const node of this.cluster.machines.values()) node.start();
    this.cluster.onDirectoryOffline = (node) => this.#restartAfterLateError(node);
  }

  /**
   * Restarts a broker whose directory goes offline because an injected error surfaces after the
   * faults have ended. If no error was injected, an offline directory is a bug, so the broker is
   * not restarted.
   */
  #restartAfterLateError(node: SimNode): void {
    if (node.disk.injectedErrors === 0) return;
    this.cluster.world.after(0, `n${node.nodeId} is restarted`, () => {
      if (!node.isRunning || !node.isOffline) return;
      this.cluster.kill(node);
      node.start();
    });
  }
}
