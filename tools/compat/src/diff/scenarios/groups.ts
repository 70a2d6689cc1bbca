import { apis } from "@sordini/wire";
import {
  awaitMetadata,
  commitRequest,
  consumerJoinRequest,
  createEmptyGroup,
  createStableGroup,
  createTopic,
  joinRequest,
  type Member,
  nonMember,
  offsetFetchRequest,
  syncRequest,
  type Topic,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";

/** A classic group in each of its states: a second member joins, and both members leave. */
export const classicGroups: Scenario = {
  name: "classic-groups",
  async run(session) {
    const topic = await createTopic(session);
    await probe(session, "unknown group", { ...nonMember(session.names.create("none")), topic });
    const simple = nonMember(await createEmptyGroup(session, topic));
    await probe(session, "offsets only", { ...simple, topic });
    const first = await createStableGroup(session, topic);
    const { groupId } = first;
    await probe(session, "stable", { ...first, topic });

    const join = joinRequest(groupId, topic);
    const offered = await session.compare(apis.joinGroup, "second member without id", join);
    const memberId = offered?.memberId ?? "";
    const options = { label: "second member", connection: "second" };
    const joining = session.compare(apis.joinGroup, options, { ...join, memberId });
    await session.until("the group rebalances", async () => {
      return (await session.send(apis.heartbeat, first)).errorCode !== 0;
    });
    await probe(session, "preparing", { ...first, topic });
    await session.compare(apis.syncGroup, "preparing", syncRequest(first));
    await session.compare(apis.joinGroup, "leader rejoins", { ...join, memberId: first.memberId });
    await joining;
    const leader = { ...first, generationId: 2 };
    await probe(session, "completing", { ...leader, topic });
    await session.compare(apis.syncGroup, "leader", syncRequest(leader));
    const follower = { ...syncRequest({ ...leader, memberId }), assignments: [] };
    await session.compare(apis.syncGroup, "follower without an assignment", follower);
    await session.compare(apis.joinGroup, "follower rejoins unchanged", { ...join, memberId });
    await probe(session, "old generation", { ...first, topic });
    const members = [{ memberId }, { memberId: first.memberId }, { memberId: "unknown" }];
    await session.compare(apis.leaveGroup, "all members", { groupId, members });
    await probe(session, "empty", { ...leader, topic });
  },
};

/** A static member that restarts and fences its predecessor (KIP-345, KIP-814). */
export const staticMembers: Scenario = {
  name: "static-members",
  async run(session) {
    const topic = await createTopic(session);
    for (const version of [5, 9]) {
      const groupId = session.names.create("group");
      const groupInstanceId = "instance";
      const join = { ...joinRequest(groupId, topic), groupInstanceId };
      const joined = await session.compare(apis.joinGroup, { label: "join", version }, join);
      const old = { groupId, groupInstanceId, memberId: joined?.memberId ?? "", generationId: 1 };
      await session.send(apis.syncGroup, syncRequest(old));
      await session.compare(apis.joinGroup, { label: "restart", version }, join);
      const label = `fenced by JoinGroup v${version}`;
      await session.compare(apis.heartbeat, label, old);
      await session.compare(apis.syncGroup, label, syncRequest(old));
      await session.compare(apis.offsetCommit, label, {
        ...commitRequest(old, topic),
        groupInstanceId,
      });
      await session.compare(apis.joinGroup, label, { ...join, memberId: old.memberId });
      await session.compare(apis.leaveGroup, label, { groupId, members: [old] });
      const members = [{ memberId: "", groupInstanceId }];
      await session.compare(apis.leaveGroup, `by instance id, ${label}`, { groupId, members });
    }
  },
};

/** Two KIP-848 members hand over a partition. */
export const consumerGroups: Scenario = {
  name: "consumer-groups",
  async run(session) {
    const topic = await createTopic(session, { partitions: 2 });
    await awaitMetadata(session);
    const groupId = session.names.create("group");
    const join = { ...consumerJoinRequest(groupId, topic), serverAssignor: "range" };
    const epochs = new Map<string, number>();
    const heartbeat = async (label: string, memberId: string, fields: object = {}) => {
      const request = { groupId, memberId, memberEpoch: epochs.get(memberId) ?? 0, ...fields };
      const response = await session.compare(apis.consumerGroupHeartbeat, label, request);
      if (response?.errorCode === 0) epochs.set(memberId, response.memberEpoch);
      const describe = { groupIds: [groupId], includeAuthorizedOperations: false };
      await session.compare(apis.consumerGroupDescribe, `after ${label}`, describe);
    };
    const owning = (...partitions: number[]) => {
      return { topicPartitions: [{ topicId: topic.topicId, partitions }] };
    };
    await heartbeat("a joins", "member-a", join);
    await heartbeat("a acknowledges", "member-a", owning(0, 1));
    const member = { groupId, memberId: "member-a", generationId: epochs.get("member-a") ?? 0 };
    await probe(session, "consumer group", { ...member, topic });
    await session.compareVersions(apis.offsetCommit, "member", commitRequest(member, topic));
    await heartbeat("b joins", "member-b", { ...join, memberId: "member-b" });
    await heartbeat("a must revoke", "member-a");
    await heartbeat("a has revoked", "member-a", owning(0));
    await heartbeat("b is assigned", "member-b");
    await session.compare(apis.offsetCommit, "previous epoch", commitRequest(member, topic));
    const ahead = commitRequest({ ...member, generationId: 99 }, topic);
    await session.compare(apis.offsetCommit, "future epoch", ahead);
    await heartbeat("b leaves", "member-b", { memberEpoch: -1 });
    await heartbeat("a leaves", "member-a", { memberEpoch: -1 });
    await probe(session, "empty consumer group", { ...member, topic });
    const invalid = { ...join, groupId: session.names.create("other"), subscribedTopicRegex: "(" };
    await session.compare(apis.consumerGroupHeartbeat, "invalid pattern", invalid);
  },
};

/** A KIP-848 member that subscribes by pattern, which Kafka resolves in the background. */
export const patternSubscription: Scenario = {
  name: "pattern-subscription",
  async run(session) {
    const topic = await createTopic(session, { alias: "orders.eu" });
    await createTopic(session, { alias: "orders.eu.archive" });
    await awaitMetadata(session);
    const groupId = session.names.create("group");
    const join = {
      ...consumerJoinRequest(groupId, topic),
      subscribedTopicNames: [],
      subscribedTopicRegex: topic.name.replace(/\d{4}-orders\.eu$/, "\\d+-orders\\.(eu|us)"),
    };
    let response = await session.send(apis.consumerGroupHeartbeat, join);
    await session.until("the member has an assignment", async () => {
      if ((response.assignment?.topicPartitions.length ?? 0) > 0) return true;
      const { memberEpoch } = response;
      const heartbeat = { groupId, memberId: join.memberId, memberEpoch };
      response = await session.send(apis.consumerGroupHeartbeat, heartbeat);
      return false;
    });
    for (const each of [topic, await createTopic(session, { alias: "other" })]) {
      const topics = [{ name: each.name, partitions: [{ partitionIndex: 0 }] }];
      const label = each === topic ? "matching topic" : "other topic";
      await session.compare(apis.offsetDelete, label, { groupId, topics });
    }
    const partitions = response.assignment?.topicPartitions ?? [];
    const topics = partitions.map(({ topicId }) => ({ topicId, name: null }));
    await session.compare(apis.metadata, "assigned topics", { topics });
  },
};

/** Limits of committed offsets, and the group whose id is empty. */
export const offsets: Scenario = {
  name: "offsets",
  async run(session) {
    const topic = await createTopic(session, { partitions: 2 });
    const groupId = session.names.create("group");
    const partitions = [4096, 4097].map((length, partitionIndex) => {
      return { partitionIndex, committedOffset: 1, committedMetadata: "m".repeat(length) };
    });
    const request = {
      ...commitRequest(nonMember(groupId), topic),
      topics: [{ ...topic, partitions }],
    };
    await session.compare(apis.offsetCommit, "metadata at the limit", request);
    await session.compare(apis.offsetFetch, "at the limit", offsetFetchRequest(groupId, null));
    const label = "empty group id";
    await session.compare(apis.offsetCommit, label, commitRequest(nonMember(""), topic));
    await session.compare(apis.offsetFetch, label, offsetFetchRequest("", topic));
    await session.compare(apis.describeGroups, label, { groups: [""] });
    await session.compare(apis.deleteGroups, label, { groupsNames: [""] });
  },
};

/**
 * Sends the requests whose response depends on the state of a group. The last one is DeleteGroups,
 * which deletes the group if it is empty.
 */
async function probe(session: Session, label: string, member: Member & { readonly topic: Topic }) {
  const { groupId, topic } = member;
  await session.compareVersions(apis.describeGroups, { label, since: 5 }, { groups: [groupId] });
  const describe = { groupIds: [groupId], includeAuthorizedOperations: true };
  await session.compare(apis.consumerGroupDescribe, label, describe);
  await session.compare(apis.listGroups, label, {});
  await session.compare(apis.heartbeat, label, member);
  const subscribed = [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }];
  await session.compare(apis.offsetDelete, label, { groupId, topics: subscribed });
  await session.compareVersions(
    apis.offsetCommit,
    { label, since: 8 },
    commitRequest(member, topic),
  );
  const outside = commitRequest(nonMember(groupId), topic, 4);
  await session.compare(apis.offsetCommit, `${label}, non-member`, outside);
  await session.compare(apis.offsetFetch, label, offsetFetchRequest(groupId, null));
  await session.compare(apis.deleteGroups, label, { groupsNames: [groupId] });
}
