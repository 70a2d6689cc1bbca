import type { NodeId } from "@sordini/base";
import { topicConfigValue } from "../effective-configs.ts";
import { brokerModeOf, type Image, isDegraded, isLive } from "../image.ts";
import type { PartitionState } from "../records.ts";
import type { PlanContext } from "./draft.ts";

// These functions choose a partition's leader. A broker that is in maintenance, draining or
// degraded is chosen only if no other broker can lead, because availability comes first.

export type Leadership = Pick<PartitionState, "leader" | "isr">;

/** Returns the first replica in preference order that is in sync and may lead, or -1. */
export function electClean(
  image: Image,
  { replicas, isr }: Pick<PartitionState, "replicas" | "isr">,
): NodeId {
  const inSync = replicas.filter((id) => isr.includes(id));
  return bestCandidate(image, inSync) ?? -1;
}

/** Returns the leader, or an ISR member that is better suited to lead. */
export function leaderAfterHandover(
  image: Image,
  state: Pick<PartitionState, "replicas" | "isr" | "leader">,
): NodeId {
  const rank = leaderRankOf(image, state.leader);
  if (rank === 0) return state.leader;
  const successor = electClean(image, state);
  return successor !== -1 && leaderRankOf(image, successor) < rank ? successor : state.leader;
}

/** Returns the topic's `unclean.leader.election.enable`. */
export function uncleanAllowed(
  image: Image,
  { topicId }: PartitionState,
  context: Pick<PlanContext, "staticConfigs">,
): boolean {
  const topic = image.topics.get(topicId)?.name ?? "";
  return topicConfigValue(image, { topic, key: "unclean.leader.election.enable" }, context);
}

function bestCandidate(image: Image, candidates: readonly NodeId[]): NodeId | undefined {
  const live = candidates.filter((id) => isLive(image.brokers.get(id)));
  return live.sort((a, b) => leaderRankOf(image, a) - leaderRankOf(image, b))[0];
}

/** Returns 0 for an active broker, 2 for a degraded one, and otherwise 1. Lower is better. */
export function leaderRankOf(image: Image, brokerId: NodeId): number {
  if (isDegraded(image, brokerId)) return 2;
  return brokerModeOf(image, brokerId) === "active" ? 0 : 1;
}
