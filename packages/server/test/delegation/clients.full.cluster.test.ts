import { assert, formatEndpoint } from "@sordini/base";
import { Client } from "@sordini/client";
import { delegationTokenOf } from "@sordini/http/token";
import { expectTransaction } from "@sordini/listeners/test-cluster";
import * as rpc from "@sordini/peers/rpc";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { InProcessCluster, statusOfStream, withAcls } from "../in-process-cluster.ts";

const asAdmin = { principal: "User:admin", address: "192.0.2.9:1", listener: "HTTP", clientId: "" };
const { relay } = rpc.relayService;
const { identify } = rpc.nodeService;
/** A relay stream that was admitted ends with ABORTED. */
const [admitted, permissionDenied, unimplemented] = [10, 7, 12];

let cluster: InProcessCluster;

/** Calls node 1 with a plain gRPC client, and resolves to the status code. */
async function statusOf(
  listener: string,
  called: rpc.Method,
  headers: Parameters<typeof statusOfStream>[2],
): Promise<number> {
  const channel = rpc.openChannel(cluster.endpointOf(1, listener));
  const { code } = await statusOfStream(channel, called, headers);
  channel.close();
  return code;
}

function tokenOf(nodeId: number): string {
  const broker = cluster.server(1).served.metadata.image.brokers.get(nodeId);
  assert(broker !== undefined, "the broker is registered");
  return delegationTokenOf(broker.incarnationId);
}

const user = rpc.encodeDelegation(asAdmin);

describe("two brokers with their own inter-broker listener", () => {
  beforeAll(async () => {
    cluster = await InProcessCluster.start(2, (nodeId) => ({
      ...withAcls,
      "super.users": "User:admin;User:ANONYMOUS",
      // Only a node with an HTTP listener counts its traffic.
      ...(nodeId === 1 ? { "sordini.http.listeners": "http://127.0.0.1:0" } : {}),
    }));
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  test("a user produces, consumes and commits a transaction on every broker", async () => {
    await expectTransaction(await cluster.clientFor("admin"), 2);
  });

  test("ACLs and the audit log see the user's principal and host", async () => {
    const admin = (await cluster.clientFor("admin")).admin();
    const onTopic = { resourceType: "topic", resourceName: "ada" } as const;
    await admin.createAcls([
      { ...onTopic, principal: "User:ada", operation: "create", host: "192.0.2.7" },
    ]);
    const create = async (host: string) =>
      (await cluster.clientFor("ada", host))
        .admin()
        .createTopics([{ name: "ada", replicationFactor: 1 }]);
    await expect(create("192.0.2.8")).rejects.toThrow("User:ada lacks the create permission");
    await admin.createAcls([{ ...onTopic, principal: "User:ada", operation: "describe" }]);
    await create("192.0.2.7");
    const audited = () => [1, 2].flatMap((nodeId) => cluster.auditOf(nodeId));
    const ada = { principal: "User:ada", listener: "HTTP" };
    for (const expected of [
      { ...ada, result: "denied", address: expect.stringContaining("192.0.2.8") },
      { ...ada, operation: "createTopics", address: expect.stringContaining("192.0.2.7") },
    ]) {
      await expect.poll(audited).toContainEqual(expect.objectContaining(expected));
    }
  });

  test("a user sees the addresses for clients, and itself among the connections", async () => {
    const admin = (await cluster.clientFor("admin")).admin();
    const { brokers } = await admin.describeCluster();
    expect(brokers).toMatchObject([1, 2].map((nodeId) => cluster.endpointOf(nodeId, "PLAINTEXT")));
    const itself = { principal: "User:admin", address: "192.0.2.1:4711", listener: "HTTP" };
    const connections = expect.arrayContaining([expect.objectContaining(itself)]);
    expect(await admin.listConnections()).toMatchObject([{ connections }, { connections }]);
  });

  test("traffic is counted in total, and for the topics that the caller may describe", async () => {
    const client = await cluster.clientFor("admin");
    const admin = client.admin();
    await admin.createTopics(
      ["shown", "hidden"].map((name) => ({ name, assignments: [{ partition: 0, replicas: [1] }] })),
    );
    const viewer = { principal: "User:viewer", operation: "describe" } as const;
    await admin.createAcls([
      { ...viewer, resourceType: "cluster", resourceName: "kafka-cluster" },
      { ...viewer, resourceType: "topic", resourceName: "shown" },
    ]);
    const [before] = await admin.describeTraffic();
    await using producer = client.producer();
    for (const topic of ["shown", "shown", "hidden"]) await producer.send(topic, { value: "a" });
    await using consumer = client.consumer({ from: "earliest" });
    for await (const { offset } of consumer.subscribe("shown")) if (offset === 1) break;

    const asViewer = (await cluster.clientFor("viewer")).admin();
    const [first, second] = await asViewer.describeTraffic({ includeTopics: true });
    expect(second).toEqual({ nodeId: 2, traffic: null, error: null });
    assert(!!before?.traffic && !!first?.traffic, "node 1 counts its traffic");
    const { total, topics, produceLatency, startTimeMs, uptimeMs } = first.traffic;
    expect(before.traffic).toMatchObject({ topics: [], startTimeMs });
    expect(uptimeMs).toBeGreaterThan(before.traffic.uptimeMs);
    expect(total.recordsIn - before.traffic.total.recordsIn).toBe(3);
    expect(topics).toMatchObject([{ topic: "shown", recordsIn: 2, recordsOut: 2 }]);
    expect(topics[0]?.bytesOut).toBe(topics[0]?.bytesIn);
    const sum = (counts: readonly number[]) => counts.reduce((a, b) => a + b, 0);
    expect(sum(produceLatency.counts) - sum(before.traffic.produceLatency.counts)).toBe(3);
    expect(produceLatency.counts).toHaveLength(produceLatency.boundsMs.length + 1);
    expect(produceLatency.sumMs).toBeGreaterThan(0);

    const [refused] = await (await cluster.clientFor("ada"))
      .admin()
      .describeTraffic()
      .catch((error: unknown) => [{ error }]);
    expect(refused?.error).toMatchObject({ code: "CLUSTER_AUTHORIZATION_FAILED" });
  });

  test("a user's quota throttles its delegated calls, and not those of others", async () => {
    const admin = (await cluster.clientFor("admin")).admin();
    await admin.createTopics([{ name: "quota", assignments: [{ partition: 0, replicas: [1] }] }]);
    await admin.alterQuotas([{ entity: { user: "slow" }, limits: { producerByteRate: 1_000 } }]);
    const onTopic = { resourceType: "topic", resourceName: "quota" } as const;
    await admin.createAcls([{ ...onTopic, principal: "User:slow", operation: "write" }]);
    await using slow = (await cluster.clientFor("slow", "192.0.2.2")).producer();
    await using fast = (await cluster.clientFor("admin")).producer();
    await slow.send("quota", { value: "a".repeat(200_000) });
    const delayed = slow.send("quota", { value: "b" });
    const throttled = async () => {
      const [broker] = await admin.listConnections({ nodeIds: [1] });
      return broker?.connections.filter(({ throttledBy }) => throttledBy !== null);
    };
    const expected = { principal: "User:slow", throttledBy: "producer_byte_rate" };
    await expect.poll(throttled).toMatchObject([expected]);
    expect(await fast.send("quota", { value: "c" })).toMatchObject({ offset: 1 });
    await admin.alterQuotas([{ entity: { user: "slow" }, limits: { producerByteRate: null } }]);
    expect(await delayed).toMatchObject({ offset: 2 });
  });

  test("the inter-broker listener relays only a stream that names a user", async () => {
    const token = tokenOf(1);
    expect(await statusOf("INTER.BROKER", relay, { user, token })).toBe(admitted);
    expect(await statusOf("INTER.BROKER", relay, { token })).toBe(permissionDenied);
  });

  test("the inter-broker listener serves no Kafka client directly", async () => {
    const bootstrap = formatEndpoint(cluster.endpointOf(1, "INTER.BROKER"));
    await using client = new Client({ bootstrap, requestTimeoutMs: 300 });
    await expect(client.admin().listTopics()).rejects.toThrow(bootstrap);
  });

  test("a listener for clients refuses delegation, even with the right token", async () => {
    const headers = { user, token: tokenOf(1) };
    expect(await statusOf("PLAINTEXT", identify, headers)).toBe(permissionDenied);
    expect(await statusOf("PLAINTEXT", relay, headers)).toBe(unimplemented);
  });

  test("a method for nodes cannot be delegated", async () => {
    const { call } = rpc.peerCallService;
    const headers = { user, token: tokenOf(1) };
    expect(await statusOf("INTER.BROKER", call, headers)).toBe(permissionDenied);
  });

  test("a client follows a broker that restarts with another port and token", async () => {
    const client = await cluster.clientFor("admin");
    await client
      .admin()
      .createTopics([{ name: "second", assignments: [{ partition: 0, replicas: [2] }] }]);
    await using producer = client.producer();
    await producer.send("second", { value: "before" });
    await cluster.restart(2);
    expect(await producer.send("second", { value: "after" })).toMatchObject({ offset: 1 });
  });
});

describe("one broker whose PLAINTEXT inter-broker listener also serves clients", () => {
  beforeAll(async () => {
    const settings = { ...withAcls, "inter.broker.listener.name": "PLAINTEXT" };
    cluster = await InProcessCluster.start(1, () => settings);
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  test("only the node itself acts as a node until User:ANONYMOUS has ClusterAction", async () => {
    const statuses = () =>
      Promise.all([
        statusOf("PLAINTEXT", relay, { user, token: tokenOf(1) }),
        statusOf("PLAINTEXT", rpc.peerCallService.call, {}),
      ]);
    expect(await statuses()).toEqual([permissionDenied, permissionDenied]);
    const admin = (await cluster.clientFor("admin")).admin();
    await admin.createAcls([
      {
        principal: "User:ANONYMOUS",
        resourceType: "cluster",
        resourceName: "kafka-cluster",
        operation: "clusterAction",
      },
    ]);
    expect(await statuses()).not.toContain(permissionDenied);
  });

  test.each([
    ["no token", { user }],
    ["a guessed token", { user, token: delegationTokenOf("AAAAAAAAAAAAAAAAAAAAAA") }],
    ["no user", {}],
  ])("a client cannot choose its principal with %s", async (_, headers) => {
    expect(await statusOf("PLAINTEXT", relay, headers)).toBe(permissionDenied);
  });

  test("the attempts are audited", async () => {
    const denial = { principal: "User:ANONYMOUS", result: "denied", rule: "delegation token" };
    await expect.poll(() => cluster.auditOf(1)).toContainEqual(expect.objectContaining(denial));
  });

  test("a malformed user, or a user on an ordinary path, is refused", async () => {
    const token = tokenOf(1);
    const malformed = { user: "!", token };
    expect(await statusOf("PLAINTEXT", relay, malformed)).toBe(permissionDenied);
    expect(await statusOf("PLAINTEXT", identify, { user, token })).toBe(permissionDenied);
  });

  test("direct clients keep their own principal", async () => {
    await using client = new Client({
      bootstrap: formatEndpoint(cluster.endpointOf(1, "PLAINTEXT")),
    });
    await expect(client.admin().describeQuorum()).rejects.toThrow("User:ANONYMOUS lacks");
  });

  test("a restart closes the clients and what they left open, and new ones work", async () => {
    const client = await cluster.clientFor("admin");
    expect(await cluster.clientFor("admin")).toBe(client);
    await client.admin().createTopics([{ name: "orders" }]);
    const leaked = client.producer();
    await leaked.send("orders", { value: "a" });
    const { clientFor } = cluster.server(1).served;
    const token = tokenOf(1);
    await cluster.restart(1);
    await expect(leaked.send("orders", { value: "b" })).rejects.toThrow("closed");
    await expect(clientFor?.(asAdmin)).rejects.toThrow("shutting down");
    expect(await statusOf("PLAINTEXT", relay, { user, token })).toBe(permissionDenied);
    await expectTransaction(await cluster.clientFor("admin"), 1);
  });
});
