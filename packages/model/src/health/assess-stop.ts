import { counted, type NodeId } from "@sordini/base";
import type { StopObstacle } from "./types.ts";
import type { BrokerFacts, ClusterFacts, PartitionGroup, QuorumFacts } from "./facts.ts";
import { isDown, isLagging, majorityOf } from "./voters.ts";
import { listed, merged, nodes, sampleOf, sentence } from "./wording.ts";

/**
 * Returns the reasons why stopping these brokers or controllers together now would interrupt
 * service. Only current metadata can show that there are none. A node that is not known to work is
 * counted as down, even if the controller has not noticed yet.
 */
export function assessStop(facts: ClusterFacts, nodeIds: readonly NodeId[]): StopObstacle[] {
  const { source } = facts;
  if (source.kind === "current") {
    return [...checkQuorum(facts, source.quorum, nodeIds), ...checkReplicas(facts, nodeIds)];
  }
  let cause = "No broker could confirm that its metadata is current";
  if (source.kind !== "stale") cause = source.reason;
  else if (source.quorum === null) cause = "There is no active controller";
  const message = `The state of the cluster is unknown. ${sentence(cause)}`;
  return [{ code: "stale-metadata", unavoidable: false, message, count: 1, examples: [] }];
}

function checkQuorum({ brokers }: ClusterFacts, quorum: QuorumFacts, stopped: readonly NodeId[]) {
  const others = quorum.voters.filter(({ nodeId }) => !stopped.includes(nodeId));
  if (others.length === quorum.voters.length) return [];
  const silent = new Set(brokers.filter(suggestsDeadNode).map(({ nodeId }) => nodeId));
  const missing = others
    .filter((voter) => isDown(voter) || isLagging(voter, quorum) || silent.has(voter.nodeId))
    .map(({ nodeId }) => nodeId);
  const remaining = others.length - missing.length;
  const majority = majorityOf(quorum);
  if (remaining >= majority) return [];
  const unavoidable = missing.length === 0;
  const voters = counted(quorum.voters.length, "voter");
  const loss = `The quorum would lose its majority: ${remaining} of ${voters} would remain`;
  const message = unavoidable ? `${loss}.` : `${loss}. Wait for ${nodes("controller", missing)}.`;
  return [{ code: "quorum", unavoidable, message, ...sampleOf(missing) } as const];
}

/**
 * A broker that does not respond suggests that the controller in the same process is down too. A
 * drained and fenced broker does not, because its node may now run only the controller role.
 */
function suggestsDeadNode({ probe, isFenced, mode }: BrokerFacts): boolean {
  return probe.kind === "silent" && !(isFenced && mode === "draining");
}

/** What stopping the broker would do to some partitions. */
interface Impact {
  readonly group: PartitionGroup;
  readonly code: "partitions-offline" | "partitions-under-min-isr";
  /** The other replicas that are not in sync. If there are none, the impact is unavoidable. */
  readonly awaited: readonly NodeId[];
}

function checkReplicas(
  { brokers, partitions }: ClusterFacts,
  stopped: readonly NodeId[],
): StopObstacle[] {
  const isStopped = (nodeId: NodeId): boolean => stopped.includes(nodeId);
  // The controller has already moved everything that it can off a broker that is down.
  const running = brokers
    .filter(
      ({ nodeId, isFenced, probe }) => isStopped(nodeId) && !(isFenced && probe.kind === "silent"),
    )
    .map(({ nodeId }) => nodeId);
  const working = new Set(
    brokers.flatMap((each) => (!isStopped(each.nodeId) && isWorking(each) ? each.nodeId : [])),
  );
  // A replica that is still catching up counts too: the partition may be waiting for it.
  const impacts = partitions
    .filter(({ replicas, isr }) => running.some((id) => replicas.includes(id) || isr.includes(id)))
    .flatMap((group): Impact[] => {
      const remaining = group.isr.filter((nodeId) => working.has(nodeId));
      if (remaining.length >= (group.minIsr ?? 1)) return [];
      const code = remaining.length === 0 ? "partitions-offline" : "partitions-under-min-isr";
      const awaited = group.replicas.filter((id) => !isStopped(id) && !remaining.includes(id));
      return [{ group, code, awaited }];
    });
  const alike = Map.groupBy(impacts, ({ code, awaited }) => `${code} ${awaited.length === 0}`);
  return [...alike.keys()].sort().map((key) => toObstacle(alike.get(key) as Impact[]));
}

/** A broker stays in the ISRs for a moment after it has died or lost its disk. */
function isWorking({ isFenced, probe }: BrokerFacts): boolean {
  if (isFenced || probe.kind === "silent") return false;
  return probe.kind === "refused" || probe.directories.every(({ state }) => state === "online");
}

function toObstacle(impacts: readonly Impact[]): StopObstacle {
  const { code } = impacts[0] as Impact;
  const sample = merged(impacts.map(({ group }) => group));
  const awaited = impacts.flatMap((impact) => impact.awaited);
  const unavoidable = awaited.length === 0;
  const state = code === "partitions-offline" ? "offline" : "below min.insync.replicas";
  const effect = `${counted(sample.count, "partition")} would be ${state}: ${listed(sample)}.`;
  const remedy = unavoidable
    ? "The replication factor is too low to avoid that."
    : `Wait for the replicas on ${nodes("broker", awaited)}.`;
  return { code, unavoidable, message: `${effect} ${remedy}`, ...sample };
}
