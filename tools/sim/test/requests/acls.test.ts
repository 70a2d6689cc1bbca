import { assert, type Failure, isFailure, isRetriable } from "@sordini/base";
import { type BrokerApi, fetchOnce, type RequestContext } from "@sordini/broker";
import { type Acl, topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { apis } from "@sordini/wire";
import { beforeAll, beforeEach, expect, test } from "vitest";
import { listenerName } from "../../src/cluster/sim-node.ts";
import { KafkaSocket } from "../../src/network/kafka-socket.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { errorsIn } from "./guarded-cluster.ts";

// These tests run three brokers with the production authorizer, and change the ACLs under them.

let small: SmallCluster;

/** The simulator's Kafka connections are anonymous, so the ACLs are for that principal. */
const principal = "User:ANONYMOUS";
const client = callOf(principal);
const root = callOf("User:root");
const shared = { patternType: "literal", principal, host: "*", permission: "allow" } as const;
const readTopic: Acl = {
  ...shared,
  resourceType: "topic",
  resourceName: permanentTopic,
  operation: "read",
};
const readGroup: Acl = { ...readTopic, resourceType: "group", resourceName: "group" };
const writeId: Acl = { ...readGroup, resourceType: "transactionalId", operation: "write" };
const unrelated: Acl = { ...readTopic, resourceName: "unrelated" };

beforeAll(async () => {
  const superUsers = new Set(["User:root"]);
  const aclSettings = { superUsers, allowsEveryoneIfNoAclFound: true, isAuditOnly: false };
  small = await SmallCluster.started({ racks: 3 }, { aclSettings });
  await small.pass(1_000);
});
beforeEach(async () => {
  const own = [readTopic, readGroup, writeId, unrelated];
  // The ACLs of another principal keep the resources closed after the client's are deleted.
  const others = [...own, { ...readTopic, resourceName: "secret" }];
  const acls = [...own, ...others.map((acl) => ({ ...acl, principal: "User:other" }))];
  const reply = await at(1, (api) => api.createAcls({ kind: "createAcls", acls }, root));
  assert(!isFailure(reply) && reply.results.every((each) => each === null), "the ACLs exist");
  await small.pass(100);
});

function callOf(name: string): RequestContext {
  const caller = { address: "10.0.0.1:1", listener: listenerName, clientId: "", principal: name };
  return { caller, timeoutMs: 5_000 };
}

/** Starts a call on a broker. The returned list receives its result. */
function start<T>(nodeId: number, call: (api: BrokerApi) => Promise<T>): T[] {
  const { broker, process } = small.cluster.node(nodeId);
  assert(broker !== null && process !== null, "the broker is running");
  const results: T[] = [];
  process.run(() => void call(broker.api).then((result) => results.push(result)));
  return results;
}

async function resultOf<T>(results: readonly T[]): Promise<T> {
  await small.until(() => results.length > 0);
  return results[0] as T;
}

const at = <T>(nodeId: number, call: (api: BrokerApi) => Promise<T>) =>
  resultOf(start(nodeId, call));

/** Deletes an ACL, and leaves the other brokers a moment to replay the change. */
async function revoke(acl: Acl): Promise<void> {
  const reply = await at(1, (api) => api.deleteAcls({ kind: "deleteAcls", filters: [acl] }, root));
  expect(reply).toMatchObject({ results: [{ acls: [acl] }] });
  await small.pass(100);
}

function partition() {
  const state = topicByName(small.cluster.image, permanentTopic)?.partitions.get(0);
  assert(state !== undefined, "the topic exists");
  return state;
}

async function coordinatorOf(type: "group" | "transaction"): Promise<number> {
  for (;;) {
    const found = await at(1, (api) => api.findCoordinator({ type, key: "group" }, client));
    await small.pass(1_000);
    if (!isFailure(found)) return found.nodeId;
    expect(isRetriable(found.error)).toBe(true);
  }
}

/** Opens a Kafka connection. The returned function sends a request, as `start` does. */
function connectTo(brokerId: number) {
  const { cluster } = small;
  const process = cluster.newClient();
  const socket = new KafkaSocket({
    network: cluster.network,
    process,
    chance: new Chance(1),
    brokerId,
    address: "10.0.0.1:2",
    endpoint: () => cluster.node(brokerId).kafkaEndpoint(),
    timeoutMs: 60_000,
  });
  return <T>(send: (socket: KafkaSocket) => Promise<T>): T[] => {
    const results: T[] = [];
    process.run(() => {
      void send(socket).then((result) => results.push(result));
      socket.flush();
    });
    return results;
  };
}

test("the broker that was asked enforces a change as soon as it responds", async () => {
  const mayRead = (api: BrokerApi) =>
    api.isAllowed(client.caller, "read", { type: "topic", name: permanentTopic });
  const seen = await at(2, async (api) => {
    await api.deleteAcls({ kind: "deleteAcls", filters: [readTopic] }, root);
    const afterDelete = mayRead(api);
    await api.createAcls({ kind: "createAcls", acls: [readTopic] }, root);
    return [afterDelete, mayRead(api)];
  });
  expect(seen).toEqual([false, true]);
});

test.each(["leader", "follower"])("S27: losing Read ends a parked fetch on a %s", async (role) => {
  const { topicId, leader, replicas } = partition();
  const nodeId = replicas.find((id) => (id === leader) === (role === "leader")) ?? -1;
  const rack = small.cluster.image.brokers.get(nodeId)?.rack ?? "";
  const partitions = [{ topicId, partition: 0, leaderEpoch: -1, offset: 0, bytesMax: 999 }];
  const round = { minBytes: 1, maxWaitMs: 60_000, bytesMax: 999 };
  const isolation = "readUncommitted";
  const request = { caller: client.caller, rack, partitions, isolation, ...round } as const;
  const fetched = start(nodeId, (api) => fetchOnce(api, request).response);
  await revoke(unrelated);
  expect(fetched).toEqual([]);
  await revoke(readTopic);
  expect(fetched).toMatchObject([[{ error: "TOPIC_AUTHORIZATION_FAILED" }]]);
});

test("S27: losing Read ends the incremental fetch of a session", async () => {
  const send = connectTo(partition().leader);
  const fetch = (body: object) => send((socket) => socket.request(apis.fetch, 12, body as never));
  const topics = [{ topic: permanentTopic, partitions: [{ partitionMaxBytes: 999 }] }];
  const opened = await resultOf(fetch({ sessionEpoch: 0, topics }));
  expect(errorsIn(opened)).toEqual([]);
  const { sessionId } = opened ?? {};
  const parked = fetch({ sessionId, sessionEpoch: 1, minBytes: 1, maxWaitMs: 30_000 });
  await small.pass(100);
  expect(parked).toEqual([]);
  await revoke(readTopic);
  expect(errorsIn(parked)).toEqual(["TOPIC_AUTHORIZATION_FAILED"]);
  const next = await resultOf(fetch({ sessionId, sessionEpoch: 2 }));
  expect(errorsIn(next)).toEqual(["TOPIC_AUTHORIZATION_FAILED"]);
});

test("S27: losing Read on the group ends the sessions of its members that are open", async () => {
  const nodeId = await coordinatorOf("group");
  const ended: string[] = [];
  const join = async (memberId: string) => {
    const onEnded = ({ error }: Failure) => void ended.push(`${memberId} ${error}`);
    const member = { groupId: "group", memberId, events: { onUpdate: () => undefined, onEnded } };
    const session = await at(nodeId, (api) => api.openMemberSession(member, client));
    assert(!isFailure(session), "the member may read the group");
    return session;
  };
  await join("open");
  const closed = await join("closed");
  await at(nodeId, () => Promise.resolve(closed.close()));
  await revoke(unrelated);
  expect(ended).toEqual([]);
  await revoke(readGroup);
  await revoke(readTopic);
  expect(ended).toEqual(["open GROUP_AUTHORIZATION_FAILED"]);
});

test("S27: losing Write on the transactional id ends its producer's session", async () => {
  const nodeId = await coordinatorOf("transaction");
  const transactionalId = "group";
  const init = { transactionalId, transactionTimeoutMs: 10_000, known: null, hasSession: true };
  const producer = await at(nodeId, (api) => api.initTransactions(init, client));
  assert(!isFailure(producer), "the producer may write the transactional id");
  const ended: Failure[] = [];
  const events = { onEnded: (reason: Failure) => void ended.push(reason) };
  await at(nodeId, (api) =>
    api.openProducerSession({ transactionalId, ...producer, events }, client),
  );
  await revoke(unrelated);
  expect(ended).toEqual([]);
  await revoke(writeId);
  expect(ended).toMatchObject([{ error: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" }]);
});

test("S16: a broker that restarts neither serves nor denies before it has the ACLs", async () => {
  const { cluster } = small;
  const controllers = [101, 102, 103].map((nodeId) => cluster.node(nodeId));
  for (const node of [...controllers, cluster.node(3)]) node.kill();
  await small.pass(100);
  const mayRead = (api: BrokerApi) =>
    Promise.resolve(api.resolveTopic(permanentTopic, client.caller, "read"));
  // A broker that has lost the controllers keeps its last ACLs.
  expect(await at(2, mayRead)).toMatchObject({ name: permanentTopic });

  cluster.node(3).start();
  await small.until(() => cluster.node(3).kafkaEndpoint() !== undefined);
  const refusals = await at(3, (api) =>
    Promise.all([
      mayRead(api),
      api.findCoordinator({ type: "group", key: "group" }, client),
      api.initProducer({ known: null }, client),
      api.listGroups(null, client),
      api.describeLogDirs(null, client),
      api.checkAcl({ ...readTopic, host: null }, client),
    ]),
  );
  expect(refusals.map((each) => isFailure(each) && isRetriable(each.error))).not.toContain(false);
  expect(await at(3, (api) => api.describeLogDirs(null, root))).toMatchObject([{ isOnline: true }]);

  const topics = [{ name: permanentTopic }, { name: "secret" }];
  const described = connectTo(3)((socket) =>
    socket.request(apis.describeTopicPartitions, 0, { topics }),
  );
  await small.pass(500);
  expect(described).toEqual([]);
  for (const node of controllers) node.start();
  expect((await resultOf(described))?.topics).toMatchObject([
    { name: permanentTopic, errorCode: 0 },
    { name: "secret", errorCode: 29 },
  ]);
});
