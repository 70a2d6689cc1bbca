import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { type Duplex, duplexPair } from "node:stream";
import { connect as connectTls, createServer as createTlsServer } from "node:tls";
import type { BrokerApi } from "@sordini/broker";
import { createBudgets, GrpcServer, nodeHandlers } from "@sordini/peers";
import { nodeService } from "@sordini/peers/rpc";
import { plaintextIdentity } from "@sordini/security";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { systemClock } from "@sordini/platform/system";
import { Acceptor, type Serve } from "../../src/connections/acceptor.ts";
import { type ClientServers, serveBothProtocols } from "../../src/connections/both-protocols.ts";
import { ConnectionQuota } from "../../src/connections/connection-quota.ts";
import { ConnectionRegistry } from "../../src/connections/connection-registry.ts";
import { LazyKafkaServer } from "../../src/connections/lazy-kafka-server.ts";
import { admitted, admittingAll } from "./admissions.ts";

const ignore = (): void => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const context = { log, budgets: createBudgets(), requestBytesMax: 1 << 20, idleMsMax: 60_000 };

function startServers({
  hasKafka = true,
  registry = new ConnectionRegistry(systemClock),
} = {}): Serve {
  const grpc = new GrpcServer(context);
  grpc.add(nodeService, nodeHandlers({ nodeId: 1, clusterId: "the-cluster", role: "broker" }));
  const kafka = new LazyKafkaServer({ ...context, listener: "CLIENT" });
  const describeCluster = async () => ({
    metadataVersion: 1,
    transactionVersion: 0,
    metadataOffset: 0,
  });
  const metadata = { isEmpty: false };
  kafka.open({ canAccept: () => true, describeCluster, metadata } as unknown as BrokerApi);
  onTestFinished(() => {
    grpc.close();
    kafka.close();
  });
  const register: ClientServers["register"] = (added) => registry.add({ ...added, listener: "A" });
  return serveBothProtocols({ grpc, kafka: hasKafka ? kafka : null, register }, context);
}

function connectInMemory(serve: Serve): Duplex {
  const [client, stream] = duplexPair();
  serve({
    stream,
    address: "memory:1",
    identity: plaintextIdentity,
    admission: admitted,
    onIdle: ignore,
    reset: ignore,
    onSocketReplaced: ignore,
  });
  return client;
}

/** Puts TLS between the acceptor and `serve`. A pre-shared key makes certificates unnecessary. */
async function connectOverTls(serve: Serve): Promise<Duplex> {
  const psk = Buffer.alloc(32, 1);
  const options = { ciphers: "PSK+HIGH", ALPNProtocols: ["h2"] };
  const serveTls: Serve = (connection) => {
    const tls = createTlsServer({ ...options, pskCallback: () => psk });
    tls.on("secureConnection", (stream) => serve({ ...connection, stream }));
    tls.emit("connection", connection.stream);
  };
  const limitNames = { connectionsMax: "", connectionsPerAddressMax: "" };
  const limits = { connectionsMax: 1, connectionsPerAddressMax: 1, limitNames };
  const pools = admittingAll(new ConnectionQuota(limits, log), serveTls);
  const acceptor = await Acceptor.open({ host: "127.0.0.1", port: 0 }, pools);
  onTestFinished(() => acceptor.close());
  const client = connectTls({
    host: "127.0.0.1",
    port: acceptor.port,
    ...options,
    pskCallback: () => ({ psk, identity: "test" }),
    checkServerIdentity: () => undefined,
  });
  await once(client.on("error", ignore), "secureConnect");
  return client;
}

/** Returns an ApiVersions v0 request with an empty client id. */
function apiVersions(correlationId: number): Buffer {
  const request = Buffer.from("0000000a00120000000000000000", "hex");
  request.writeInt32BE(correlationId, 8);
  return request;
}

test("a Kafka client is listed with its client id, and remembered after it has left", async () => {
  const registry = new ConnectionRegistry(systemClock);
  const client = connectInMemory(startServers({ registry }));
  const apiVersionsFromA = Buffer.from("0000000b0012000000000001000161", "hex");
  client.resume().write(apiVersionsFromA);
  const listed = { protocol: "kafka", clientId: "a", isEncrypted: false };
  const expectListed = (isOpen: boolean) =>
    expect
      .poll(() => registry.describe(), { timeout: 10_000 })
      .toMatchObject([{ ...listed, isOpen }]);
  await expectListed(true);
  client.end();
  await expectListed(false);
});

describe.each([
  ["an in-memory Duplex", async (serve: Serve) => connectInMemory(serve)],
  ["a TLSSocket", connectOverTls],
])("over %s", (_, connect) => {
  test("Kafka requests are served in order, also after reading was paused", async () => {
    const client = await connect(startServers());
    const correlationIds: number[] = [];
    let buffered = Buffer.alloc(0);
    client.on("data", (chunk: Buffer) => {
      buffered = Buffer.concat([buffered, chunk]);
      while (buffered.length >= 8 && buffered.length >= 4 + buffered.readInt32BE(0)) {
        correlationIds.push(buffered.readInt32BE(4));
        buffered = buffered.subarray(4 + buffered.readInt32BE(0));
      }
    });
    const sent = Array.from({ length: 1000 }, (_unused, index) => index);
    for (const end of [500, 1000]) {
      client.write(Buffer.concat(sent.slice(end - 500, end).map(apiVersions)));
      await expect.poll(() => correlationIds.length, { timeout: 10_000 }).toBe(end);
    }
    expect(correlationIds).toEqual(sent);
  });

  test("gRPC calls are served, also after reading was paused", async () => {
    const client = await connect(startServers());
    const session = connectHttp2("http://localhost", { createConnection: () => client });
    session.on("error", ignore);
    onTestFinished(() => void client.destroy());
    await once(session, "remoteSettings");
    const calls = Array.from({ length: 300 }, async () => {
      const call = session.request({
        ":method": "POST",
        ":path": nodeService.identify.path,
        "content-type": "application/grpc",
      });
      call.end(Buffer.alloc(5));
      return Buffer.concat(await call.toArray()).toString("latin1");
    });
    for (const response of await Promise.all(calls)) expect(response).toContain("the-cluster");
  });
});

test("a Kafka client that cannot be served is reset, even over TLS", async () => {
  const client = await connectOverTls(startServers({ hasKafka: false }));
  client.write(apiVersions(1));
  expect(await once(client.resume(), "error")).toMatchObject([{ code: "ECONNRESET" }]);
});

// Node's timers treat a delay above 2^31-1 ms as 1 ms.
test.each([1_000, 2 ** 32])("a silent connection is closed after exactly %d ms", (idleMsMax) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const [, stream] = duplexPair();
  const serve = serveBothProtocols({} as ClientServers, { ...context, idleMsMax });
  serve({
    stream,
    address: "memory:1",
    identity: plaintextIdentity,
    admission: admitted,
    onIdle: ignore,
    reset: ignore,
    onSocketReplaced: ignore,
  });
  vi.advanceTimersByTime(idleMsMax - 1);
  expect(stream.destroyed).toBe(false);
  vi.advanceTimersByTime(1);
  expect(stream.destroyed).toBe(true);
});
