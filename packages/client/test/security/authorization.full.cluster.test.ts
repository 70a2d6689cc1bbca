import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { Client, type NewAcl, type SordiniError } from "../../src/index.ts";
import { checkSeesAllGroups, isTopicHidden } from "../../src/internal.ts";
import { clientFor, collect, eventually, failureOf } from "./support.ts";
import { waitLogger } from "../fake/wait-logger.ts";

// A denial must end every kind of operation with a non-retriable error. The timeouts are longer
// than a test may take, so an operation that retries fails its test.

let cluster: TestCluster;
let superUser: Client;
let count = 0;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, secure: true });
  superUser = new Client(cluster.clientOptions);
});

afterAll(async () => {
  await superUser.close({ timeoutMs: 0 });
  await cluster.close();
});

const codes = {
  topic: "TOPIC_AUTHORIZATION_FAILED",
  group: "GROUP_AUTHORIZATION_FAILED",
  cluster: "CLUSTER_AUTHORIZATION_FAILED",
  transactionalId: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
} as const;

type Denial = readonly [NewAcl["operation"], keyof typeof codes];

/** Creates a user who may use one name as a topic, a group and a transactional id. */
async function newUser() {
  const name = `name-${count++}`;
  await superUser.admin().createTopics([{ name }]);
  const names = [name];
  const produce = [name, "other"]; // A producer id requires the permission to write to some topic.
  const permissions = { produce, consume: names, groups: names, transactionalIds: names };
  const { clientOptions, principal } = await cluster.security.createUser(name, permissions);
  const client = clientFor({ ...clientOptions, requestTimeoutMs: 3_600_000 });
  const deny = ([operation, resourceType]: Denial) => {
    const resource = resourceType === "cluster" ? {} : { resourceName: name };
    const acl = { principal, operation, resourceType, ...resource, permission: "deny" } as const;
    return superUser.admin().createAcls([acl]);
  };
  return { name, client, clientOptions, principal, deny };
}

test("autoCreateTopics requires the permission to create the topic", async () => {
  const { name, client, deny } = await newUser();
  await deny(["create", "topic"]);
  await superUser.admin().deleteTopics([name]);
  const sent = client.producer({ autoCreateTopics: true }).send(name, { value: "x" });
  expectDenied(await failureOf(sent), ["create", "topic"]);
  expect(await superUser.admin().listTopics()).not.toContainEqual(
    expect.objectContaining({ name }),
  );
});

/** A transaction reports its own outcome, with the denial as the cause. */
function expectDenied(error: SordiniError | null, [, resourceType]: Denial): void {
  expect(error).toMatchObject({ retriable: false });
  const outcomes = ["TRANSACTION_ABORTED", "TRANSACTION_OUTCOME_UNKNOWN"];
  const denial = error !== null && outcomes.includes(error.code) ? error.cause : error;
  expect(denial).toMatchObject({ code: codes[resourceType], retriable: false });
}

/** Runs until it fails, and calls `onProgress` whenever it has done some work. */
type Operation = (client: Client, name: string, onProgress: () => void) => Promise<unknown>;

const fromStart = { from: "earliest" } as const;

const operations = {
  producer: async (client, name, onProgress) => {
    const producer = client.producer({ deliveryTimeoutMs: 3_600_000 });
    for (; ; onProgress()) await producer.send(name, { value: "x" });
  },
  consumer: async (client, name, onProgress) => {
    for await (const _ of client.consumer(fromStart).subscribe(name)) onProgress();
  },
  member: async (client, name, onProgress) => {
    const consumer = client.consumer({ ...fromStart, group: name, autoCommitMs: 1_000 });
    for await (const _ of consumer.subscribe(name)) onProgress();
  },
  run: (client, name, onProgress) =>
    client.consumer({ ...fromStart, group: name }).run(name, onProgress),
  transaction: async (client, name, onProgress) => {
    const producer = client.producer({ transactionalId: name, deliveryTimeoutMs: 3_600_000 });
    for (; ; onProgress()) {
      await using tx = await producer.transaction();
      await tx.send(name, { value: "x" });
      await tx.sendOffsets(name, [{ topic: name, partition: 0, offset: 1 }]);
      await tx.commit();
    }
  },
  "transactional run": (client, name, onProgress) =>
    client.consumer({ ...fromStart, group: name }).run(
      name,
      (_, { tx }) => {
        tx.send(name, { value: "x" });
        onProgress();
      },
      { transactionalId: name },
    ),
} satisfies Record<string, Operation>;

describe.each<[keyof typeof operations, ...Denial]>([
  ["producer", "write", "topic"],
  ["consumer", "read", "topic"],
  ["consumer", "all", "topic"],
  ["member", "read", "topic"],
  ["member", "all", "topic"],
  ["member", "read", "group"],
  ["run", "read", "topic"],
  ["run", "all", "group"],
  ["transaction", "write", "topic"],
  ["transaction", "read", "group"],
  ["transaction", "write", "transactionalId"],
  ["transaction", "all", "transactionalId"],
  ["transactional run", "write", "topic"],
  ["transactional run", "read", "group"],
  ["transactional run", "write", "transactionalId"],
])("a %s that is denied %s on its %s", (operation, ...denial) => {
  test("fails when it starts", async () => {
    const { name, client, deny } = await newUser();
    await superUser.producer().send(name, { value: "x" });
    await deny(denial);
    expectDenied(await failureOf(operations[operation](client, name, () => undefined)), denial);
  });

  test("fails in mid-stream", async () => {
    const { name, client, deny } = await newUser();
    await superUser.producer().send(name, { value: "x" });
    let progress = 0;
    const failure = failureOf(operations[operation](client, name, () => void progress++));
    await expect.poll(() => progress, eventually).toBeGreaterThan(0);
    await deny(denial);
    expectDenied(await failure, denial);
  });
});

test.each<[Denial, (admin: ReturnType<Client["admin"]>, name: string) => Promise<unknown>]>([
  [["delete", "topic"], (admin, name) => admin.deleteTopics([name])],
  [["all", "topic"], (admin, name) => admin.describeTopics([name])],
  [["all", "group"], (admin, name) => admin.describeGroups([name])],
  [["delete", "group"], (admin, name) => admin.deleteGroups([name])],
  [["all", "transactionalId"], (admin, name) => admin.describeTransaction(name)],
  [["describe", "cluster"], (admin) => admin.describeQuorum()],
])("an admin call that is denied %j fails", async (denial, call) => {
  const { name, client, deny } = await newUser();
  await deny(denial);
  expectDenied(await failureOf(call(client.admin(), name)), denial);
});

test("ifNotExists warns if it may not read the configs of an existing topic", async () => {
  const { name, clientOptions, deny } = await newUser();
  await deny(["describeConfigs", "topic"]);
  const logger = { debug() {}, info() {}, warn: vi.fn() };
  const admin = clientFor({ ...clientOptions, logger }).admin();
  const topic = { name, config: { "cleanup.policy": "compact" } };
  expect(await admin.createTopics([topic], { ifNotExists: true })).toEqual([]);
  const fields = { topic: name, isAboutResult: true };
  expect(logger.warn).toHaveBeenCalledWith(fields, expect.stringMatching(/not compared/));
});

test("deleting a group's offsets in a hidden topic fails, and deletes nothing", async () => {
  const { name, client, principal } = await newUser();
  const admin = superUser.admin();
  const hidden = `hidden-${name}`;
  await admin.createTopics([{ name: hidden, partitions: 1 }]);
  await admin.resetGroupOffsets(name, { to: "earliest", topics: [name, hidden] });
  const before = await admin.listGroupOffsets(name);
  const acl = { principal, resourceType: "group", resourceName: name } as const;
  await admin.createAcls([{ ...acl, operation: "delete" }]);
  for (const source of [hidden, { topic: hidden, partition: 0 }]) {
    await expect(client.admin().deleteGroupOffsets(name, [name, source])).rejects.toMatchObject({
      code: codes.topic,
      topic: hidden,
    });
  }
  expect(await admin.listGroupOffsets(name)).toEqual(before);
});

test("a client can tell that ACLs may hide groups and topics from it", async () => {
  const { name, client } = await newUser();
  expect(await checkSeesAllGroups(client.admin())).toContain("Describe on the cluster");
  expect(await checkSeesAllGroups(superUser.admin())).toBeNull();
  expect(await isTopicHidden(client.admin(), "absent")).toBe(true);
  expect(await isTopicHidden(client.admin(), name)).toBe(false);
  expect(await isTopicHidden(superUser.admin(), "absent")).toBe(false);
});

test("a producer that may write to no topic is denied a producer id", async () => {
  const { name } = await newUser();
  const { clientOptions } = await cluster.security.createUser("reader", { consume: [name] });
  const failure = await failureOf(operations.producer(clientFor(clientOptions), name, () => {}));
  expectDenied(failure, ["idempotentWrite", "cluster"]);
});

// Kafka keeps the connections of a deleted user open.
test.skipIf(isKafka)("deleting a user disconnects its consumer", async () => {
  const name = "deleted";
  await superUser.admin().createTopics([{ name }]);
  await superUser.producer().send(name, { value: "x" });
  const { clientOptions } = await cluster.security.createUser(name, { consume: [name] });
  let report = "";
  const client = clientFor({
    ...clientOptions,
    logger: waitLogger(({ reason }) => (report = reason)),
  });
  const values: string[] = [];
  void collect(client.consumer(fromStart).subscribe(name), values);
  await expect.poll(() => values, eventually).toEqual(["x"]);
  await superUser.admin().deleteUser(name);
  await expect.poll(() => report, eventually).toContain("the login failed");
});
