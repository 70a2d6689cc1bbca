import type { Millis, NodeId } from "@sordini/base";
import { clockErrorMsMax } from "@sordini/metadata";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { PlacementChecker } from "../checkers/moves/placement-checker.ts";
import { FactorChecker } from "../checkers/moves/factor-checker.ts";
import { MoveChecker } from "../checkers/moves/move-checker.ts";
import { RaftChecker } from "../checkers/raft/raft-checker.ts";
import type { TrueTime } from "../checkers/replication/arrivals.ts";
import { ReplicationChecker } from "../checkers/replication/replication-checker.ts";
import { SecurityChecker } from "../checkers/security/security-checker.ts";
import { TickChecker } from "../checkers/tick-checker.ts";
import { LastStableOffsetChecker } from "../checkers/transactions/last-stable-offsets.ts";
import { toleratedPrefix } from "../cluster/counts.ts";
import { hasMoves } from "../cluster/move-shape.ts";
import { hasManyPartitions } from "../cluster/many-partitions.ts";
import { hostIdOf } from "../cluster/shape.ts";
import { SimCluster } from "../cluster/sim-cluster.ts";
import { Nemesis } from "../faults/nemesis.ts";
import { readFromReplacedLeaders } from "../workload/quorum-reads.ts";
import { Recorder } from "../workload/recorder.ts";
import { ClusterSecurity } from "../workload/security/cluster-security.ts";
import { Topics } from "../workload/topics.ts";
import { World } from "../world/world.ts";
import { Exemptions } from "./exemptions.ts";
import { IntegrityChecker } from "./integrity-checker.ts";
import type { Scenario } from "./scenario.ts";
import { watchExemptElections } from "./exempt-elections.ts";
import { Workloads } from "./workloads.ts";
import { BudgetChecker } from "../checkers/budget-checker.ts";

export interface RunOptions {
  /** Stops the run after this many events and skips the remaining checks. */
  readonly steps?: number;
  /** Receives each line of the timeline. */
  readonly trace?: (line: string) => void;
  /** Receives the virtual time after each event. */
  readonly onEvent?: (nowMs: Millis) => void;
}

/** The virtual time within which a liveness property must hold in the absence of faults. */
export interface Deadline {
  readonly invariant: string;
  readonly msMax: Millis;
  /**
   * True if a feature may exceed `msMax` by design, for example while a dead worker's session
   * expires. Such a run counts as slow, and fails only after `slowFactorMax` times that long.
   */
  readonly mayBeSlow?: boolean;
}

const slowFactorMax = 5;

export const deadlines = {
  start: { invariant: "L1", msMax: 30_000 },
  election: { invariant: "L1", msMax: 60_000 },
  inSync: { invariant: "L3", msMax: 60_000 },
  operations: { invariant: "L4", msMax: 60_000 },
  groups: { invariant: "L5", msMax: 30_000 },
  transactions: { invariant: "L6", msMax: 40_000, mayBeSlow: true },
  scheduler: { invariant: "L18", msMax: 30_000 },
  registry: { invariant: "L14", msMax: 30_000 },
  streams: { invariant: "L15", msMax: 90_000, mayBeSlow: true },
  share: { invariant: "L17", msMax: 60_000, mayBeSlow: true },
  store: { invariant: "L19", msMax: 60_000, mayBeSlow: true },
  moves: { invariant: "L7", msMax: 60_000 },
  // The remaining replicas first verify each of their segments, of which there can be thousands.
  removals: { invariant: "L11", msMax: 30_000, mayBeSlow: true },
  drains: { invariant: "L12", msMax: 120_000 },
  balancing: { invariant: "L13", msMax: 120_000 },
  factors: { invariant: "L22", msMax: 60_000 },
  voters: { invariant: "L9", msMax: 30_000 },
  throttled: { invariant: "I56", msMax: 60_000 },
  scrubbing: { invariant: "I77", msMax: 60_000 },
  calm: { invariant: "I100", msMax: 10_000 },
  producerExpiry: { invariant: "I30", msMax: 30_000 },
} as const satisfies Record<string, Deadline>;

/**
 * How many of a thousand partitions a broker may work on in one tick. When one of three brokers
 * fails, each of the others leads half of the partitions, and notifies all of them in one tick.
 */
const partitionsPerTickMax = 600;

/** The components of one run: the world, the cluster, its checkers, faults and workloads. */
export class Simulation {
  readonly scenario: Scenario;
  readonly world: World;
  readonly cluster: SimCluster;
  readonly security: ClusterSecurity | null;
  readonly replication: ReplicationChecker;
  readonly recorder: Recorder;
  readonly topics: Topics;
  readonly nemesis: Nemesis;
  readonly exemptions: Exemptions;
  readonly workloads: Workloads;
  /** True if the scenario corrupts log files, which the brokers must then repair. */
  readonly mayFlipBits: boolean;
  /** True if the scenario has only ordinary events, which must cause no false alarm (I100). */
  readonly isOrdinary: boolean;

  constructor(scenario: Scenario, { steps = Infinity, trace, onEvent }: RunOptions) {
    this.scenario = scenario;
    const { shape, seed, actions } = scenario;
    const afterEvent = (): void => {
      this.cluster.afterEvent();
      onEvent?.(this.world.nowMs);
      if (this.world.events >= steps) this.world.fail(new StepLimitReached());
    };
    this.world = new World({ seed, trace, afterEvent });
    this.replication = new ReplicationChecker(trueTimeOf(this));
    const security = shape.isSecure ? new ClusterSecurity(this.world) : null;
    this.security = security;
    this.cluster = new SimCluster({
      world: this.world,
      shape,
      security,
      checkers: (view) => [
        new RaftChecker(view),
        new BudgetChecker(),
        new IntegrityChecker(() => this.cluster),
        hasManyPartitions(shape) ? this.#newTickChecker() : this.replication,
        ...(shape.transactionalWriters > 0 ? [new LastStableOffsetChecker()] : []),
        ...(hasMoves(shape) ? [new MoveChecker(shape)] : []),
        ...(shape.hasAutomaticFactors === true ? [new FactorChecker()] : []),
        ...(shape.hosts > 0 ? [new PlacementChecker((id) => hostIdOf(shape, id))] : []),
        ...(security === null ? [] : [new SecurityChecker(security.history)]),
      ],
      trace: trace !== undefined,
    });
    this.replication.onTolerated = (what) => this.cluster.counts.add(toleratedPrefix + what);
    this.recorder = new Recorder(this.world);
    this.topics = new Topics(this.cluster);
    readFromReplacedLeaders(this.cluster);
    this.nemesis = new Nemesis(this.cluster, this.topics);
    watchExemptElections(this.cluster, this.nemesis.budget);
    this.exemptions = new Exemptions(this.cluster, this.nemesis);
    this.mayFlipBits = actions.some(({ fault }) =>
      /rot$|^corrupt files$|^bad sector$|^misdirected write$/.test(fault),
    );
    this.isOrdinary = scenario.profile === "ordinary";
    this.workloads = new Workloads(this);
  }

  /** Runs events until `isDone` holds. Throws InvariantViolation if the deadline passes first. */
  async runUntil(
    { invariant, msMax, mayBeSlow = false }: Deadline,
    isDone: () => boolean,
    describeFailure: () => string,
  ): Promise<void> {
    const { world, cluster } = this;
    const startMs = world.nowMs;
    if (isDone() || (await world.run(startMs + msMax, isDone))) return;
    if (mayBeSlow && this.scenario.strictDeadlines?.includes(invariant) !== true) {
      cluster.counts.add(`${toleratedPrefix}slow runs of ${invariant}`);
      // The load can saturate slow disks for good, because each request that times out is repeated.
      this.workloads.stopAllButCoordinated();
      for (const { disk } of cluster.machines.values()) disk.speedUp();
      if (await world.run(startMs + slowFactorMax * msMax, isDone)) return;
    }
    const text = `timed out after ${Math.round(world.nowMs - startMs)} ms: ${describeFailure()}`;
    throw new InvariantViolation(invariant, text);
  }

  /** Runs events until `work` resolves. Throws InvariantViolation (L4) if it takes too long. */
  async complete(work: Promise<unknown>, describeFailure: () => string): Promise<void> {
    let isDone = false;
    void work.then(() => (isDone = true));
    await this.runUntil(deadlines.operations, () => isDone, describeFailure);
  }

  #newTickChecker(): TickChecker {
    const touchedBy = (id: NodeId) => {
      const touched = this.cluster.node(id).touchedLogs?.take() ?? 0;
      // After the workloads have stopped, the simulator itself reads every log.
      return this.workloads.isStopped ? 0 : touched;
    };
    return new TickChecker({ touchedBy, touchedMax: partitionsPerTickMax });
  }
}

/** Ends a run that has reached `RunOptions.steps`. */
export class StepLimitReached extends Error {
  override readonly name = "StepLimitReached";
}

/** One broker's clock dates an arrival, and another's may expire it. Both can be wrong. */
function trueTimeOf(simulation: Simulation): TrueTime {
  return {
    get nowMs() {
      return simulation.world.nowMs;
    },
    get errorMs() {
      const { world, cluster } = simulation;
      const roundingMs = 2;
      return world.hasClockFaults ? 2 * clockErrorMsMax + cluster.clockSkewMs : roundingMs;
    },
  };
}
