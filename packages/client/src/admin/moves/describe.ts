import { moveService, type ReceivedResponseOf } from "@sordini/rpc";
import { indexByPartition, partitionName } from "../../cluster/topic-partitions.ts";
import { attemptTimeoutMsMax } from "../../limits.ts";
import type { BrokerDescription } from "../../types/admin.ts";
import type { MoveWait, MoveWaitReason, PartitionMove } from "../../types/move-admin.ts";
import { settled } from "../items.ts";
import type { MoveContext } from "./context.ts";
import { copyProgressOf } from "./progress.ts";
import type { ListedMove, Snapshot } from "./snapshot.ts";

// The metadata says which partitions move where, and only their leaders know the progress.

type ReportedMove = ReceivedResponseOf<typeof moveService.describeMoves>["moves"][number];

/** A leader's moves by partition name, or why it has not reported them. */
type LeaderReport = ReadonlyMap<string, ReportedMove> | MoveWait;

/** Adds to each move of the snapshot what its leader reports. */
export async function describeMoves(
  context: MoveContext,
  { moves, cluster }: Snapshot,
): Promise<PartitionMove[]> {
  const leaderIds = new Set(moves.map(({ leaderId }) => leaderId));
  const requests = cluster.brokers
    .filter(({ nodeId }) => leaderIds.has(nodeId))
    .map(async (leader) => [leader.nodeId, await requestReport(context, leader)] as const);
  const reports = new Map(await Promise.all(requests));
  return moves.map((move) => toMove(move, reports.get(move.leaderId) ?? noLeader(move)));
}

/** Does not retry: a failure is part of the result. */
async function requestReport(
  { brokers }: MoveContext,
  { nodeId, host, port }: BrokerDescription,
): Promise<LeaderReport> {
  const ms = Math.min(2 * attemptTimeoutMsMax, brokers.requestTimeoutMs);
  const call = { method: moveService.describeMoves, request: {}, ms };
  const response = await settled(`broker ${nodeId}`, brokers.callAtLeader({ host, port }, call));
  if (response.error === null) return indexByPartition(response.value.moves);
  const message = `Broker ${nodeId} has not reported its progress: ${response.error.message}`;
  return { reason: "leaderUnreachable", message };
}

function noLeader({ isr }: ListedMove): MoveWait {
  const awaited = isr.length > 0 ? `broker ${isr.join(" or ")}` : "an eligible replica";
  const message = `A moving partition has no leader until ${awaited} is back`;
  return { reason: "noLeader", message };
}

function toMove(move: ListedMove, report: LeaderReport): PartitionMove {
  const { topic, partition, from, to, adding, removing, leaderId } = move;
  // A leader omits a move that it has not learned of yet, or that has just ended.
  const copies = "reason" in report ? undefined : report.get(partitionName(move))?.replicas;
  const waits = "reason" in report ? [report] : waitsOf(move, copies ?? []);
  const leader = leaderId < 0 ? null : leaderId;
  const progress = copyProgressOf(copies ?? [unknownCopy], waits);
  return { topic, partition, from, to, leader, adding, removing, ...progress, waits };
}

const unknownCopy = { bytesLeft: null, bytesTotal: null, bytesPerSecond: 0 };

function waitsOf({ to, adding, isr }: ListedMove, copies: ReportedMove["replicas"]): MoveWait[] {
  const behind = to.filter((id) => !isr.includes(id));
  if (behind.length > 0 && adding.every((id) => isr.includes(id))) {
    const message = `A move ends once the replica on broker ${behind.join(" or ")} is in sync`;
    return [{ reason: "inSyncReplicas", message }];
  }
  return copies
    .filter(({ waitingFor }) => waitingFor !== "")
    .map(({ brokerId, waitingFor }) => ({
      reason: waitingFor as MoveWaitReason,
      message: explain(waitingFor, brokerId),
    }));
}

const throttleSetting = "sordini.reassignment.throttled.rate";

function explain(reason: string, brokerId: number): string {
  switch (reason) {
    case "throttle":
      return `Copying to broker ${brokerId} is limited by ${throttleSetting}`;
    case "throttleBelowInflow":
      return (
        `Copying to broker ${brokerId} cannot catch up, because producers write faster than the ` +
        `throttle allows. Raise ${throttleSetting}`
      );
    case "queued":
      return `Some copies to broker ${brokerId} are queued behind others`;
    case "brokerDown":
      return `Broker ${brokerId} is down. Start it, or cancel the moves to it`;
    case "notConnected":
      return `Broker ${brokerId} has not started to copy from the leader`;
    case "diskFull":
      return `The disk of broker ${brokerId} is full. Free some space, or cancel the moves to it`;
    case "directoryOffline":
      return `A log directory of broker ${brokerId} is offline. See that broker's log`;
    default:
      return `Copying to broker ${brokerId} is waiting: ${reason}`;
  }
}
