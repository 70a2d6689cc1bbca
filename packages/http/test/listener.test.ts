import { generateKeyPairSync, sign } from "node:crypto";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { Agent } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import type { AcceptedConnection } from "@sordini/listeners/acceptor";
import { authenticationMsMax } from "@sordini/listeners/limits";
import { admitted } from "@sordini/listeners/test-admissions";
import {
  ca,
  clientCertificate,
  nodeCertificate,
  type Settings,
  storesIn,
} from "@sordini/listeners/test-cluster";
import type { AuditEvent } from "@sordini/model";
import { emptyImage } from "@sordini/metadata";
import { type Handler, Hono } from "hono";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { systemTimers } from "@sordini/platform/system";
import type { HttpConfig } from "@sordini/server-config/http";
import { loadConfig } from "@sordini/server-config/load";
import { HttpListener } from "../src/http-listener.ts";
import { type HttpEnv, serveHttp } from "../src/http-server.ts";
import * as limits from "../src/limits.ts";
import { get, open } from "./support.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-http-"));
afterAll(() => rmSync(directory, { recursive: true }));

const acls = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:alice;User:CN=alice",
};
const passwords = {
  "sordini.http.authentication": "basic",
  "listener.name.http.plain.sasl.jaas.config":
    "org.apache.kafka.common.security.plain.PlainLoginModule required " +
    'user_alice="a:ä" user_bob="b";',
};

async function listen(settings: Settings = {}) {
  const all = {
    "process.roles": "broker,controller",
    "node.id": "1",
    "controller.quorum.voters": "1@localhost:9093",
    "sordini.http.listeners": "http://127.0.0.1:0",
    ...settings,
  };
  const properties = Object.entries(all).map(
    ([key, value]) => ({ key, value, origin: "file", source: "test" }) as const,
  );
  const { config } = loadConfig(properties);
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const listener = await HttpListener.open({ config, http: config.http as HttpConfig, log });
  onTestFinished(() => listener.close());
  return { listener, log, url: listener.urls[0] as string };
}

/** Starts a listener with a node whose `/metrics` consists of `slices`. */
async function serve(settings: Settings = {}, slices: () => Iterable<string> = () => ["a", "b"]) {
  const started = await listen(settings);
  const audited: AuditEvent[] = [];
  const metadata = { image: emptyImage, isCaughtUp: true };
  const node = {
    nodeId: 1,
    metadata,
    broker: null,
    controller: null,
    clientFor: null,
    metrics: {
      node: () => ReadableStream.from(slices()),
      cluster: () => ReadableStream.from(["cluster"]),
    },
    audit: { record: (event: AuditEvent) => void audited.push(event) },
  };
  started.listener.onStarted(node);
  return { ...started, node, audited, metadata, metrics: `${started.url}/metrics` };
}

function* endless(): Iterable<string> {
  for (;;) yield "x".repeat(1 << 16);
}

function connectTo(url: string) {
  const socket = connect(Number(new URL(url).port), "127.0.0.1").on("error", () => undefined);
  onTestFinished(() => void socket.destroy());
  const closed = new Promise((resolve) => socket.resume().once("close", resolve));
  return { socket, closed };
}

/** Serves one route on a connection that never completes a write. `push` sends bytes to it. */
function connectWithoutReading(handler: Handler<HttpEnv>): Duplex {
  const stream = new Duplex({ read() {}, write() {} });
  onTestFinished(() => void stream.destroy());
  const app = new Hono<HttpEnv>().all("/", handler);
  const connection = { stream, admission: admitted, onIdle() {} } as unknown as AcceptedConnection;
  serveHttp(app, { idleMsMax: Infinity, timers: systemTimers })(connection);
  return stream;
}

/** Makes the timers with this delay fire at once. */
function shortenTimers(delayMs: number): void {
  const after = systemTimers.after.bind(systemTimers);
  vi.spyOn(systemTimers, "after").mockImplementation((ms, run) =>
    after(ms === delayMs ? 20 : ms, run),
  );
}

describe("routes", () => {
  test("a node is live before it has started and while it stops, but not ready", async () => {
    const { listener, url } = await listen();
    expect(await get(`${url}/healthz/live`)).toBe("200 live");
    expect(await get(`${url}/healthz/ready`)).toMatch(/^503 The node is starting/);
    expect(await get(`${url}/metrics`)).toMatch(/^503 /);
    listener.onStopping();
    expect(await get(`${url}/healthz/live`)).toBe("200 live");
    expect(await get(`${url}/healthz/ready`)).toBe("503 The node is shutting down");
  });

  test("metrics are served as Prometheus text, and an unknown path lists the others", async () => {
    const { url, metrics } = await serve();
    expect(await get(metrics)).toBe("200 ab");
    expect(await get(`${metrics}/cluster`)).toBe("200 cluster");
    const { headers } = (await open(metrics, { method: "HEAD" })).resume();
    expect(headers["content-type"]).toBe("text/plain; version=0.0.4; charset=utf-8");
    expect(await get(`${url}/metric`)).toMatch(/^404 .* \/metrics, /);
  });

  test("a scrape that fails halfway never looks complete", async () => {
    const { metrics, log } = await serve({}, function* () {
      yield "a";
      throw new Error("broken");
    });
    await expect(get(metrics)).rejects.toThrow(/aborted|hang up/);
    expect(log.error).toHaveBeenCalledWith("An HTTP request failed", { reason: "Error: broken" });
  });

  test.each([
    ["localhost:1", 200],
    ["[::1]:1", 200],
    ["10.0.0.1", 200],
    ["Node.example", 200],
    ["attacker.example", 421],
    ["localhost.attacker.example", 421],
  ])("the host %s gets status %i for metrics, and can always probe", async (host, status) => {
    const { url, metrics } = await serve({ "sordini.http.allowed.hosts": "node.example" });
    expect(await get(metrics, { headers: { host, "accept-language": "en" } })).toMatch(
      `${status} `,
    );
    expect(await get(`${url}/healthz/live`, { headers: { host } })).toBe("200 live");
  });

  test("by default, a foreign host is refused on the loopback address of a wildcard", async () => {
    const { metrics } = await serve({ "sordini.http.listeners": "http://0.0.0.0:0" });
    const options = { headers: { host: "attacker.example", "accept-language": "en" } };
    expect(await get(metrics.replace("0.0.0.0", "127.0.0.1"), options)).toMatch(/^421 /);
  });
});

describe("slow and hostile clients", () => {
  test("unread scrapes are bounded, and release their slots when they close", async () => {
    let [sliceCount, endedCount] = [0, 0];
    const { url, metrics } = await serve({}, function* () {
      try {
        for (const slice of endless()) {
          sliceCount += 1;
          yield slice;
        }
      } finally {
        endedCount += 1;
      }
    });
    const count = limits.scrapesPerAddressMax;
    const unread = await Promise.all(Array.from({ length: count }, () => open(metrics)));
    expect(await get(metrics)).toMatch(/^429 /);
    expect(await get(`${url}/healthz/live`)).toBe("200 live");
    expect(sliceCount).toBeLessThan(count * 256); // The kernel buffers a few megabytes.
    for (const response of unread) response.destroy();
    await expect.poll(() => endedCount).toBe(count);
    expect(await get(`${metrics}/cluster`)).toBe("200 cluster");
  });

  test("a scrape is aborted at its deadline", async () => {
    shortenTimers(limits.scrapeMsMax);
    const { metrics } = await serve({}, endless);
    await expect(open(metrics).then(text)).rejects.toThrow(/aborted|hang up/);
  });

  const request = "GET /healthz/live HTTP/1.1\r\nHost: localhost\r\n\r\n";
  const login = `Authorization: Basic ${btoa("bob:b")}`;
  const scrape = `GET /metrics HTTP/1.1\r\nHost: localhost\r\n${login}\r\n\r\n`;
  test.each([
    ["incomplete headers", authenticationMsMax, request.slice(0, -2)],
    ["a request without credentials", -1, request],
    ["an idle connection", 600_000, scrape],
    ["pipelined requests", -1, request.repeat(100)],
    ["oversized headers", -1, `GET /${"a".repeat(limits.headerBytesMax)} HTTP/1.1\r\n\r\n`],
    ["another protocol", -1, "\0\0\0\n\0\x12\0\0"],
  ])("the listener closes the connection after %s", async (_, delayMs, bytes) => {
    shortenTimers(delayMs);
    const { url } = await serve({ ...passwords, "connections.max.idle.ms": "600000" });
    const { socket, closed } = connectTo(url);
    socket.write(bytes);
    await closed;
    expect(await get(`${url}/healthz/live`)).toBe("200 live");
  });

  test.each([
    ["with a body", "Host: localhost\r\nContent-Length: 1\r\n\r\nx"],
    ["with an unknown expectation", "Host: localhost\r\nExpect: more\r\n\r\n"],
    ["without a host", "\r\n"],
  ])("pipelined requests %s are not kept in memory", async (_, rest) => {
    const { url } = await serve();
    const onParsed = vi.fn();
    subscribe("http.server.request.start", onParsed);
    onTestFinished(() => void unsubscribe("http.server.request.start", onParsed));
    const { socket, closed } = connectTo(url);
    // The response to the first request takes several ticks, so the others queue behind it.
    socket.write("GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n");
    socket.write(`GET /healthz/live HTTP/1.1\r\n${rest}`.repeat(500));
    await closed;
    expect(onParsed.mock.calls.length).toBeLessThan(5);
  });

  test("a client that does not read cannot collect responses", async () => {
    const respond = vi.fn(() => new Response("unread"));
    const stream = connectWithoutReading(respond);
    for (let count = 0; count < 10; count++) {
      stream.push("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
      await setImmediate();
    }
    expect([stream.destroyed, respond.mock.calls.length]).toEqual([true, 2]);
  });

  test.each([
    [1, "refused"],
    [limits.chunkBytesMin, 1_000 * limits.chunkBytesMin],
  ])("a body of 1,000 chunks of %i bytes is read as %s", async (chunkBytes, expected) => {
    const body = Promise.withResolvers<string>();
    const stream = connectWithoutReading(({ req }) => {
      body.resolve(req.text());
      return new Promise<Response>(() => undefined);
    });
    const chunk = `${chunkBytes.toString(16)}\r\n${"x".repeat(chunkBytes)}\r\n`;
    stream.push("POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n");
    // Node joins the chunks that arrive in one read.
    for (let count = 0; count < 1_000; count++) stream.push(chunk);
    stream.push("0\r\n\r\n");
    expect(await body.promise.then(({ length }) => length).catch(() => "refused")).toBe(expected);
    expect(stream.destroyed).toBe(expected === "refused");
  });

  test("a probe in HTTP/1.0 needs no host", async () => {
    const { socket, closed } = connectTo((await serve()).url);
    const response = once(socket, "data");
    socket.write("GET /healthz/live HTTP/1.0\r\n\r\n");
    expect(String(await response)).toMatch(/^HTTP\/1.1 200 /);
    await closed;
  });

  test("a request without a host is refused", async () => {
    const { metrics } = await serve();
    expect(await get(metrics, { setHost: false })).toMatch(/^400/);
  });

  test("a flood of connections displaces neither a probe nor a user", async () => {
    const { url } = await serve(passwords);
    const user = connectTo(url).socket;
    user.write(scrape);
    await once(user, "data");
    const clients = Array.from({ length: limits.connectionsMax }, () => connectTo(url));
    await Promise.all(clients.map(({ socket }) => once(socket, "connect")));
    expect(await get(`${url}/healthz/live`)).toBe("200 live");
    await clients[0]?.closed;
    user.write(request);
    expect(String(await once(user, "data"))).toMatch(/^HTTP\/1.1 200 /);
  });
});

describe("authentication", () => {
  test("S35: metrics need a password and Describe on the cluster, unlike the probes", async () => {
    const { url, metrics, audited } = await serve({ ...passwords, ...acls });
    const challenge = (await open(metrics)).resume();
    expect(challenge.statusCode).toBe(401);
    expect(challenge.headers["www-authenticate"]).toMatch(/^Basic realm/);
    expect(await get(`${metrics}/cluster`)).toMatch(/^401 /);
    expect(await get(metrics, { auth: "alice:a:ä" })).toBe("200 ab");
    expect(await get(metrics, { auth: "bob:b" })).toMatch(/^403 User:bob lacks the describe/);
    expect(await get(metrics, { auth: "alice:b" })).toBe(await get(metrics, { auth: "eve:b" }));
    expect(await get(`${url}/healthz/ready`)).toBe("200 ready");
    const results = audited.map(({ result }) => result);
    expect(results).toEqual(["success", "success", "denied", "failure", "failure"]);
  });

  test.each(["Basic", "Basic !", "Basic YWxpY2U=", "Basic Og==", "Bearer abc", "Digest abc"])(
    "the header %j is refused",
    async (authorization) => {
      const { metrics } = await serve(passwords);
      expect(await get(metrics, { headers: { authorization } })).toMatch(/^401 /);
    },
  );

  test("a connection logs in once, and its login serves no other credentials", async () => {
    const { metrics, audited } = await serve({ ...passwords, ...acls });
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    onTestFinished(() => agent.destroy());
    const alice = { agent, auth: "alice:a:ä" };
    expect([await get(metrics, alice), await get(metrics, alice)]).toEqual(["200 ab", "200 ab"]);
    expect(audited).toHaveLength(1);
    expect(await get(metrics, { agent })).toMatch(/^401 /);
    expect(await get(metrics, { agent, auth: "alice:wrong" })).toMatch(/^401 /);
    expect(await get(metrics, { agent, auth: "bob:b" })).toMatch(/^403 /);
    expect(new Set(audited.map(({ address }) => address)).size).toBe(1);
  });

  test("more connections do not let an address guess faster", async () => {
    const delay = { "connection.failed.authentication.delay.ms": "20" };
    const { metrics, audited } = await serve({ ...passwords, ...delay });
    const startMs = performance.now();
    const guesses = Array.from({ length: 2 * limits.loginsPerAddressMax }, (_, index) =>
      get(metrics, { auth: `bob:${index}` }),
    );
    const statuses = (await Promise.all(guesses)).map((response) => response.slice(0, 3));
    expect(new Set(statuses)).toEqual(new Set(["401", "429"]));
    expect(performance.now() - startMs).toBeGreaterThan(audited.length * 18);
  });

  test("nothing is decided with partly loaded users and ACLs", async () => {
    const { metrics, metadata } = await serve(passwords);
    metadata.isCaughtUp = false;
    expect(await get(metrics, { auth: "bob:b" })).toMatch(/^503 /);
  });

  test("a token is accepted only for the expected audience", async () => {
    const { publicKey, privateKey } = generateKeyPairSync("ed25519");
    const keys = join(directory, "keys.json");
    writeFileSync(keys, JSON.stringify({ keys: [publicKey.export({ format: "jwk" })] }));
    const { metrics } = await serve({
      ...acls,
      "sordini.http.authentication": "bearer",
      "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(keys).href,
      "sasl.oauthbearer.expected.issuer": "provider",
      "sasl.oauthbearer.expected.audience": "sordini",
    });
    const bearer = (aud: string) => {
      const claims = { iss: "provider", aud, sub: "alice", exp: Date.now() / 1_000 + 600 };
      const parts = [{ alg: "EdDSA" }, claims].map((part) => Buffer.from(JSON.stringify(part)));
      const signed = parts.map((part) => part.toString("base64url")).join(".");
      const signature = sign(null, Buffer.from(signed), privateKey).toString("base64url");
      return { headers: { authorization: `Bearer ${signed}.${signature}` } };
    };
    expect(await get(metrics, bearer("sordini"))).toBe("200 ab");
    expect(await get(metrics, bearer("other"))).toMatch(/^401 /);
  });

  test("a client certificate counts only if the settings accept certificates", async () => {
    const https = {
      ...acls,
      ...storesIn(directory, await nodeCertificate(1)),
      "sordini.http.listeners": "https://127.0.0.1:0",
      "ssl.client.auth": "required",
    };
    const anonymous = { ca: ca.cert, ALPNProtocols: ["h2", "http/1.1"] };
    const alice = { ...anonymous, ...(await clientCertificate("alice")) };
    const bob = { ...anonymous, ...(await clientCertificate("bob")) };
    const { url, metrics } = await serve({
      ...https,
      "sordini.http.authentication": "certificate",
    });
    expect(await get(metrics, alice)).toBe("200 ab");
    expect(await get(metrics, bob)).toMatch(/^403 User:CN=bob /);
    expect(await get(metrics, anonymous)).toMatch(/^401 /);
    expect(await get(`${url}/healthz/live`, anonymous)).toBe("200 live");
    expect(await get((await serve({ ...https, ...passwords })).metrics, alice)).toMatch(/^401 /);
  });
});

describe("metrics on a cluster with logins", () => {
  const optOut = "sordini.http.allow.anonymous.metrics";
  const broker = (protocol: string) => ({
    listeners: "CLIENT://localhost:9092,CONTROLLER://localhost:9093",
    "inter.broker.listener.name": "CLIENT",
    "listener.security.protocol.map": `CLIENT:${protocol},CONTROLLER:PLAINTEXT`,
  });
  const sasl = {
    ...broker("SASL_PLAINTEXT"),
    "sasl.enabled.mechanisms": "PLAIN",
    "listener.name.client.plain.sasl.jaas.config":
      passwords["listener.name.http.plain.sasl.jaas.config"],
  };
  const controller = { "process.roles": "controller", listeners: "CONTROLLER://localhost:9093" };
  const certificates = { "ssl.client.auth": "required" };
  const tls = { "listener.security.protocol.map": "CONTROLLER:SSL" };

  test.each([
    ["a SASL listener", sasl],
    ["client certificates", { ...broker("SSL"), ...certificates }],
    ["sordini.http.authentication", passwords],
    ["a controller with ACLs", { ...controller, ...acls }],
    ["a controller with mutual TLS", { ...controller, ...tls, ...certificates }],
  ])("with %s, a refusal names the setting that opens only them", async (_, settings) => {
    const closed = await serve(settings);
    const opened = await serve({ ...settings, [optOut]: "true" });
    for (const path of ["/metrics", "/metrics/cluster"]) {
      expect(await get(closed.url + path)).toMatch(new RegExp(`^40[13] .*${optOut}=true`));
      expect(await get(opened.url + path)).toMatch(/^200 /);
    }
    expect(await get(`${closed.url}/healthz/live`)).toBe("200 live");
    expect(await get(`${opened.url}/subjects`)).toMatch(/^40[134] /);
  });

  test("a controller's metrics are open only once it knows that the cluster is", async () => {
    const { metrics, metadata, listener, node } = await serve(controller);
    metadata.isCaughtUp = false;
    expect(await get(metrics)).toMatch(/^503 /);
    metadata.isCaughtUp = true;
    expect(await get(metrics)).toBe("200 ab");
    listener.onStarted({ ...node, hasStrictListener: true });
    expect(await get(metrics)).toMatch(/^403 /);
  });

  test("Prometheus discovers a server's other brokers without a login", async () => {
    const { url } = await listen({ ...sasl, "sordini.broker.count": "3" });
    const response = await get(`${url}/metrics/targets`, { headers: { host: "[::1]:8080" } });
    expect(response).toBe('200 [{"targets":["[::1]:8090","[::1]:8100"]}]');
  });

  test("a user of the client listener needs the describe permission", async () => {
    const { metrics } = await serve({ ...sasl, ...acls });
    expect(await get(metrics, { auth: "alice:a:ä" })).toBe("200 ab");
    expect(await get(metrics, { auth: "bob:b" })).toMatch(/^403 User:bob lacks/);
  });
});

describe("settings", () => {
  test.each([
    [{ "sordini.http.listeners": "localhost:8080" }, "http://host:port or https://host:port"],
    [{ "sordini.http.listeners": "http://localhost:8080/a" }, "http://host:port or https://"],
    [{ "sordini.http.listeners": "https://127.0.0.1:0" }, "Set ssl.keystore.location"],
    [{ "sordini.http.authentication": "certificate" }, "has no https entry"],
    [{ "sordini.http.authentication": "bearer" }, "or change sordini.http.authentication"],
    [{ "sordini.http.listeners": "http://localhost:99999" }, "sordini.http.listeners"],
    [{ "sordini.http.authentication": "Basic" }, "sordini.http.authentication"],
    [{ "sordini.http.ready.timeout.ms": "-1" }, "sordini.http.ready.timeout.ms"],
    [{ "sordini.http.allowed.hosts": "a:8080" }, "host names without a port"],
  ])("%j stops the start", async (settings, message) => {
    await expect(listen(settings)).rejects.toThrow(message);
  });

  test("a taken port stops the start, and the error names the setting", async () => {
    const { url } = await listen();
    const second = listen({ "sordini.http.listeners": `http://127.0.0.1:0,${url}` });
    await expect(second).rejects.toThrow(/EADDRINUSE.*sordini\.http\.listeners/);
  });

  const exposed = { "sordini.http.listeners": "http://0.0.0.0:0" };
  test.each([
    ["open metrics without ACLs", exposed, []],
    ["open metrics on loopback", acls, []],
    ["open metrics with ACLs", { ...exposed, ...acls }, [expect.stringMatching(/^Metrics reveal/)]],
    ["passwords without TLS", { ...exposed, ...passwords }, [expect.stringMatching(/^Passwords/)]],
  ])("the warnings about %s", async (_, settings, warnings) => {
    const { log } = await listen(settings);
    expect(log.warn.mock.calls.map(([message]) => message as string)).toEqual(warnings);
  });
});
