import type { TransactionVersion } from "@sordini/model";
import { apis } from "@sordini/wire";
import {
  awaitMetadata,
  commitRequest,
  consumerJoinRequest,
  createEmptyGroup,
  createStableGroup,
  createTopic,
  type Member,
  nonMember,
  offsetFetchRequest,
  type Topic,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";
import {
  createProducer,
  end,
  type Producer,
  restart,
  results,
  txnCommitRequest,
  versionsOf,
} from "../transaction-fixtures.ts";

/** Offsets that are pending until their transaction ends, and who may commit them (KIP-447). */
export function transactionOffsets(protocol: TransactionVersion): Scenario {
  return {
    name: `transaction-offsets-tv${protocol}`,
    async run(session) {
      const topic = await createTopic(session, { partitions: 2 });
      await awaitMetadata(session);
      const context = { session, protocol, topic };
      await comparePendingOffsets(context);
      await compareProducerFencing(context);
      await compareClassicMembers(context);
      await compareConsumerMembers(context);
    },
  };
}

interface Context {
  readonly session: Session;
  readonly protocol: TransactionVersion;
  readonly topic: Topic;
}

async function comparePendingOffsets(context: Context): Promise<void> {
  const { session, topic } = context;
  for (const result of results) {
    const groupId = await createEmptyGroup(session, topic);
    const producer = await commitInTransaction(context, `before ${result}`, nonMember(groupId));
    await compareOffsets(context, `before ${result}`, groupId);
    await end(session, producer, result);
    await compareOffsets(context, `after ${result}`, groupId);
  }

  const groupId = session.names.create("group");
  const producer = await commitInTransaction(context, "new group", nonMember(groupId));
  await compareOffsets(context, "only pending", groupId);
  const stable = { ...offsetFetchRequest(groupId, topic), requireStable: true };
  await session.compareVersions(apis.offsetFetch, "pending", stable);
  await session.send(apis.offsetCommit, commitRequest(nonMember(groupId), topic, 4));
  await compareOffsets(context, "later plain commit", groupId);
  await end(session, producer, "commit");
  await compareOffsets(context, "marker after the plain commit", groupId);

  const deletions = {
    OffsetDelete: (groupId: string) => {
      const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }];
      return session.compare(apis.offsetDelete, "pending", { groupId, topics });
    },
    DeleteGroups: (id: string) =>
      session.compare(apis.deleteGroups, "pending", { groupsNames: [id] }),
  };
  for (const [name, remove] of Object.entries(deletions)) {
    const member = nonMember(await createEmptyGroup(session, topic));
    const pending = await commitInTransaction(context, `before ${name}`, member);
    await remove(member.groupId);
    await end(session, pending, "commit");
    await compareOffsets(context, `marker after ${name}`, member.groupId);
  }
}

async function compareProducerFencing({ session, protocol, topic }: Context): Promise<void> {
  const last = versionsOf[protocol].txnOffsetCommit;
  const range = { since: protocol === 1 ? 0 : 5, until: last };
  const producer = await createProducer(session, protocol);
  const member = nonMember(session.names.create("group"));
  const request = txnCommitRequest(producer, member, { topic, offset: 7 });
  await session.compareVersions(apis.txnOffsetCommit, { ...range, label: "not added" }, request);
  await restart(session, producer);
  await session.compareVersions(apis.txnOffsetCommit, { ...range, label: "fenced" }, request);
}

async function compareClassicMembers(context: Context): Promise<void> {
  const { session, topic } = context;
  const member = await createStableGroup(session, topic);
  const members = {
    member,
    "non-member": nonMember(member.groupId),
    "unknown member": { ...member, memberId: "unknown" },
    "wrong generation": { ...member, generationId: 2 },
    "member without a generation": { ...member, generationId: -1 },
    "unknown group": { ...member, groupId: session.names.create("none") },
  };
  for (const [label, each] of Object.entries(members)) {
    await commitInTransaction(context, `classic, ${label}`, each);
  }
}

/** A KIP-848 member keeps partition 0 across a rebalance, which raises its epoch (KIP-1251). */
async function compareConsumerMembers(context: Context): Promise<void> {
  const { session, topic } = context;
  const groupId = session.names.create("group");
  const join = { ...consumerJoinRequest(groupId, topic), serverAssignor: "range" };
  const { memberEpoch } = await session.send(apis.consumerGroupHeartbeat, join);
  const heartbeat = { groupId, memberId: join.memberId, memberEpoch };
  await session.send(apis.consumerGroupHeartbeat, { ...join, memberId: "member-b" });
  await session.send(apis.consumerGroupHeartbeat, heartbeat);
  const topicPartitions = [{ topicId: topic.topicId, partitions: [0] }];
  await session.send(apis.consumerGroupHeartbeat, { ...heartbeat, topicPartitions });
  const member = { groupId, memberId: join.memberId, generationId: memberEpoch + 1 };
  const members = {
    member,
    "non-member": nonMember(groupId),
    "unknown member": { ...member, memberId: "unknown" },
    "previous epoch": { ...member, generationId: memberEpoch },
    "epoch before the assignment": { ...member, generationId: memberEpoch - 1 },
    "future epoch": { ...member, generationId: memberEpoch + 2 },
  };
  for (const [label, each] of Object.entries(members)) {
    await commitInTransaction(context, `consumer, ${label}`, each);
  }
}

/** Commits offset 7 in the transaction of a new producer, and leaves that transaction open. */
async function commitInTransaction(
  { session, protocol, topic }: Context,
  label: string,
  member: Member,
): Promise<Producer> {
  const producer = await createProducer(session, protocol);
  if (protocol === 1) await session.send(apis.addOffsetsToTxn, { ...producer, ...member });
  const request = txnCommitRequest(producer, member, { topic, offset: 7 });
  const version = versionsOf[protocol].txnOffsetCommit;
  await session.compare(apis.txnOffsetCommit, { label, version }, request);
  return producer;
}

async function compareOffsets({ session, topic }: Context, state: string, groupId: string) {
  for (const requireStable of [false, true]) {
    for (const named of [topic, null]) {
      const label = `${state}, ${named ? "named" : "all"}, requireStable ${requireStable}`;
      const request = { ...offsetFetchRequest(groupId, named), requireStable };
      await session.compare(apis.offsetFetch, label, request);
    }
  }
}
