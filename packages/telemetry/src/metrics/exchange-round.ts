import {
  backgroundOf,
  type Clock,
  type Millis,
  type NodeId,
  type Offset,
  type Steps,
  type Timers,
  type TopicId,
} from "@sordini/base";
import {
  type Backlog,
  type BacklogQuery,
  chunksOf,
  coordinatorsOf,
  currentShareCounts,
  endOfLog,
  entriesPerStepMax,
  type GroupReport,
  type PartitionOffsets,
} from "@sordini/broker";
import { type Image, partitionOf, type PartitionRef } from "@sordini/metadata";
import type { ShareCounts } from "@sordini/model";
import { ageSearchMsMax } from "./limits.ts";

/** "node" needs the lag of this broker's groups. "cluster" needs all groups and all offsets. */
export type Scope = "node" | "cluster";

/** Calls any broker, including this one. A call that fails resolves to null. */
export interface Brokers {
  reportGroups(brokerId: NodeId): Promise<GroupReport | null>;
  describeBacklogs(
    brokerId: NodeId,
    queries: readonly BacklogQuery[],
    searchMs: Millis,
  ): Promise<readonly (Backlog | null)[] | null>;
}

/** A group's lag in one partition, with the age of its oldest unread record. */
export interface Lag {
  readonly records: number;
  /** Null if the leader could not determine it. */
  readonly ageMs: Millis | null;
}

/** A share group's jobs in one partition, with the age of the oldest if it is known. */
export interface QueueBacklog {
  readonly counts: ShareCounts;
  readonly ageMs: Millis | null;
}

/** The results of one round. Values that a broker did not report are absent. */
export interface Collected {
  /** The report of each coordinator. */
  readonly reports: ReadonlyMap<NodeId, GroupReport>;
  /** The lag of each group, by group id. */
  readonly lags: ReadonlyMap<string, ByPartition<Lag>>;
  /** The jobs of each share group, by group id. */
  readonly queues: ReadonlyMap<string, ByPartition<QueueBacklog>>;
  /** It is filled only for the scope "cluster". */
  readonly offsets: ByPartition<PartitionOffsets>;
}

export interface RoundOptions {
  readonly nodeId: NodeId;
  readonly brokers: Brokers;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly timers: Timers;
}

/** A map with partitions as its keys. */
export class ByPartition<T> {
  readonly #topics = new Map<TopicId, Map<number, T>>();

  get({ topicId, partition }: PartitionRef): T | undefined {
    return this.#topics.get(topicId)?.get(partition);
  }

  set({ topicId, partition }: PartitionRef, value: T): void {
    const partitions = this.#topics.get(topicId) ?? new Map<number, T>();
    this.#topics.set(topicId, partitions.set(partition, value));
  }
}

/** A consumer can commit any offset, even one beyond the end, but its lag is never negative. */
export function lagBehind({ highWatermark }: PartitionOffsets, committed: Offset): number {
  return Math.max(0, highWatermark - committed);
}

/**
 * Collects the committed offsets from the coordinators, and then the end offsets from the leaders.
 * In this order, the lag can be too high by what was consumed in between, but is never too low.
 */
export async function collect(
  image: Image,
  scope: Scope,
  options: RoundOptions,
): Promise<Collected> {
  const { nodeId, brokers } = options;
  const background = backgroundOf(options);
  const reports = new Map<NodeId, GroupReport>();
  const coordinators = scope === "cluster" ? [...coordinatorsOf(image)] : [nodeId];
  await Promise.all(
    coordinators.map(async (coordinator) => {
      const report = await brokers.reportGroups(coordinator);
      if (report !== null) reports.set(coordinator, report);
    }),
  );
  const plan = new QueryPlan(image);
  if (scope === "cluster") await background.run(plan.addPartitions(image.topics.keys()));
  for (const report of reports.values()) {
    await background.run(plan.addGroups(report));
    await background.run(plan.addQueues(report));
  }
  await Promise.all([...plan.byLeader].map(([leader, queries]) => send(leader, queries, options)));
  return { reports, lags: plan.lags, queues: plan.queues, offsets: plan.offsets };
}

/** Collects the offsets of these topics' partitions from their leaders, which read no logs. */
export async function collectOffsets(
  image: Image,
  topicIds: Iterable<TopicId>,
  options: RoundOptions,
): Promise<ByPartition<PartitionOffsets>> {
  const plan = new QueryPlan(image);
  await backgroundOf(options).run(plan.addPartitions(topicIds));
  await Promise.all([...plan.byLeader].map(([leader, queries]) => send(leader, queries, options)));
  return plan.offsets;
}

interface Query extends BacklogQuery {
  readonly onBacklog: (backlog: Backlog) => void;
}

/** The queries of one round, and the maps into which their results go. */
class QueryPlan {
  readonly byLeader = new Map<NodeId, Query[]>();
  readonly lags = new Map<string, ByPartition<Lag>>();
  readonly queues = new Map<string, ByPartition<QueueBacklog>>();
  readonly offsets = new ByPartition<PartitionOffsets>();
  readonly #image: Image;

  constructor(image: Image) {
    this.#image = image;
  }

  *addPartitions(topicIds: Iterable<TopicId>): Steps<void> {
    for (const topicId of topicIds) {
      const count = this.#image.topics.get(topicId)?.partitions.size ?? 0;
      for (let partition = 0; partition < count; partition++) {
        const onBacklog = (backlog: Backlog) => this.offsets.set({ topicId, partition }, backlog);
        this.#add({ topicId, partition, offset: endOfLog, onBacklog });
        yield;
      }
    }
  }

  *addGroups({ groups }: GroupReport): Steps<void> {
    for (const { groupId, topics } of groups) {
      const lags = new ByPartition<Lag>();
      this.lags.set(groupId, lags);
      for (const { topicId, offsets } of topics) {
        for (const [partition, offset] of offsets.entries()) {
          const onBacklog = (backlog: Backlog): void => {
            const lag = { records: lagBehind(backlog, offset), ageMs: backlog.ageMs };
            lags.set({ topicId, partition }, lag);
          };
          if (offset >= 0) this.#add({ topicId, partition, offset, onBacklog });
          yield;
        }
      }
      yield;
    }
  }

  *addQueues({ queues = [] }: GroupReport): Steps<void> {
    for (const { groupId, topics } of queues) {
      const backlogs = new ByPartition<QueueBacklog>();
      this.queues.set(groupId, backlogs);
      for (const { topicId, partitions } of topics) {
        for (const [partition, progress] of partitions.entries()) {
          const onBacklog = (backlog: Backlog): void => {
            const counts = currentShareCounts(progress, backlog);
            backlogs.set({ topicId, partition }, { counts, ageMs: backlog.ageMs });
          };
          this.#add({ topicId, partition, offset: Math.max(0, progress.start), onBacklog });
          yield;
        }
      }
      yield;
    }
  }

  #add(query: Query): void {
    const leader = partitionOf(this.#image, query)?.leader ?? -1;
    if (leader === -1) return;
    const queries = this.byLeader.get(leader) ?? [];
    this.byLeader.set(leader, queries);
    queries.push(query);
  }
}

/** Sends one call at a time, and gives up on a leader after its first failure. */
async function send(
  leader: NodeId,
  queries: readonly Query[],
  { brokers, clock, timers }: RoundOptions,
): Promise<void> {
  const searchEndMs = clock.monotonicMs() + ageSearchMsMax;
  for (const chunk of chunksOf(queries, entriesPerStepMax)) {
    const searchMs = Math.max(0, Math.round(searchEndMs - clock.monotonicMs()));
    const backlogs = await brokers.describeBacklogs(leader, chunk, searchMs);
    if (backlogs === null) return;
    for (const [index, backlog] of backlogs.entries()) {
      if (backlog !== null) chunk[index]?.onBacklog(backlog);
    }
    // A call to this broker itself may complete without leaving the event-loop tick.
    await backgroundOf({ clock, timers }).nextSlice();
  }
}
