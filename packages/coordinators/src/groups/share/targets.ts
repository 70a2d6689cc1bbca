import type { Millis, TopicId } from "@sordini/base";
import { compareText, groupConfigValue, topicByName } from "@sordini/metadata";
import { type Assignment, assignmentOf, noPartitions } from "../assignment.ts";
import type { AssignorTopic, Targets } from "../assignors/assignor.ts";
import { simple } from "../assignors/simple.ts";
import type { Draft } from "../draft.ts";
import { silentHeartbeatsMax } from "../limits.ts";
import type { ShareMember } from "./group.ts";

// The target assignments of a share group are only in memory. Each member stores its own when it
// next sends a heartbeat, and a new coordinator continues from those.

type Subscriber = Pick<ShareMember, "subscribedTopicNames" | "assigned">;

/**
 * Returns the partitions for the sender of a heartbeat, whose session has just been renewed. The
 * assignor runs only if the group's epoch has changed, or a member has gone silent or returned.
 */
export function targetOf(draft: Draft, memberId: string, sender: Subscriber): Assignment {
  const { shareGroup, sessions, now } = draft;
  const epoch = shareGroup?.epoch ?? 0;
  const known = sessions.shareTargets?.epoch === epoch ? sessions.shareTargets : undefined;
  const own = known?.targets.get(memberId);
  if (known !== undefined && own !== undefined && now < known.checkAt) return own;

  const { sessionTimeoutMs, heartbeatIntervalMs } = timeoutsOf(draft);
  const silenceMs = silentHeartbeatsMax * heartbeatIntervalMs;
  const active = new Map([[memberId, sender]]);
  let checkAt = now + silenceMs;
  for (const [id, member] of shareGroup?.members ?? []) {
    const deadline = sessions.deadlines.get(id);
    const silentAt = (deadline === undefined ? now : deadline - sessionTimeoutMs) + silenceMs;
    if (id === memberId || member.assigned === null || silentAt <= now) continue;
    active.set(id, member);
    checkAt = Math.min(checkAt, silentAt);
  }
  const hasSameMembers =
    known?.targets.size === active.size && [...active.keys()].every((id) => known.targets.has(id));
  const targets = hasSameMembers ? known.targets : assign(draft, active);
  draft.setLive({ ...sessions, shareTargets: { epoch, checkAt, targets } });
  return targets.get(memberId) ?? noPartitions;
}

/** Returns the group's own timeouts, or else those of the broker. */
export function timeoutsOf({ groupId, context: { cluster, settings } }: Draft): {
  readonly sessionTimeoutMs: Millis;
  readonly heartbeatIntervalMs: Millis;
} {
  return {
    sessionTimeoutMs:
      groupConfigValue(cluster, { groupId, key: "share.session.timeout.ms" }) ??
      settings.shareSessionTimeoutMs,
    heartbeatIntervalMs:
      groupConfigValue(cluster, { groupId, key: "share.heartbeat.interval.ms" }) ??
      settings.shareHeartbeatIntervalMs,
  };
}

/** Racks play no part, because a share consumer always fetches from the leader. */
function assign({ context, sessions }: Draft, active: ReadonlyMap<string, Subscriber>): Targets {
  const names = new Set([...active.values()].flatMap((member) => member.subscribedTopicNames));
  const topicIds = new Map<string, TopicId>();
  const topics = new Map<TopicId, AssignorTopic>();
  for (const name of [...names].sort(compareText)) {
    const topic = topicByName(context.cluster, name);
    if (topic === undefined) continue;
    topicIds.set(name, topic.topicId);
    topics.set(topic.topicId, { partitions: topic.partitions.size, racksOf: () => [] });
  }
  const members = [...active]
    .sort(([a], [b]) => compareText(a, b))
    .map(([memberId, { subscribedTopicNames, assigned }]) => ({
      memberId,
      instanceId: null,
      rack: null,
      topics: new Set(subscribedTopicNames.flatMap((name) => topicIds.get(name) ?? [])),
      target: sessions.shareTargets?.targets.get(memberId) ?? assignmentOf(assigned ?? []),
      preferred: noPartitions,
    }));
  return simple({ members, topics });
}
