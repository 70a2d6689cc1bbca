import { isFailure, type NodeId, sleep } from "@sordini/base";
import type { InspectedCluster } from "@sordini/model/calls";
import {
  type BrokerReport,
  controllerSilentMsMax,
  type DirectoryFacts,
  examplesMax,
  type PartitionGroup,
  type Sample,
  scheduleOverdueMs,
} from "@sordini/model/health";
import {
  brokerModeOf,
  brokersOf,
  clusterResource,
  countHosts,
  hostOf,
  type Image,
  isLive,
  isRestoring,
  awaitedReplicas,
  isUnderReplicated,
  originalReplicas,
  type QuorumDescription,
  targetReplicas,
  topicResource,
} from "@sordini/metadata";
import type { DirectoryDescription } from "../api.ts";
import { controllerShortTimeoutMs, reconnectDelayMsMin, transactionOverdueMs } from "../limits.ts";
import type { Partition } from "../replicas/partition.ts";
import { objectStoreStatusOf } from "../remote/object-store-status.ts";
import type { BrokerCore } from "./core.ts";
import { type HandlerScope, mapInSlices, operation } from "./operation.ts";
import type { Rule } from "./rules.ts";

// The operations that provide the facts for the rules in "@sordini/model/health" (docs/adr/0053).

interface InspectionRequest {
  /** Set by authorization. The partitions of other topics are counted, but not named. */
  readonly mayName?: (topic: string) => boolean;
}

export interface ClusterInspectionRequest extends InspectionRequest {
  /** Also selects the partitions that have a replica on this broker and are fully in sync. */
  readonly brokerId: NodeId | null;
  /** Extends that selection to all brokers on the same host. */
  readonly wholeHost?: boolean;
}

export interface ClusterInspection extends Omit<InspectedCluster, "quorum"> {
  /** Null if no active controller responded. */
  readonly quorum: QuorumDescription | null;
}

/** Describes what is wrong in the metadata. Without an active controller it responds after 2 s. */
export const describeClusterHealth = operation<ClusterInspectionRequest, ClusterInspection>({
  authorize: namingVisibleTopics(),
  cost: (_, { view }) => view.topics().reduce((sum, { partitions }) => sum + partitions.size, 0),
  async handle(request, scope) {
    const { core, context, releaseSlot } = scope;
    releaseSlot();
    const [isCurrent, quorum] = await Promise.all([
      core.sync.barrier(controllerShortTimeoutMs),
      describeSettledQuorum(core),
    ]);
    const { image } = core.view;
    const brokers = brokersOf(image).map((broker) => ({
      nodeId: broker.brokerId,
      isFenced: !isLive(broker),
      degraded: broker.degraded ?? "",
      mode: brokerModeOf(image, broker.brokerId),
      endpoint: core.view.endpointOf(broker.brokerId, context.caller.listener),
    }));
    const selectedBrokerIds = selectBrokers(image, request);
    const partitions = await groupPartitions({ ...request, selectedBrokerIds }, scope);
    const sharingHosts = await findSharingHosts(request, scope);
    const restoring = emptySample();
    await mapInSlices(core.view.topics(), scope.pause, ({ name }) => {
      if (isRestoring(image, name)) addTo(restoring, name, () => request.mayName?.(name) ?? true);
    });
    return { isCurrent, quorum, brokers, partitions, selectedBrokerIds, sharingHosts, restoring };
  },
});

/** Describes the disks and the logs of this broker. */
export const describeBrokerHealth = operation<
  InspectionRequest,
  BrokerReport & { readonly hasSession: boolean }
>({
  authorize: namingVisibleTopics(),
  cost: (_, { partitions }) => [...partitions].length,
  async handle({ mayName }, { core, pause, releaseSlot }) {
    // A disk that hangs must not block the large requests of other clients.
    releaseSlot();
    const described = await core.describeDirectories();
    const directories = described.map(toDirectoryFacts);
    const offlineReplicas = emptySample();
    const corruptReplicas = emptySample();
    const hangingTransactions = emptySample();
    const idleMsMax = core.view.setting("transaction.max.timeout.ms") + transactionOverdueMs;
    const idleSinceMs = core.clock.monotonicMs() - idleMsMax;
    await mapInSlices([...core.partitions], pause, (partition) => {
      const { name, topicName, logError } = partition;
      const isNamed = () => mayName?.(topicName) ?? true;
      if (logError !== null) addTo(offlineReplicas, name, isNamed);
      else if (partition.log?.integrity.corruptRanges[0] !== undefined) {
        addTo(corruptReplicas, name, isNamed);
      }
      const start = hangingTransactionStart(partition, idleSinceMs);
      if (start !== null) addTo(hangingTransactions, `${name} (start offset ${start})`, isNamed);
    });
    return {
      ...core.configReport?.(),
      hasSession: core.sync.canCatchUp,
      wrongClocks: core.clock.wrongClocks,
      directories,
      offlineReplicas,
      corruptReplicas,
      hangingTransactions,
      objectStore: objectStoreStatusOf(core),
      queueCount: await countQueues(core, pause),
      overdueSchedules: sampleOverdueSchedules(core, mayName),
      ...sampleQuarantined(described, core.view.image, mayName),
    };
  },
});

/** Requires Describe on the cluster, and tells the handler which topics it may name. */
function namingVisibleTopics<Request extends InspectionRequest, Response>(): Rule<
  Request,
  Response
> {
  return (request, permissions) => {
    const mayName = (topic: string) => permissions.allows("describe", topicResource(topic));
    return permissions.check("describe", clusterResource) ?? { request: { ...request, mayName } };
  };
}

/**
 * Describes the quorum once every voter has either been in contact since this call or counts as
 * down. A single description would show a controller that has just died as up.
 */
async function describeSettledQuorum(core: BrokerCore): Promise<QuorumDescription | null> {
  const { client, clock, timers } = core;
  const startMs = clock.monotonicMs();
  for (let pauseMs = reconnectDelayMsMin; ; pauseMs *= 2) {
    const elapsedMs = clock.monotonicMs() - startMs;
    const quorum = await client.describeQuorum(controllerShortTimeoutMs);
    if (isFailure<QuorumDescription>(quorum)) return null;
    // No voter can be in doubt once `elapsedMs` has reached `controllerSilentMsMax`.
    const isInDoubt = quorum.voters.some(
      ({ lastContactMs }) => lastContactMs > elapsedMs && lastContactMs <= controllerSilentMsMax,
    );
    if (!isInDoubt) return quorum;
    await sleep(timers, pauseMs);
  }
}

function selectBrokers(image: Image, { brokerId, wholeHost }: ClusterInspectionRequest): NodeId[] {
  const named = brokerId === null ? undefined : image.brokers.get(brokerId);
  if (named === undefined) return [];
  if (wholeHost !== true) return [named.brokerId];
  const onHost = brokersOf(image).filter((broker) => hostOf(broker) === hostOf(named));
  return onHost.map((broker) => broker.brokerId);
}

/**
 * Finds the partitions that span fewer hosts than they could. For a partition that is being
 * reassigned, it checks the target replicas. Only the hosts of active, live brokers count as
 * available, because the balancer cannot move replicas to any other broker.
 */
async function findSharingHosts(
  { mayName }: InspectionRequest,
  { core: { view }, pause }: HandlerScope,
): Promise<Sample> {
  const { image } = view;
  const sample = emptySample();
  const brokers = brokersOf(image);
  if (countHosts(brokers) === brokers.length) return sample;
  const active = brokers.filter(({ brokerId }) => brokerModeOf(image, brokerId) === "active");
  const availableHosts = [...new Set(active.filter(isLive).map(hostOf))];
  for (const topic of view.topics()) {
    const isNamed = () => mayName?.(topic.name) ?? true;
    await mapInSlices(view.partitionsOf(topic), pause, (state) => {
      const replicas = targetReplicas(state);
      const used = new Set(
        replicas.map((brokerId) => hostOf(image.brokers.get(brokerId) ?? { brokerId })),
      );
      if (used.size === replicas.length || availableHosts.every((host) => used.has(host))) return;
      addTo(sample, `${topic.name}-${state.partition}`, isNamed);
    });
  }
  return sample;
}

/** Groups the selected partitions by their state, which keeps the response small in an outage. */
async function groupPartitions(
  { selectedBrokerIds, mayName }: InspectionRequest & Pick<ClusterInspection, "selectedBrokerIds">,
  { core: { view }, pause }: HandlerScope,
): Promise<PartitionGroup[]> {
  const groups = new Map<string, PartitionGroup & GrowingSample>();
  for (const topic of view.topics()) {
    const configuredMinIsr = view.topicSetting(topic.name, "min.insync.replicas");
    const isNamed = () => mayName?.(topic.name) ?? true;
    await mapInSlices(view.partitionsOf(topic), pause, (state) => {
      const hasLeader = state.leader >= 0;
      const isr = hasLeader ? state.isr : awaitedReplicas(state);
      const minIsr = Math.min(configuredMinIsr, originalReplicas(state).length);
      const isHealthy = hasLeader && !isUnderReplicated(state) && isr.length >= minIsr;
      if (isHealthy && !selectedBrokerIds.some((id) => state.replicas.includes(id))) return;
      const replicas = originalReplicas(state).toSorted((a, b) => a - b);
      const key = `${hasLeader} ${replicas.join()} ${isr.join()} ${minIsr}`;
      const group = groups.get(key) ?? { hasLeader, replicas, isr, minIsr, ...emptySample() };
      groups.set(key, group);
      addTo(group, `${topic.name}-${state.partition}`, isNamed);
    });
  }
  return [...groups.values()];
}

/**
 * Returns the first offset of a leader's oldest transaction if its producer has been idle since
 * `idleSinceMs`. That is a time of the broker's clock, because producers may use any timestamps.
 */
function hangingTransactionStart({ replica, producers }: Partition, idleSinceMs: number) {
  const oldest = replica.role === "leader" ? producers?.table?.oldestTransaction() : undefined;
  return oldest !== undefined && oldest.lastAppendMs <= idleSinceMs ? oldest.firstOffset : null;
}

async function countQueues({ groups }: BrokerCore, pause: HandlerScope["pause"]): Promise<number> {
  let count = 0;
  for (const { image } of groups.committedStates()) {
    await mapInSlices(image.groups.values(), pause, ({ type }) => {
      if (type === "share") count += 1;
    });
  }
  return count;
}

function sampleOverdueSchedules(
  { scheduler, clock }: BrokerCore,
  mayName: InspectionRequest["mayName"],
): Sample {
  const sample = emptySample();
  for (const { topic, overdue, nextDueMs } of scheduler.localCounts()) {
    if (nextDueMs === null || clock.wallMs() - nextDueMs <= scheduleOverdueMs) continue;
    addTo(sample, `${topic} (${overdue} due)`, () => mayName?.(topic) ?? true);
  }
  return sample;
}

function sampleQuarantined(
  directories: readonly DirectoryDescription[],
  image: Image,
  mayName: InspectionRequest["mayName"],
): Pick<BrokerReport, "quarantinedCommitted" | "quarantinedUnconfirmed"> {
  const samples = { committed: emptySample(), unconfirmed: emptySample() };
  for (const { id, path, status } of directories.flatMap(({ quarantined }) => quarantined)) {
    const topic = image.topics.get(id.topicId)?.name ?? id.topicId;
    addTo(samples[status], `${topic}-${id.partition} in ${path}`, () => mayName?.(topic) ?? true);
  }
  return { quarantinedCommitted: samples.committed, quarantinedUnconfirmed: samples.unconfirmed };
}

function toDirectoryFacts({ path, outage, space }: DirectoryDescription): DirectoryFacts {
  const state = outage === "exhausted" ? "full" : (outage ?? "online");
  return { path, state, totalBytes: space?.totalBytes ?? 0, usableBytes: space?.usableBytes ?? 0 };
}

interface GrowingSample {
  count: number;
  examples: string[];
}

function emptySample(): GrowingSample {
  return { count: 0, examples: [] };
}

function addTo(sample: GrowingSample, example: string, isNamed: () => boolean): void {
  sample.count += 1;
  if (sample.examples.length < examplesMax && isNamed()) sample.examples.push(example);
}
