import type { PartitionGroup, Sample } from "@sordini/model/health";
import {
  type BrokerApi,
  chunksOf,
  type ClusterInspection,
  type LatencyHistogram,
  mapInSlices,
  type Pause,
  type TrafficReport,
} from "@sordini/broker";
import { EncodedMessage, type Handlers, type inspectionService, sordini } from "@sordini/rpc";
import { entriesPerStepMax } from "../limits.ts";
import { toQuorumResponse } from "../translate/quorum.ts";
import { orThrow, requireMetadata } from "../translate/refuse.ts";
import { contextsOn } from "./request-context.ts";

const { DescribeTrafficResponse, InspectClusterResponse } = sordini.operations.v1;

/** Implements InspectionService on one listener. */
export function inspectionHandlers(
  broker: BrokerApi,
  listener: string,
): Handlers<typeof inspectionService> {
  const contextOf = contextsOn(listener);
  return {
    async inspectCluster({ brokerId, wholeHost }, origin) {
      requireMetadata(broker);
      const request = { brokerId: brokerId ?? null, wholeHost };
      const parts = await broker.describeClusterHealth(request, contextOf(origin), encodeCluster);
      return new EncodedMessage(orThrow(parts));
    },
    async inspectBroker(_, origin) {
      const report = orThrow(await broker.describeBrokerHealth({}, contextOf(origin)));
      return {
        hasSession: report.hasSession,
        wrongClocks: [...(report.wrongClocks ?? [])],
        configWarnings: [...(report.configWarnings ?? [])],
        peerRefusal: report.peerRefusal ?? "",
        directories: [...report.directories],
        corruptReplicas: toSample(report.corruptReplicas),
        quarantinedCommitted: toSample(report.quarantinedCommitted),
        quarantinedUnconfirmed: toSample(report.quarantinedUnconfirmed),
        offlineReplicas: toSample(report.offlineReplicas),
        hangingTransactions: toSample(report.hangingTransactions),
      };
    },
    async describeTraffic({ includeTopics }, origin) {
      const parts = await broker.describeTraffic(
        { includeTopics },
        contextOf(origin),
        encodeTraffic,
      );
      return new EncodedMessage(orThrow(parts));
    },
  };
}

async function encodeTraffic({ sample }: TrafficReport, pause: Pause): Promise<Uint8Array[]> {
  if (sample === null) return [];
  const produceLatency = toHistogram(sample.produceLatency);
  const fetchLatency = toHistogram(sample.fetchLatency);
  const head = DescribeTrafficResponse.encode({
    sample: { ...sample, produceLatency, fetchLatency },
  }).finish();
  const rest = await mapInSlices(chunksOf(sample.topics, entriesPerStepMax), pause, (chunk) => {
    const topics = chunk.map((counters) => ({ topic: counters.topic, counters }));
    return DescribeTrafficResponse.encode({ topics }).finish();
  });
  return [head, ...rest];
}

function toHistogram({ boundsMs, counts, sumMs }: LatencyHistogram) {
  return { boundsMs: [...boundsMs], counts: [...counts], sumMs };
}

async function encodeCluster(inspection: ClusterInspection, pause: Pause): Promise<Uint8Array[]> {
  const { isCurrent, quorum, brokers, partitions } = inspection;
  const head = InspectClusterResponse.encode({
    isCurrent,
    quorum: quorum && toQuorumResponse(quorum),
    brokers: brokers.map(({ endpoint, ...broker }) => ({ ...broker, ...endpoint })),
    selectedBrokerIds: [...inspection.selectedBrokerIds],
    sharingHosts: toSample(inspection.sharingHosts),
  }).finish();
  const rest = await mapInSlices(chunksOf(partitions, entriesPerStepMax), pause, (chunk) =>
    InspectClusterResponse.encode({ partitions: chunk.map(toGroup) }).finish(),
  );
  return [head, ...rest];
}

function toGroup(group: PartitionGroup) {
  const { hasLeader, replicas, isr, minIsr } = group;
  return {
    ...toSample(group),
    hasLeader,
    replicas: [...replicas],
    isr: [...isr],
    minIsr: minIsr ?? 0,
  };
}

function toSample({ count, examples }: Sample) {
  return { count, examples: [...examples] };
}
