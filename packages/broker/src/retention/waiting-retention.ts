import { isFailure, type Millis, type Offset, quoted } from "@sordini/base";
import { topicByName } from "@sordini/metadata";
import { type BrokerReport, examplesMax, type ReaderFacts } from "@sordini/model/health";
import type { PartitionLog } from "@sordini/storage";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import type { BrokerFeature } from "../feature.ts";
import type { Backlog, BacklogReader } from "../fetch/backlogs.ts";
import { offsetsTopic } from "../groups/offsets-topic.ts";
import { emptySample, type GrowingSample, type HealthScope } from "../ports/health-source.ts";
import { internalTimeoutMs } from "../limits.ts";
import { isEndStalled } from "../replicas/deletable-end.ts";
import { type LeaderReplica, leaderReplicaOf } from "../replicas/leader-replica.ts";
import type { QueueHold, RetentionHolds } from "../ports/retention-hold.ts";
import { ReaderSurvey, type ReaderSurveyOptions } from "./reader-survey.ts";
import { type ObservedReader, type Reader, stateOfReader, waitingHolds } from "./waiting-rules.ts";

export interface WaitingRetentionOptions extends ReaderSurveyOptions {
  readonly clock: ClusterClock;
  readonly backlogs: BacklogReader;
  readonly holdRetention: BrokerFeature["holdRetention"];
}

/** What the latest check of a partition has found. */
interface Check {
  readonly readers: readonly ObservedReader[];
  readonly diskUsed: number;
  readonly expiredEnd: Offset;
}

const caller = { address: "retention", listener: "", clientId: "", principal: "" };

/**
 * Collects the holds for each check of retention, and reports the readers that it waits for or has
 * passed (docs/design/compaction.md#waiting-for-readers).
 */
export class WaitingRetention implements BrokerFeature {
  readonly peerCalls;
  readonly #options: WaitingRetentionOptions;
  readonly #survey: ReaderSurvey;
  readonly #checks = new WeakMap<LeaderReplica, Check>();

  constructor(options: WaitingRetentionOptions) {
    this.#options = options;
    this.#survey = new ReaderSurvey(options);
    this.peerCalls = this.#survey.peerCalls;
  }

  /** Returns null if nothing can hold the partition's records. The promise never rejects. */
  holdsOf(leader: LeaderReplica, log: PartitionLog): Promise<RetentionHolds> | null {
    const { view, holdRetention, clock } = this.#options;
    const queues = holdRetention?.(leader) ?? null;
    const hasReaders = queues !== null || topicByName(view.image, offsetsTopic) !== undefined;
    if (!hasReaders || !view.hasDefaultRetention(view.topicName(leader.ref.topicId) ?? "")) {
      this.#checks.delete(leader);
      return queues?.then((holds) => ({ holds })) ?? null;
    }
    // The records below the local start are in the object store, and may have expired too.
    const expiredEndMax = log.sealExpired(leader.highWatermark, { nowMs: clock.retentionTimeMs });
    return this.#collect(leader, { queues, expiredEndMax, retentionMs: log.config.retentionMs });
  }

  async #collect(
    leader: LeaderReplica,
    log: {
      queues: Promise<readonly QueueHold[]> | null;
      expiredEndMax: Offset;
      retentionMs: Millis;
    },
  ): Promise<RetentionHolds> {
    const mayDelete = log.expiredEndMax > leader.logStart || isEndStalled(leader);
    const [{ groups, isComplete }, queues, diskUsed] = await Promise.all([
      this.#survey.groupsOf(leader.ref),
      log.queues ?? Promise.resolve([]),
      mayDelete ? this.#survey.diskUsedOf(leader.ref) : 0,
    ]);
    const ofQueues = queues.flatMap(({ groupId, offset, isExtensible }) =>
      offset === null || !isExtensible ? [] : [{ groupId, offset, holdsUntilMs: null }],
    );
    const behind = [...groups, ...ofQueues].filter(
      ({ offset }) => (offset ?? 0) < log.expiredEndMax,
    );
    const readers = await Promise.all(
      behind.map((reader) => this.#observe(leader, reader, log.retentionMs)),
    );
    const nowMs = this.#options.clock.retentionTimeMs;
    return {
      holds: waitingHolds({ groups, isComplete, queues, diskUsed, nowMs }),
      onExpired: (expiredEnd) => void this.#checks.set(leader, { readers, diskUsed, expiredEnd }),
    };
  }

  async #observe(
    leader: LeaderReplica,
    reader: Reader,
    retentionMs: Millis,
  ): Promise<ObservedReader> {
    const { groupId, offset, holdsUntilMs } = reader;
    if (holdsUntilMs !== null && offset !== null && offset < leader.logStart) {
      // The record is gone, so only an earlier check can tell whether there was one.
      const earlier = this.#checks.get(leader)?.readers;
      const same = earlier?.find((each) => each.groupId === groupId && each.offset === offset);
      return { ...reader, overdueMs: same?.overdueMs ?? null };
    }
    const position = { ...leader.ref, leaderEpoch: -1, offset: offset ?? 0 };
    const call = { caller, timeoutMs: internalTimeoutMs };
    const [backlog] = await this.#options.backlogs.describe([position], call);
    const ageMs = backlog === undefined || isFailure<Backlog>(backlog) ? null : backlog.ageMs;
    return { ...reader, overdueMs: ageMs === null ? null : ageMs - retentionMs };
  }

  readonly healthFacts = async (scope: HealthScope): Promise<Partial<BrokerReport>> => {
    const { partitions, clock } = this.#options;
    const byState = new Map<ReaderFacts["state"], GrowingSample>();
    for (const partition of [...partitions]) {
      const leader = leaderReplicaOf(partition);
      const check = leader && this.#checks.get(leader);
      if (!check || check.readers.length === 0) continue;
      const log = { ...check, logStart: leader.logStart, nowMs: clock.retentionTimeMs };
      for (const reader of check.readers) {
        const state = stateOfReader(reader, log);
        if (state === null) continue;
        const sample = byState.get(state) ?? emptySample();
        byState.set(state, sample);
        sample.count += 1;
        const { groupId } = reader;
        if (sample.examples.length >= examplesMax || !scope.mayName(partition.topicName)) continue;
        const name = groupId === null ? "a queue without a worker" : nameOf(groupId, scope);
        sample.examples.push(`${name} in ${partition.name}`);
        sample.subjects.push({ kind: "topic", name: partition.topicName });
      }
      await scope.pause();
    }
    if (byState.size === 0) return {};
    return { slowReaders: [...byState].map(([state, sample]) => ({ state, ...sample })) };
  };
}

function nameOf(groupId: string, { mayNameGroup }: HealthScope): string {
  return mayNameGroup(groupId) ? `group ${quoted(groupId)}` : "a group that you may not describe";
}
