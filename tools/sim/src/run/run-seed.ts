import type { Millis } from "@sordini/base";
import { Chance } from "@sordini/toolkit/chance";
import { SimCluster } from "../cluster/sim-cluster.ts";
import { runDisasters } from "../disasters/run-disasters.ts";
import { injectFaults } from "../faults/index.ts";
import { runRestores } from "../restores/run-restores.ts";
import { runMonths } from "../retention/run-months.ts";
import type { BlockCounts } from "../block-coverage.ts";
import { withoutRealWorld } from "../world/forbidden.ts";
import { World } from "../world/world.ts";
import { raiseProducerBound } from "../workload/producer-bound.ts";
import { checkControlPlane } from "./control-plane.ts";
import { FinalChecks } from "./final-checks.ts";
import { OrdinaryDay } from "./ordinary-day.ts";
import { checkQuarantines } from "./quarantine-check.ts";
import { Recovery } from "./recovery.ts";
import { drawScenario, type Scenario } from "./scenario.ts";
import { checkDegradedMachine } from "./degraded-machine.ts";
import { deadlines, type RunOptions, Simulation, StepLimitReached } from "./simulation.ts";
import { FaultModelExceeded } from "./exempt-elections.ts";
import { type FoundViolation, violationOf } from "./violation.ts";
import { hideFramesFromClients } from "./stack-traces.ts";

export interface SeedResult {
  readonly seed: number;
  /** The hash of all events. Identical runs have the same hash. */
  readonly hash: string;
  readonly violation: FoundViolation | null;
  readonly simulatedMs: Millis;
  readonly events: number;
  /** How often each fault, log message and operation occurred. */
  readonly counts: Readonly<Record<string, number>>;
  /** How often each block of code ran, if the thread counts branches. */
  readonly blocks?: BlockCounts;
}

/** Runs the scenario of a seed. */
export function runSeed(seed: number, options: RunOptions = {}): Promise<SeedResult> {
  return runScenario(drawScenario(seed), options);
}

/** Runs a scenario to its end or to the first violation, which is returned and not thrown. */
export async function runScenario(
  scenario: Scenario,
  options: RunOptions = {},
): Promise<SeedResult> {
  return withoutRealWorld(async () => {
    const hasRestores = scenario.profile === "restore";
    const hasMonths = scenario.profile === "retention";
    const simulation =
      scenario.hasDisasters || hasRestores || hasMonths ? null : new Simulation(scenario, options);
    const cluster = simulation?.cluster ?? uncheckedCluster(scenario, options);
    const { world } = cluster;
    const run = () => {
      if (simulation !== null) return runSimulation(simulation);
      if (hasMonths) return runMonths(cluster);
      return hasRestores
        ? runRestores(cluster, scenario)
        : runDisasters(cluster, scenario.disaster);
    };
    const violation = await findViolation(world, run);
    if (violation !== null) world.note(`VIOLATION ${violation.invariant}: ${violation.text}`);
    cluster.counts.add("records acknowledged", simulation?.recorder.acknowledged ?? 0);
    cluster.counts.add("records read", simulation?.recorder.read ?? 0);
    return {
      seed: scenario.seed,
      hash: world.hash.digest,
      violation,
      simulatedMs: world.nowMs,
      events: world.events,
      counts: cluster.counts.toObject(),
    };
  });
}

function uncheckedCluster({ seed, shape }: Scenario, options: RunOptions): SimCluster {
  const { steps = Infinity, trace, onEvent } = options;
  const afterEvent = (): void => {
    cluster.afterEvent();
    onEvent?.(world.nowMs);
    if (world.events >= steps) world.fail(new StepLimitReached());
  };
  const world = new World({ seed, trace, afterEvent });
  const cluster = new SimCluster({ world, shape, checkers: () => [], trace: trace !== undefined });
  return cluster;
}

async function findViolation(
  world: World,
  run: () => Promise<void>,
): Promise<FoundViolation | null> {
  // An unhandled rejection would end a real process, so it fails the run.
  const failed = (error: unknown): void => world.fail(error);
  using _ = hideFramesFromClients();
  process.on("unhandledRejection", failed);
  try {
    await run();
    return null;
  } catch (error) {
    return error instanceof StepLimitReached ? null : violationOf(error);
  } finally {
    process.off("unhandledRejection", failed);
  }
}

async function runSimulation(simulation: Simulation): Promise<void> {
  try {
    await runPhases(simulation);
  } catch (error) {
    if (!(error instanceof FaultModelExceeded)) throw error;
    await checkQuarantines(simulation);
  }
}

async function runPhases(simulation: Simulation): Promise<void> {
  const ordinaryDay = simulation.isOrdinary ? new OrdinaryDay(simulation) : null;
  await start(simulation);
  await injectFaults(simulation.nemesis, simulation.scenario);
  const recovery = new Recovery(simulation);
  await recovery.run();
  await new FinalChecks(simulation, recovery).run();
  await ordinaryDay?.checkEnd();
  // These phases take longer than all the rest of a small run, and do not depend on its workload.
  if (simulation.scenario.profile !== undefined) return;
  await checkDegradedMachine(simulation.cluster);
  await checkControlPlane(simulation.cluster);
}

/** Starts without faults, because all initial voters must learn each other's directory ids. */
async function start(simulation: Simulation): Promise<void> {
  const { scenario, world, cluster, topics, workloads } = simulation;
  cluster.startFirst();
  if (workloads.security !== null) {
    const prepared = workloads.security.prepare();
    await simulation.complete(prepared, () => "the first ACLs and users were not created");
  }
  void topics.createPermanent();
  const hasStarted = () => topics.partitions().length > 0;
  await simulation.runUntil(deadlines.start, hasStarted, () => "the cluster did not start");
  if (workloads.transactions !== null) {
    const prepared = workloads.transactions.prepare();
    await simulation.complete(prepared, () => "the topics for transactions were not created");
  }
  if (workloads.streams !== null) {
    const prepared = workloads.streams.prepare();
    await simulation.complete(prepared, () => "the topics of the Streams app were not created");
  }
  if (workloads.scheduler !== null) {
    const prepared = workloads.scheduler.prepare();
    await simulation.complete(prepared, () => "the topics of the scheduler were not created");
  }
  if (workloads.share !== null) {
    await simulation.complete(workloads.share.prepare(), () => "the share group was not created");
  }
  if (workloads.store !== null) {
    await simulation.complete(
      workloads.store.prepare(),
      () => "the tiered topics were not created",
    );
  }
  cluster.startSpares();
  workloads.start();
  void raiseProducerBound(cluster, scenario.faultsMs);
  if (scenario.shape.groups === 0) return;
  // Groups rarely manage to form under faults, so most runs let them form first.
  const formMs = new Chance(world.stream("forming")).pick([0, 1_500, 1_500, 1_500]);
  await world.run(world.nowMs + formMs, () => workloads.groups.unstableReason === undefined);
}
