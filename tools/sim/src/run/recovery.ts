import type { Millis } from "@sordini/base";
import type { PartitionState } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { ClusterClient } from "../workload/cluster-client.ts";
import { submitMs } from "../workload/moves/commands.ts";
import { MoveRecovery } from "./move-recovery.ts";
import { notInSync } from "./not-in-sync.ts";
import { watchOverload } from "./overload.ts";
import { deadlines, type Simulation } from "./simulation.ts";

/** The phase after the faults, in which every liveness property must hold within its deadline. */
export class Recovery {
  readonly #simulation: Simulation;
  #isElecting = false;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** Ends the faults, waits for the cluster and its clients to recover, and stops the clients. */
  async run(): Promise<void> {
    const { world, cluster, nemesis, workloads, isOrdinary } = this.#simulation;
    world.note("HEAL");
    nemesis.end();
    workloads.store?.endFaults();
    const moves = workloads.operator && new MoveRecovery(this.#simulation, workloads.operator);
    moves?.begin();
    const healedAtMs = world.nowMs;
    await this.awaitInSync();
    await this.#awaitThrottledProgress(healedAtMs);
    await this.#simulation.runUntil(
      deadlines.voters,
      () => cluster.voters.isCertain,
      () => "the controllers disagree on the voter set, or one of them has not joined it",
    );
    await this.#finishRecurringLoad();
    workloads.transactions?.stopChurn();
    workloads.streams?.stopSoon();
    await this.#awaitStableGroups();
    await this.#awaitCommits();
    await this.#finishStreams();
    await this.#drainShareGroup();
    if (moves !== null) {
      await moves.awaitBalancer();
      await this.awaitInSync();
    }
    const chance = new Chance(world.stream("retirement"));
    const retired = !isOrdinary && chance.isHit(0.5) ? nemesis.retireSome(chance) : [];
    world.note(`RETIRED ${retired.map(({ nodeId }) => `n${nodeId}`).join(" ")}`);
    await this.awaitInSync();
    for (const { nodeId } of retired) await moves?.awaitReplacement(nodeId);
    await this.#stopWorkloads();
    await moves?.finish();
    await this.awaitInSync();
  }

  /** Waits until a controller is active and every broker is in all of its ISRs. */
  async awaitInSync(): Promise<void> {
    const simulation = this.#simulation;
    const { cluster, workloads } = simulation;
    const hasLeader = () => cluster.active !== undefined;
    await simulation.runUntil(deadlines.election, hasLeader, () => "no controller is active");
    const isOverloaded = watchOverload(cluster, deadlines.inSync);
    const isInSync = () => {
      const reason = notInSync(simulation);
      if (!workloads.isStopped && isOverloaded(reason?.waitsForDisk === true)) workloads.stop();
      if (reason?.stranded !== undefined) void this.#forceElection(reason.stranded);
      return reason === null;
    };
    await simulation.runUntil(deadlines.inSync, isInSync, () => notInSync(simulation)?.text ?? "");
  }

  /** Ends a lone replica's wait as health advises. The checkers still allow no loss. */
  async #forceElection(partition: { topic: string; partition: number }): Promise<void> {
    if (this.#isElecting) return;
    this.#isElecting = true;
    const client = new ClusterClient(this.#simulation.cluster);
    const command = { kind: "electLeaders", election: "unclean", partitions: [partition] } as const;
    await client.submit(command, submitMs);
    await client.process.sleep(submitMs);
    this.#isElecting = false;
  }

  /** Waits until a broker has accepted a batch that the throttled user sent after the faults. */
  async #awaitThrottledProgress(healedAtMs: Millis): Promise<void> {
    const { workloads, exemptions } = this.#simulation;
    const { security } = workloads;
    if (security === null) return;
    security.stopChurn();
    const isExempt = () => workloads.isStopped || exemptions.isUnavailable(security.partition);
    await this.#simulation.runUntil(
      deadlines.throttled,
      () => security.lastProgressMs >= healedAtMs || isExempt(),
      () => "the throttled user cannot produce",
    );
    security.stop();
  }

  async #finishRecurringLoad(): Promise<void> {
    const { recurring } = this.#simulation.workloads;
    if (recurring === null) return;
    recurring.stopRecreating();
    const isDone = () => recurring.isDone;
    await this.#simulation.runUntil(deadlines.operations, isDone, () => recurring.outstanding);
  }

  async #awaitStableGroups(): Promise<void> {
    const { cluster, workloads } = this.#simulation;
    const { groups } = workloads;
    groups.stopChurn();
    const isOverloaded = watchOverload(cluster, deadlines.groups);
    const isStable = () => {
      if (workloads.isStopped) return true;
      if (isOverloaded(this.#isAnyWaitingForDisk(groups.partitions)))
        workloads.stopAllButCoordinated();
      return groups.unstableReason === undefined;
    };
    await this.#simulation.runUntil(deadlines.groups, isStable, () => groups.unstableReason ?? "");
  }

  /** Waits until every transactional service has committed again (L6). */
  async #awaitCommits(): Promise<void> {
    const { workloads } = this.#simulation;
    const { transactions } = workloads;
    if (transactions === null) return;
    const hasCommitted = () => workloads.isStopped || transactions.stalledIds.length === 0;
    const describeFailure = () => `${transactions.stalledIds.join(", ")} cannot commit`;
    await this.#simulation.runUntil(deadlines.transactions, hasCommitted, describeFailure);
  }

  /** Waits until the Streams app has caught up (L15), and checks its results. */
  async #finishStreams(): Promise<void> {
    const { streams } = this.#simulation.workloads;
    if (streams === null) return;
    let isFinished = false;
    void streams.finish().then(() => (isFinished = true));
    const isDone = () => isFinished;
    await this.#simulation.runUntil(deadlines.streams, isDone, () => streams.outstanding);
  }

  /** Waits until the share group has finished all of its records (L17). */
  async #drainShareGroup(): Promise<void> {
    const { share } = this.#simulation.workloads;
    if (share === null) return;
    share.stop();
    const isDrained = () => share.outstanding === null;
    await this.#simulation.runUntil(deadlines.share, isDrained, () => share.outstanding ?? "");
  }

  #isAnyWaitingForDisk(partitions: readonly PartitionState[]): boolean {
    const { exemptions } = this.#simulation;
    return partitions.some((state) => state.isr.some((id) => exemptions.waitsForDisk(state, id)));
  }

  async #stopWorkloads(): Promise<void> {
    const { recorder, workloads } = this.#simulation;
    workloads.stop();
    const pending = () => recorder.pending + (workloads.keyed?.pending ?? 0);
    await this.#simulation.runUntil(
      deadlines.operations,
      () => pending() === 0,
      () => `${pending()} operations are still in flight`,
    );
  }
}
