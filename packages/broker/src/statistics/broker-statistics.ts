import {
  backgroundOf,
  type Budget,
  type Clock,
  isFailure,
  type Millis,
  type Offset,
  type Timers,
} from "@sordini/base";
import { type Image, partitionOf, type PartitionRef, type PartitionState } from "@sordini/metadata";
import { effectiveMinIsr, type Replica } from "@sordini/replication";
import type { Call } from "../admission/caller.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { BrokerFeature, ReportedBudget } from "../feature.ts";
import type { Backlog, BacklogReader } from "../fetch/backlogs.ts";
import type { Groups } from "../groups/groups.ts";
import type { ScrubCounts } from "../ports/meter.ts";
import { leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { MoveReporter } from "../push/move-progress.ts";
import { type GroupReport, reportGroups } from "./group-progress.ts";
import { serving } from "../ports/peer-calls.ts";
import { type BacklogQuery, readBacklogs, readGroups, type SizedBacklog } from "./peer-calls.ts";
import type { Budgets } from "../quotas/budgets.ts";

export interface BrokerStatisticsOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly budgets: Budgets;
  readonly features: readonly BrokerFeature[];
  readonly schemas: { readonly budget: Budget | undefined };
  readonly groups: Groups;
  readonly backlogs: BacklogReader;
  readonly scrubCounts: ScrubCounts;
  readonly moves: MoveReporter;
  readonly hasSession: () => boolean;
}

export interface ReplicaStatistics {
  readonly topicName: string;
  readonly state: PartitionState;
  /** Null while the log is not open. */
  readonly sizeBytes: number | null;
  /** The effective `min.insync.replicas` if this replica is the leader, and otherwise null. */
  readonly leaderMinIsr: number | null;
  /** True if a lost connection between in-sync replicas keeps the high watermark from advancing. */
  readonly isStalled: boolean;
}

export interface PartitionOffsets {
  readonly logStart: Offset;
  readonly highWatermark: Offset;
}

/** An offset beyond every log, whose backlog is empty and so needs no disk read. */
export const endOfLog: Offset = Number.MAX_SAFE_INTEGER;

/**
 * The state of a broker as metrics read it. Nothing here checks ACLs, so only this node and other
 * brokers may call it.
 */
export class BrokerStatistics {
  readonly peerCalls = [
    serving(readGroups, (request) => this.reportGroups(request)),
    serving(readBacklogs, ({ queries, searchMs }) => this.describeBacklogs(queries, searchMs)),
  ];
  readonly #options: BrokerStatisticsOptions;

  constructor(options: BrokerStatisticsOptions) {
    this.#options = options;
  }

  /** The metadata, or null while the broker is still replaying older versions of it. */
  get image(): Image | null {
    const { view } = this.#options;
    return view.isCaughtUp ? view.image : null;
  }

  get hasControllerSession(): boolean {
    return this.#options.hasSession();
  }

  /** The budgets that principals share, by name. */
  get budgets(): Readonly<Record<string, ReportedBudget>> {
    const { features, schemas } = this.#options;
    const added = features.flatMap((feature) => Object.entries(feature.budgets ?? {}));
    const budgets = { ...this.#options.budgets, ...Object.fromEntries(added) };
    return schemas.budget === undefined ? budgets : { ...budgets, schemaBytes: schemas.budget };
  }

  get scrubCounts(): Readonly<ScrubCounts> {
    return this.#options.scrubCounts;
  }

  /** An estimate of what the moves of the partitions that this broker leads have yet to copy. */
  get bytesLeftToMove(): number {
    return this.#options.moves.bytesLeft();
  }

  /** Describes the replicas one by one. The caller may pause between two of them. */
  *replicas(): Generator<ReplicaStatistics> {
    const { partitions, view } = this.#options;
    for (const { ref, topicName, log, replica } of partitions) {
      const state = partitionOf(view.image, ref);
      if (state === undefined) continue;
      yield {
        topicName,
        state,
        sizeBytes: log?.sizeBytes ?? null,
        leaderMinIsr: replica.role === "leader" ? effectiveMinIsr(replica) : null,
        isStalled: isStalled(replica, state),
      };
    }
  }

  /** Returns null unless this broker leads the partition and knows its high watermark. */
  offsetsOf(ref: PartitionRef): PartitionOffsets | null {
    const leader = leaderReplicaOf(this.#options.partitions.get(ref));
    const highWatermark = leader?.visibleHighWatermark;
    if (leader === null || highWatermark === undefined) return null;
    return { logStart: leader.logStart, highWatermark };
  }

  /** Reports the groups that this broker coordinates, except those that it is still loading. */
  reportGroups({ onlyQueues } = { onlyQueues: false }): Promise<GroupReport> {
    const { groups, view, clock } = this.#options;
    const context = { cluster: view.image, wallMs: clock.wallMs(), onlyQueues };
    return backgroundOf(this.#options).run(reportGroups(groups.committedStates(), context));
  }

  /**
   * Resolves to one result for each of at most `entriesPerStepMax` queries. It is null if this
   * broker cannot serve the partition. Ages that are not found within `searchMs` are null.
   */
  async describeBacklogs(
    queries: readonly BacklogQuery[],
    searchMs: Millis,
  ): Promise<readonly (SizedBacklog | null)[]> {
    const positions = queries.map(({ topicId, partition, offset }) => {
      return { topicId, partition, offset, leaderEpoch: -1 };
    });
    const call = { caller: metricsCaller, timeoutMs: searchMs };
    const results = await this.#options.backlogs.describe(positions, call);
    return results.map((result, index) => {
      if (isFailure<Backlog>(result)) return null;
      const query = queries[index] as BacklogQuery;
      const log = this.#options.partitions.get(query)?.log;
      if (!log || query.offset >= log.logEnd) return result;
      return { ...result, localBytes: log.sizeBytesFrom(Math.max(query.offset, log.logStart)) };
    });
  }
}

/** All scrapes share one caller, so together they get no more disk reads than one client. */
const metricsCaller: Call["caller"] = {
  address: "metrics",
  listener: "",
  clientId: "",
  principal: "",
};

function isStalled(replica: Replica, { isr }: PartitionState): boolean {
  if (replica.role === "offline") return false;
  if (replica.role === "follower") {
    return replica.phase !== "replicating" && isr.includes(replica.nodeId);
  }
  return replica.followers.some(({ inIsr, attached }) => inIsr && !attached);
}
