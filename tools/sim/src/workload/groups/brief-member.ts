import { isFailure } from "@sordini/base";
import { consumerSubscription } from "@sordini/coordinators";
import { sessionMs } from "../../cluster/shape.ts";
import type { GroupClient } from "./group-client.ts";

/**
 * A member that exists only to keep its group active. It never rejoins, so its id identifies a
 * single membership.
 */
export interface BriefMember {
  readonly memberId: string;
  /** Its generation or member epoch. */
  readonly generation: number;
  /** The one topic that it subscribes to. */
  readonly topic: string;
  heartbeat(): Promise<unknown>;
  leave(): Promise<unknown>;
}

/** Joins with the classic protocol. Returns null if the join or the sync fails. */
export async function joinClassic(group: GroupClient, topic: string): Promise<BriefMember | null> {
  const { groupId } = group;
  const metadata = consumerSubscription.encode({ topics: [topic], userData: null }, 0);
  const joined = await group.submit({
    kind: "joinGroup",
    groupId,
    memberId: "",
    instanceId: null,
    sessionTimeoutMs: sessionMs,
    rebalanceTimeoutMs: sessionMs,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata }],
    supportsMemberIdRequired: false,
    canSkipAssignment: false,
  });
  if (joined === null || isFailure<typeof joined>(joined)) return null;
  const { memberId, generation } = joined;
  const identity = { groupId, memberId, instanceId: null, generation };
  const synced = await group.submit({
    kind: "syncGroup",
    ...identity,
    protocolType: null,
    protocol: null,
    assignments: [],
  });
  if (synced === null || isFailure<typeof synced>(synced)) return null;
  return {
    memberId,
    generation,
    topic,
    heartbeat: () => group.submit({ kind: "heartbeat", ...identity }),
    leave: () => group.submit({ kind: "leaveGroup", groupId, members: [identity] }),
  };
}

/** Joins with KIP-848, subscribing by name or by pattern. Returns null if that fails. */
export async function joinConsumer(group: GroupClient, topic: string): Promise<BriefMember | null> {
  const usesPattern = group.client.chance.isHit(0.5);
  const unchanged = {
    kind: "consumerHeartbeat",
    groupId: group.groupId,
    instanceId: null,
    rackId: null,
    serverAssignor: null,
    rebalanceTimeoutMs: null,
    subscribedTopicNames: null,
    subscribedTopicRegex: null,
    owned: null,
  } as const;
  const joined = await group.submit({
    ...unchanged,
    memberId: "",
    memberEpoch: 0,
    rebalanceTimeoutMs: sessionMs,
    subscribedTopicNames: usesPattern ? [] : [topic],
    subscribedTopicRegex: usesPattern ? `(${topic}|absent)` : null,
    owned: [],
  });
  if (joined === null || isFailure<typeof joined>(joined)) return null;
  const { memberId, memberEpoch } = joined;
  return {
    memberId,
    generation: memberEpoch,
    topic,
    heartbeat: () => group.submit({ ...unchanged, memberId, memberEpoch }),
    leave: () => group.submit({ ...unchanged, memberId, memberEpoch: -1 }),
  };
}
