import { type Endpoint, formatEndpoint } from "@sordini/base";
import { Client } from "@sordini/client";
import {
  ca,
  clientCertificate,
  configFileOf,
  configure,
  directoryOf,
  endpointOf,
  expectTransaction,
  logOf,
  nodeCertificate,
  protocols,
  storesIn,
} from "@sordini/listeners/test-cluster";
import { createGrpcPeers } from "@sordini/peers";
import * as rpc from "@sordini/peers/rpc";
import type { ClientSecurity } from "@sordini/security";
import type { CertificateAndKey } from "@sordini/security/certificates";
import { type Cluster, createCluster } from "@sordini/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { checkServerHealth } from "../../src/health.ts";

// One node has a certificate that names it. Its controller listener uses mutual TLS, and its other
// listener uses SASL over TLS and serves both clients and brokers.

const permissionDenied = 7;
/** gRPC's OK and FAILED_PRECONDITION, with which a handler accepts or rejects a request. */
const handlerCodes = [0, 9];
const jaas =
  "org.apache.kafka.common.security.plain.PlainLoginModule required " +
  'username="node" password="node-secret" user_admin="admin-secret";';
const adminLogin = { mechanism: "plain", username: "admin", password: "admin-secret" } as const;
const nodeLogin = { mechanism: "plain", username: "node", password: "node-secret" } as const;

interface PeerMethod {
  readonly method: rpc.Method;
  readonly listener: "CONTROLLER" | "PLAINTEXT";
  /** The role that may call the method, or null for both. */
  readonly role: "broker" | "controller" | null;
  /** A request that pretends to come from node 1, if the method's requests name their sender. */
  readonly asNode1?: object;
  /** Why even a real node is refused, if the method needs more than a node's identity. */
  readonly refusalOfNode?: string;
}

const { controllerService: controller } = rpc;
const onController = { listener: "CONTROLLER", role: "broker" } as const;
const onBroker = { listener: "PLAINTEXT", role: "broker" } as const;
const peerMethods: readonly PeerMethod[] = [
  { ...onController, method: controller.session, asNode1: { registration: { brokerId: 1 } } },
  { ...onController, method: controller.alterPartition, asNode1: { brokerId: 1 } },
  { ...onController, method: controller.allocateProducerIds, asNode1: { brokerId: 1 } },
  { ...onController, method: controller.commitPointers, asNode1: { brokerId: 1 } },
  { ...onController, method: controller.setStoreState, asNode1: { brokerId: 1 } },
  { ...onController, method: controller.reportLogs, asNode1: { brokerId: 1 } },
  { ...onController, method: controller.reportDiskUsage, asNode1: { brokerId: 1 } },
  { ...onController, method: controller.forward },
  { ...onController, method: rpc.peerCallService.call, asNode1: { brokerId: 1 } },
  { ...onBroker, method: rpc.peerCallService.call, asNode1: { brokerId: 1 } },
  { ...onController, method: rpc.quorumService.describeQuorum },
  { ...onController, method: rpc.nodeService.identify, role: null },
  {
    ...onController,
    method: rpc.raftService.deliver,
    role: "controller",
    asNode1: { hello: { fromNodeId: 1 } },
  },
  { ...onBroker, method: rpc.replicationService.replicate, asNode1: { hello: { followerId: 1 } } },
  { ...onBroker, method: rpc.peerStreamService.exchange, asNode1: { hello: { brokerId: 1 } } },
  {
    ...onBroker,
    method: rpc.relayService.relay,
    refusalOfNode: "Only a registered broker with current metadata may call on behalf of a user",
  },
];

let cluster: Cluster;
let endpoints: Record<PeerMethod["listener"], Endpoint>;

beforeAll(async () => {
  cluster = await createCluster({ brokers: 1 });
  const stores = storesIn(directoryOf(cluster, 1), await nodeCertificate(1));
  configure(cluster, 1, protocols("SASL_SSL", "SSL"), stores, {
    "inter.broker.listener.name": "PLAINTEXT",
    "sasl.enabled.mechanisms": "PLAIN",
    "sasl.jaas.config": jaas,
    "super.users": "User:admin;User:CN=admin;User:ANONYMOUS",
  });
  await cluster.node(1).start();
  endpoints = {
    CONTROLLER: await endpointOf(cluster, 1, "CONTROLLER"),
    PLAINTEXT: await endpointOf(cluster, 1, "PLAINTEXT"),
  };
});
afterAll(() => cluster.close());

/** Resolves to the reason if the gate refuses the call, and to null if it reaches its handler. */
async function refusalOf(
  { method, listener, asNode1: request = {} }: PeerMethod,
  { certificate, sasl }: { certificate?: CertificateAndKey; sasl: ClientSecurity["sasl"] },
): Promise<string | null> {
  const tls = { ca: ca.cert, ...certificate };
  const security = listener === "CONTROLLER" ? { tls } : { tls, sasl };
  const channel = rpc.openChannel(endpoints[listener], { security });
  // On the wire, a unary call is a stream with one message.
  const stream = rpc.openStream(channel, method).on("error", () => undefined);
  stream.resume().end(request as never);
  const { code, details } = await new Promise<{ code: number; details: string }>((resolve) => {
    stream.once("status", resolve);
  });
  channel.close();
  if (code === permissionDenied) return details;
  if (handlerCodes.includes(code)) return null;
  throw new Error(`The call reached neither the gate nor its handler: ${details}`);
}

test("these tests cover every method in the protocol between nodes", () => {
  const services = Object.entries(rpc).filter(([name]) => name.endsWith("Service"));
  const methods = services.flatMap(([, service]) => Object.values(service) as rpc.Method[]);
  const declared = methods.filter(({ path }) => path.startsWith("/sordini.peer."));
  expect(declared).not.toEqual([]);
  expect(peerMethods.map(({ method }) => method)).toEqual(expect.arrayContaining(declared));
});

describe.each(peerMethods.map((each) => [each.method.path, each] as const))("%s", (_, peer) => {
  const { refusalOfNode = null } = peer;

  test("S2: a super user's certificate or password is refused", async () => {
    const credentials = { certificate: await clientCertificate("admin"), sasl: adminLogin };
    expect(await refusalOf(peer, credentials)).toMatch(/admin is not a node/);
  });

  test("S2: a client without a certificate is refused", async () => {
    expect(await refusalOf(peer, { sasl: adminLogin })).not.toBeNull();
  });

  test("S28: a client's certificate with the subject of node 1 is refused", async () => {
    const credentials = { certificate: await clientCertificate("node-1"), sasl: adminLogin };
    expect(await refusalOf(peer, credentials)).toMatch(/is not a node/);
  });

  test("S28: node 2 cannot pretend to be node 1, even with the nodes' password", async () => {
    const credentials = { certificate: await nodeCertificate(2), sasl: nodeLogin };
    const expected = "The certificate names node 2, not node 1. Give each node its own.";
    expect(await refusalOf(peer, credentials)).toBe(
      peer.asNode1 === undefined ? refusalOfNode : expected,
    );
  });

  test.each(["broker", "controller"] as const)("node 1 as a %s needs that role", async (role) => {
    const credentials = { certificate: await nodeCertificate(1, [role]), sasl: nodeLogin };
    const mayCall = peer.role === null || peer.role === role;
    const reason = `The certificate of node 1 lacks the ${peer.role} role. Create one that has it.`;
    expect(await refusalOf(peer, credentials)).toBe(mayCall ? refusalOfNode : reason);
  });
});

test("S28: a forged registration never reaches the controller", async () => {
  const tls = { ca: ca.cert, ...(await nodeCertificate(2)) };
  const warnings: object[] = [];
  const ignore = (): void => undefined;
  const warn = (_: string, fields = {}): void => void warnings.push(fields);
  const log = { debug: ignore, info: ignore, warn, error: ignore };
  const peers = createGrpcPeers("", { log, channelTo: () => ({ security: { tls } }) });
  const registration = { brokerId: 1, directoryIds: [], endpoints: [] } as never;
  const firstEvent = await new Promise((resolve) => {
    const events = { onRejected: resolve, onClosed: resolve } as never;
    peers.openSession({ nodeId: 1, ...endpoints.CONTROLLER }, registration, events);
  });
  peers.close();
  expect(firstEvent).toContain("names node 2, not node 1");
  expect(warnings).toMatchObject([{ controller: 1, reason: firstEvent }]);
});

test("refusals are logged once for each method, and audited", async () => {
  const lines = (text: string) =>
    logOf(cluster, 1)
      .split("\n")
      .filter((line) => line.includes(text));
  await expect.poll(() => lines('"operation":"clusterAction"').length).toBeGreaterThan(0);
  const logged = lines("Refused a call that only a node may make").map((line) => JSON.parse(line));
  expect(logged).toContainEqual(
    expect.objectContaining({
      method: rpc.raftService.deliver.path,
      reason: expect.stringContaining("sordini.node.principals"),
    }),
  );
  expect(logged.length).toBeLessThan(3 * peerMethods.length);
});

test("the node still serves clients, and lists them next to its own connections", async () => {
  const bootstrap = formatEndpoint(endpoints.PLAINTEXT);
  await using client = new Client({
    bootstrap,
    clientId: "app",
    tls: { ca: ca.cert },
    sasl: adminLogin,
  });
  await expectTransaction(client, 1);
  const [all] = await client.admin().listConnections();
  const connection = { encrypted: true, open: true };
  expect(all?.connections).toContainEqual(
    expect.objectContaining({
      ...connection,
      protocol: "kafka",
      clientId: "app",
      principal: "User:admin",
    }),
  );
  expect(all?.connections).toContainEqual(
    expect.objectContaining({
      ...connection,
      protocol: "grpc",
      clientId: "sordini-node-1",
      listener: "CONTROLLER",
    }),
  );
  const plaintext = await client.admin().listConnections({ plaintextOnly: true });
  expect(plaintext).toEqual([{ nodeId: 1, connections: [], omittedCount: 0, error: null }]);
});

test("the health check uses the node's credentials, and needs no client's login", async () => {
  const sources = { configFile: configFileOf(cluster, 1), environment: {}, overrides: [] };
  expect(await checkServerHealth(sources, 10_000)).toBeNull();
  // The check now takes the SASL listener to be for clients only, and does not log in there.
  configure(cluster, 1, { "inter.broker.listener.name": "" });
  expect(await checkServerHealth(sources, 10_000)).toBeNull();
});
