import { counted, type Millis, quoted } from "@sordini/base";
import type { ClusterEvent } from "@sordini/model";
import type { ConsumerGroup } from "./consumer/group.ts";
import type { Group } from "./image.ts";
import { type CoordinatorState, stateOf } from "./state.ts";

const memberCauses = {
  joined: "joined",
  left: "left",
  disconnected: "lost its connection to the coordinator",
  sessionExpired: "sent no heartbeat within its session timeout",
  missedJoin: "did not rejoin within the rebalance timeout (max.poll.interval.ms)",
  missedSync: "did not fetch its assignment within the rebalance timeout",
  missedRevocation: "did not give up partitions within the rebalance timeout",
  resubscribed: "changed its subscription",
  rejoined: "asked for a new assignment",
  restarted: "replaced an earlier member with its instance id",
  topicRestored: "must fetch the offsets of a restored topic",
} as const;

/** What a member did, or failed to do, that makes its group rebalance. */
export type MemberCause = keyof typeof memberCauses;

interface Member {
  readonly memberId: string;
  readonly clientId: string;
  readonly clientHost: string;
}

/** Returns the event for a member that starts a rebalance or changes a running one. */
export function memberEvent(group: string, member: Member, cause: MemberCause): ClusterEvent {
  const client = `client ${quoted(member.clientId)} at ${quoted(member.clientHost)}`;
  return rebalancing(group, `member ${quoted(member.memberId)} (${client}) ${memberCauses[cause]}`);
}

/** Returns the event for the first subscribed topic that differs between two group epochs. */
export function topicEvent(
  group: string,
  { before, after }: Record<"before" | "after", ConsumerGroup["topics"]>,
): ClusterEvent {
  for (const [topic, { topicId, partitions }] of after) {
    const known = before.get(topic);
    if (known?.topicId === topicId && known.partitions === partitions) continue;
    const change =
      known?.topicId === topicId
        ? `grew from ${known.partitions} to ${partitions} partitions`
        : "is new and matches a subscription";
    return { ...rebalancing(group, `topic ${topic} ${change}`), topic };
  }
  const topic = [...before.keys()].find((name) => !after.has(name));
  return { ...rebalancing(group, `topic ${topic} is no longer available to it`), topic };
}

function rebalancing(group: string, cause: string): ClusterEvent {
  const message = `Group ${quoted(group)} is rebalancing because ${cause}`;
  return { type: "group.rebalancing", group, message };
}

/** Returns the event for the result of a group's rebalance, or null while it is still running. */
export function rebalancedEvent(
  state: CoordinatorState,
  { groupId: group, durationMs }: { readonly groupId: string; readonly durationMs: Millis },
): ClusterEvent | null {
  const groupState = stateOf(state, group);
  if (groupState !== "Stable" && groupState !== "Empty" && groupState !== "Dead") return null;
  const stored = state.image.groups.get(group);
  const type = "group.rebalanced";
  if (stored === undefined || groupState !== "Stable") {
    return { type, group, message: `Group ${quoted(group)} has no members left` };
  }
  const members = counted(stored.members.size, "member");
  const round = roundOf(stored);
  const took = `after a rebalance of ${Math.round(durationMs)} ms`;
  const message = `Group ${quoted(group)} is stable with ${members} in ${round}, ${took}`;
  return { type, group, message };
}

function roundOf(group: Group): string {
  switch (group.type) {
    case "consumer":
    case "share":
      return `epoch ${group.epoch}`;
    case "classic":
      return `generation ${group.generation}`;
  }
}
