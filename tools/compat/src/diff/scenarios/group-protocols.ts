import { apis } from "@sordini/wire";
import {
  awaitMetadata,
  commitRequest,
  consumerJoinRequest,
  createEmptyGroup,
  createStableGroup,
  createTopic,
  joinRequest,
  offsetFetchRequest,
  syncRequest,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";

/** Members of the classic protocol and of KIP-848 in each other's groups. */
export const mixedGroups: Scenario = {
  name: "mixed-groups",
  async run(session) {
    const topic = await createTopic(session);
    await awaitMetadata(session);
    const heartbeat = apis.consumerGroupHeartbeat;
    const emptyId = await createEmptyGroup(session, topic);
    await session.compare(heartbeat, "join an empty group", consumerJoinRequest(emptyId, topic));
    await session.compare(apis.offsetFetch, "offsets survive", offsetFetchRequest(emptyId, null));

    const classic = await createStableGroup(session, topic);
    const { groupId } = classic;
    const join = { ...consumerJoinRequest(groupId, topic), serverAssignor: "range" };
    await session.compare(heartbeat, "upgrade", join);
    await describeBoth(session, "upgraded", groupId);
    await session.compare(apis.heartbeat, "upgraded", classic);
    await session.compare(apis.offsetCommit, "upgraded", commitRequest(classic, topic));
    const rejoin = { ...joinRequest(groupId, topic), memberId: classic.memberId };
    const joined = await session.compare(apis.joinGroup, "upgraded", rejoin);
    const current = { ...classic, generationId: joined?.generationId ?? -1 };
    await session.compare(apis.heartbeat, "rejoined", current);
    await session.compare(apis.syncGroup, "old generation", syncRequest(classic));
    const connect = { ...joinRequest(groupId, topic), protocolType: "connect" };
    await session.compare(apis.joinGroup, "another protocol type", connect);

    const workers = { ...connect, groupId: session.names.create("workers") };
    await session.compare(apis.joinGroup, { label: "first worker", version: 3 }, workers);
    const intruder = consumerJoinRequest(workers.groupId, topic);
    await session.compare(heartbeat, "join a group of workers", intruder);
    const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }];
    await session.compare(apis.offsetDelete, "workers", { groupId: workers.groupId, topics });
  },
};

/** A static KIP-848 member that restarts, and offsets that are read with a member epoch. */
export const staticConsumers: Scenario = {
  name: "static-consumers",
  async run(session) {
    const topic = await createTopic(session);
    await awaitMetadata(session);
    const heartbeat = apis.consumerGroupHeartbeat;
    const groupId = session.names.create("group");
    const join = { ...consumerJoinRequest(groupId, topic), instanceId: "instance" };
    const memberEpoch = (await session.compare(heartbeat, "join", join))?.memberEpoch ?? 0;
    const readers = {
      member: { memberId: join.memberId, memberEpoch },
      "future epoch": { memberId: join.memberId, memberEpoch: 99 },
      "unknown member": { memberId: "unknown", memberEpoch },
      "member without an epoch": { memberId: join.memberId, memberEpoch: -1 },
    };
    for (const [label, reader] of Object.entries(readers)) {
      const groups = [{ groupId, ...reader, topics: null }];
      await session.compare(apis.offsetFetch, label, { groups });
    }
    const restart = { ...join, memberId: "member-b" };
    await session.compare(heartbeat, "instance id in use", restart);
    const old = { groupId, memberId: join.memberId, instanceId: join.instanceId };
    await session.compare(heartbeat, "leave for a restart", { ...old, memberEpoch: -2 });
    await describeBoth(session, "restarting", groupId);
    await session.compare(heartbeat, "restart", restart);
    await session.compare(heartbeat, "fenced", { ...old, memberEpoch });
    const members = [{ memberId: "", groupInstanceId: join.instanceId }];
    await session.compare(apis.leaveGroup, "removed by an administrator", { groupId, members });
    await session.compare(apis.listGroups, "after the removal", {});
  },
};

async function describeBoth(session: Session, label: string, groupId: string): Promise<void> {
  await session.compare(apis.describeGroups, label, { groups: [groupId] });
  const request = { groupIds: [groupId], includeAuthorizedOperations: false };
  await session.compare(apis.consumerGroupDescribe, label, request);
}
