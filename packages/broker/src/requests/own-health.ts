import { isFailure, type NodeId } from "@sordini/base";
import {
  assessHealth,
  type BrokerProbe,
  type ControllerFacts,
  type Finding,
  type MetadataSource,
} from "@sordini/model/health";
import { brokersOf, isLive, type QuorumReplica } from "@sordini/metadata";
import { yieldToEventLoop } from "@sordini/storage";
import { entriesPerStepMax, healthReportersMax, internalTimeoutMs } from "../limits.ts";
import type { BrokerCore } from "./core.ts";
import {
  type ClusterInspection,
  describeBrokerHealth,
  describeClusterHealth,
} from "./health-operations.ts";
import type { HandlerScope } from "./operation.ts";

/** Resolves to true if the broker responds to a request. It never rejects. */
export type ProbeBroker = (brokerId: NodeId) => Promise<boolean>;

/**
 * Applies the rules of `cluster health` for this broker's metrics, without checking ACLs. Every
 * broker checks its own disks and logs, and a few also check the metadata and the other nodes.
 */
export async function assessOwnHealth(
  core: BrokerCore,
  { nodeId, probe }: { readonly nodeId: NodeId; readonly probe: ProbeBroker },
): Promise<readonly Finding[]> {
  const scope = backgroundScope(core);
  const report = await describeBrokerHealth.handle({}, scope);
  const own: BrokerProbe = isFailure(report)
    ? { kind: "silent", reason: report.message }
    : { kind: "report", ...report };
  const cluster = checksCluster(core, nodeId)
    ? await describeClusterHealth.handle({ brokerId: null }, scope)
    : null;
  if (cluster === null || isFailure<ClusterInspection>(cluster)) {
    return assessHealth({
      source: { kind: "public", reason: "Other brokers check the cluster", hasController: true },
      brokers: [{ nodeId, isFenced: false, mode: "active", probe: own }],
      partitions: [],
    }).findings;
  }
  const probeOf = async (brokerId: NodeId): Promise<BrokerProbe> => {
    if (brokerId === nodeId) return own;
    if (await probe(brokerId)) return { kind: "refused", reason: "It checks its own disks" };
    return { kind: "silent", reason: "It does not respond" };
  };
  const brokers = await Promise.all(
    cluster.brokers.map(async (broker) => ({ ...broker, probe: await probeOf(broker.nodeId) })),
  );
  return assessHealth({ ...cluster, source: sourceOf(cluster), brokers }).findings;
}

/** A broker without a session cannot know whether the usual reporters are still running. */
function checksCluster({ view, sync }: BrokerCore, nodeId: NodeId): boolean {
  const before = brokersOf(view.image).filter((each) => isLive(each) && each.brokerId < nodeId);
  return before.length < healthReportersMax || !sync.canCatchUp;
}

function backgroundScope(core: BrokerCore): HandlerScope {
  const caller = { address: "metrics", listener: "", clientId: "", principal: "" };
  let steps = 0;
  return {
    core,
    context: { caller, timeoutMs: internalTimeoutMs },
    pause: () => (++steps % entriesPerStepMax === 0 ? yieldToEventLoop(core.timers) : undefined),
    releaseSlot: () => undefined,
  };
}

function sourceOf({ isCurrent, quorum }: ClusterInspection): MetadataSource {
  if (quorum === null) return { kind: "stale", quorum };
  return {
    kind: isCurrent ? "current" : "stale",
    quorum: {
      highWatermark: quorum.highWatermark,
      voters: quorum.voters.map(toControllerFacts),
      observers: quorum.observers.map(toControllerFacts),
      configuredVoterCount: quorum.configuredVoterCount || null,
    },
  };
}

function toControllerFacts(replica: QuorumReplica): ControllerFacts {
  const { nodeId, logEnd, lastContactMs, lastCaughtUpMs } = replica;
  return {
    nodeId,
    logEndOffset: logEnd,
    lastContactMs: lastContactMs < 0 ? null : lastContactMs,
    lastCaughtUpMs: lastCaughtUpMs < 0 ? null : lastCaughtUpMs,
    hasDiverged: replica.hasDiverged === true,
  };
}
