import { apis } from "@sordini/wire";
import type { ClusterDescription } from "../../types/cluster-admin.ts";
import type { PartitionMove } from "../../types/move-admin.ts";
import { read, type RequestContext } from "../requests.ts";
import { fetchPartitions } from "../topics.ts";
import type { MoveContext } from "./context.ts";
import { flattenTopics } from "../../cluster/topic-partitions.ts";

export interface ListedMove
  extends Pick<PartitionMove, "topic" | "partition" | "from" | "to" | "adding" | "removing"> {
  /** -1 if there is no leader. */
  readonly leaderId: number;
  readonly isr: readonly number[];
}

/** The cluster's moves and brokers, with every change that was committed before the read. */
export interface Snapshot {
  readonly moves: readonly ListedMove[];
  readonly isBalancing: boolean;
  readonly cluster: ClusterDescription;
}

/** Reads the moves, and then the brokers. */
export async function takeSnapshot({ calls, admin }: MoveContext): Promise<Snapshot> {
  // The order matters: listing the moves makes the broker catch up with the controller first.
  return { ...(await calls.run(fetchMoves)), cluster: await admin.describeCluster() };
}

/** Lists the running moves (KIP-455). */
export async function fetchMoves(context: RequestContext): Promise<Omit<Snapshot, "cluster">> {
  const { topics, isBalancing } = await read(context, {
    api: apis.listPartitionReassignments,
    body: {},
  });
  const listed = flattenTopics(topics);
  const stateOf = await fetchPartitions(context, isBalancing === undefined ? listed : []);
  const moves = listed.map((move) => {
    const { topic, partition, replicas, addingReplicas: adding, removingReplicas: removing } = move;
    const details = move.details ?? {
      from: replicas.filter((nodeId) => !adding.includes(nodeId)),
      to: replicas.filter((nodeId) => !removing.includes(nodeId)),
      leaderId: stateOf(move)?.leaderId ?? -1,
      isr: stateOf(move)?.isr ?? [],
    };
    return { topic, partition, adding, removing, ...details };
  });
  return { moves, isBalancing: isBalancing ?? false };
}
