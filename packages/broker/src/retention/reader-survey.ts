import {
  backgroundOf,
  type Clock,
  type Failure,
  isFailure,
  type Millis,
  type NodeId,
  type PartitionKey,
  partitionKey,
  type Timers,
} from "@sordini/base";
import type { CoordinatorState } from "@sordini/coordinators";
import { partitionOf, type PartitionRef, partitionsOf, topicByName } from "@sordini/metadata";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { Groups } from "../groups/groups.ts";
import { offsetsTopic } from "../groups/offsets-topic.ts";
import { readReport } from "../health/read-report.ts";
import { internalTimeoutMs } from "../limits.ts";
import { type CallPeer, serving } from "../ports/peer-calls.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import {
  type LedTopic,
  readSlowestGroups,
  slowestGroups,
  type SlowestGroupsRequest,
  type SlowGroup,
} from "./slowest-groups.ts";
import { fullestOf, type Reader, type WaitingFacts } from "./waiting-rules.ts";

export interface ReaderSurveyOptions {
  readonly view: ClusterView;
  readonly partitions: PartitionTable;
  readonly groups: Pick<Groups, "readShard">;
  readonly callPeer: CallPeer;
  readonly clock: Clock;
  readonly timers: Timers;
  /** The interval between the checks of retention. */
  readonly checkMs: Millis;
}

/** The groups of each partition that was asked for, and whether every coordinator has responded. */
interface Readers {
  readonly byPartition: ReadonlyMap<PartitionKey, readonly Reader[]>;
  readonly isComplete: boolean;
}

interface Survey {
  readonly startedAtMs: Millis;
  readers: Promise<Readers> | null;
  readonly disks: Map<NodeId, Promise<number>>;
}

/** The partitions of one check share a survey, unless the check takes longer than this. */
const surveyMsMax = 10_000;

/** Asks the coordinators for the groups' offsets, and the replicas for their disks. */
export class ReaderSurvey {
  readonly peerCalls = [serving(readSlowestGroups, (request, ms) => this.#serve(request, ms))];
  readonly #options: ReaderSurveyOptions;
  #survey: Survey | null = null;

  constructor(options: ReaderSurveyOptions) {
    this.#options = options;
  }

  /** Resolves to the slowest established groups of a partition that this broker leads. */
  async groupsOf(ref: PartitionRef): Promise<Pick<WaitingFacts, "groups" | "isComplete">> {
    const { byPartition, isComplete } = await (this.#current().readers ??= this.#readGroups());
    // The leadership may be newer than the survey.
    const groups = byPartition.get(partitionKey(ref));
    return { groups: groups ?? [], isComplete: isComplete && groups !== undefined };
  }

  /**
   * Resolves to the used fraction of the fullest disk among the replicas. A broker that does not
   * respond counts as empty, because a restart must not delete what a group holds.
   */
  async diskUsedOf(ref: PartitionRef): Promise<number> {
    const { disks } = this.#current();
    const replicas = partitionOf(this.#options.view.image, ref)?.replicas ?? [];
    const reads = replicas.map((nodeId) => {
      const read = disks.get(nodeId) ?? this.#readDisks(nodeId);
      disks.set(nodeId, read);
      return read;
    });
    return Math.max(0, ...(await Promise.all(reads)));
  }

  #current(): Survey {
    const { clock, checkMs } = this.#options;
    const nowMs = clock.monotonicMs();
    const oldestMs = nowMs - Math.min(checkMs / 2, surveyMsMax);
    if (this.#survey === null || this.#survey.startedAtMs < oldestMs) {
      this.#survey = { startedAtMs: nowMs, readers: null, disks: new Map() };
    }
    return this.#survey;
  }

  async #readDisks(nodeId: NodeId): Promise<number> {
    const target = { nodeId, timeoutMs: internalTimeoutMs };
    const report = await this.#options.callPeer(readReport(), null, target);
    return isFailure(report) ? 0 : fullestOf(report.directories);
  }

  async #readGroups(): Promise<Readers> {
    const { view, callPeer } = this.#options;
    const topics = this.#ledTopics();
    const byPartition = new Map<PartitionKey, Reader[]>();
    for (const { topicId, partitions } of topics) {
      for (const partition of partitions) byPartition.set(partitionKey({ topicId, partition }), []);
    }
    const offsets = topicByName(view.image, offsetsTopic);
    const byCoordinator = Map.groupBy(offsets ? partitionsOf(offsets) : [], ({ leader }) => leader);
    const calls = [...byCoordinator].map(async ([nodeId, led]) => {
      if (nodeId === -1) return false;
      const request = { shards: led.map(({ partition }) => partition), topics };
      const target = { nodeId, timeoutMs: internalTimeoutMs };
      const groups = await callPeer(readSlowestGroups, request, target);
      if (isFailure(groups)) return false;
      for (const { groupId, holdsUntilMs, positions } of groups) {
        for (const { offset, ...ref } of positions) {
          byPartition.get(partitionKey(ref))?.push({ groupId, holdsUntilMs, offset });
        }
      }
      return true;
    });
    return { byPartition, isComplete: (await Promise.all(calls)).every(Boolean) };
  }

  #ledTopics(): LedTopic[] {
    const { view, partitions } = this.#options;
    const topics = new Map<string, LedTopic & { partitions: number[] }>();
    for (const { ref, topicName: name, replica } of partitions) {
      if (replica.role !== "leader") continue;
      const topic = topics.get(ref.topicId) ?? { name, topicId: ref.topicId, partitions: [] };
      topic.partitions.push(ref.partition);
      topics.set(ref.topicId, topic);
    }
    return [...topics.values()].filter(({ name }) => view.hasDefaultRetention(name));
  }

  async #serve(
    { shards, topics }: SlowestGroupsRequest,
    timeoutMs: Millis,
  ): Promise<readonly SlowGroup[] | Failure> {
    const { groups, view, clock } = this.#options;
    const reads = shards.map((shard) => groups.readShard(shard, timeoutMs));
    const states: CoordinatorState[] = [];
    for (const state of await Promise.all(reads)) {
      if (isFailure<CoordinatorState>(state)) return state;
      states.push(state);
    }
    const isQueue = (groupId: string, name: string) =>
      view.queueTopicsOf(groupId).some(({ topic }) => topic === name);
    const context = { topics, wallMs: clock.wallMs(), isQueue };
    return backgroundOf(this.#options).run(slowestGroups(states, context));
  }
}
