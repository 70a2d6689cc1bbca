import type { Millis } from "@sordini/base";
import {
  type BrokerFeature,
  type BrokerOptions,
  type Components,
  createStateBudget,
  operationSet,
} from "@sordini/broker/feature";
import { JobRetention } from "./job-retention.ts";
import * as jobOperations from "./job-operations.ts";
import { Jobs } from "./jobs/jobs.ts";
import { PartitionJobs } from "./jobs/partition-jobs.ts";
import * as schedulerOperations from "./scheduler-operations.ts";
import { Scheduler, type TopicScheduleCounts } from "./scheduler/scheduler.ts";
import { schedulerTopicSpec } from "./scheduler/topic.ts";
import * as shareGroupOperations from "./share-group-operations.ts";
import { shareFetch } from "./share-records.ts";
import { QueueCalls } from "./share/queue-calls.ts";
import { servingLetterFailures } from "./share/dead-letter-health.ts";
import { SharePath } from "./share/share-path.ts";
import { inspectQueues, queueFacts } from "./queue-facts.ts";

export * from "./limits.ts";
export type { RequestedChange, SchedulerFailure } from "./scheduler/types.ts";
export type { ShareOffset } from "./share-group-operations.ts";
export type * from "./share/api.ts";
export { QueueCalls } from "./share/queue-calls.ts";
export { WindowJobs } from "./window/window-jobs.ts";

/** The rows that this feature adds to the broker's operation table. */
export const queueOperations = {
  ...shareGroupOperations,
  ...schedulerOperations,
  ...jobOperations,
  shareFetch,
};
type QueueOperations = typeof queueOperations;

declare module "@sordini/broker" {
  interface OperationTable extends QueueOperations {}
}

export interface ScheduleStatistics extends Pick<TopicScheduleCounts, "topic" | "scheduled"> {
  /** How long ago the earliest record was due, or 0 if none is. */
  readonly lateMs: Millis;
}

export interface Queues extends BrokerFeature {
  /** Describes the topics whose scheduled records this broker coordinates, for the metrics. */
  schedules(): readonly ScheduleStatistics[];
}

/** Finds this feature among those of a broker. */
export function queuesOf(broker: {
  readonly features: readonly BrokerFeature[];
}): Queues | undefined {
  return broker.features.find((each): each is Queues => "schedules" in each);
}

/** Creates the feature with share groups and delayed records. It is a `FeatureFactory`. */
export function createQueues(options: BrokerOptions, core: Components): Queues {
  core.topicCreator.addInternalTopic(schedulerTopicSpec(core.view));
  const queueCalls = new QueueCalls({ ...core, produce: core.produce.path });
  const ports = { ...options, ...core, leaders: queueCalls };
  const budgets = {
    scheduledBytes: createStateBudget(() => core.view.setting("sordini.scheduler.max.bytes")),
  };
  const scheduler = new Scheduler({ ...ports, budgets });
  const share: SharePath = new SharePath({
    ...ports,
    store: queueCalls,
    onSweep: (partition) => void partitionJobs.sweep(partition),
  });
  const jobPorts = { ...ports, share, scheduler, reader: share.reader, calls: queueCalls };
  const jobs = new Jobs(jobPorts);
  const partitionJobs = new PartitionJobs(jobPorts);
  const retention = new JobRetention({ ...core, share });
  return {
    budgets,
    retention,
    schedules: () =>
      scheduler.localCounts().map(({ topic, scheduled, nextDueMs }) => {
        const lateMs = Math.max(0, core.clock.wallMs() - (nextDueMs ?? Infinity));
        return { topic, scheduled, lateMs };
      }),
    operations: operationSet(queueOperations, {
      ...core,
      share,
      scheduler,
      jobs,
      queueCalls,
      retention,
    }),
    peerCalls: [
      ...[...queueCalls.peerCalls, ...jobs.peerCalls, ...partitionJobs.peerCalls],
      ...retention.peerCalls,
      servingLetterFailures(share),
    ],
    healthFacts: (scope) => queueFacts({ ...core, scheduler }, scope),
    clusterHealthFacts: (scope) => inspectQueues(core, scope),
    onLeader: (leader) => scheduler.onLeader(leader),
    onMetadata: () => {
      scheduler.onMetadata();
      share.onMetadata();
    },
    stop: () => scheduler.stop(),
  };
}
