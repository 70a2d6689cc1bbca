import { spawn, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect as connectHttp2, createServer } from "node:http2";
import { connect } from "node:net";
import { Duplex, Writable } from "node:stream";
import { supports } from "@sordini/platform";
import { plaintextIdentity } from "@sordini/security";
import {
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { requiresAuthentication } from "@sordini/server-config/listener-security";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { authenticationMsMax, handshakesPerTickMax } from "../../src/connections/limits.ts";
import { ca, closed, nextReply, node, TlsListener } from "./tls-listener.ts";

const otherCa = await createCa();
const alice = await issueClientCertificate(ca, { name: "alice" });
const forged = await issueClientCertificate(otherCa, { name: "admin" });
const expired = await issueClientCertificate(ca, { name: "old", notAfter: new Date(2020, 0) });
const required = { "ssl.client.auth": "required" };
// The `openssl` of macOS is LibreSSL, and the one of Windows does not poll a piped stdin.
const hasOpenssl =
  supports.nonBlockingIo && String(spawnSync("openssl", ["version"]).stdout).startsWith("OpenSSL");

async function open(settings = {}): Promise<TlsListener> {
  const listener = new TlsListener();
  await listener.open(settings);
  return listener;
}

describe("client certificates", () => {
  test.each([
    ["none", ["User:ANONYMOUS", "User:ANONYMOUS", "User:ANONYMOUS"]],
    ["requested", ["User:CN=alice", "User:ANONYMOUS", null]],
    ["required", ["User:CN=alice", null, null]],
  ])("ssl.client.auth=%s", async (clientAuth, [withValid, withNone, withInvalid]) => {
    const listener = await open({ "ssl.client.auth": clientAuth });
    expect(await listener.principalOf(alice)).toBe(withValid);
    expect(await listener.principalOf()).toBe(withNone);
    expect(await listener.principalOf(forged)).toBe(withInvalid);
    expect(await listener.principalOf(expired)).toBe(withInvalid);
  });

  test("each login is audited, and each kind of failure is logged once", async () => {
    const listener = await open(required);
    for (const client of [alice, {}, forged, forged]) await listener.principalOf(client);
    await expect.poll(() => listener.audited.length).toBe(4);
    expect(listener.audited).toMatchObject([
      { type: "authentication", operation: "TLS", result: "success", principal: "User:CN=alice" },
      { result: "failure", principal: null, listener: "CLIENT" },
      { result: "failure", principal: "User:CN=admin" },
      { result: "failure", principal: "User:CN=admin" },
    ]);
    expect(listener.linesWith("without a valid client certificate")).toMatchObject([
      { reason: "the client sent none" },
      { subject: "CN=admin", advice: expect.stringContaining("ssl.truststore.location") },
    ]);
  });

  test("a shared listener recognizes nodes without changing a client's principal", async () => {
    const listener = await open({ "inter.broker.listener.name": "CLIENT" });
    for (const client of [node, alice, forged, {}]) {
      expect(await listener.principalOf(client)).toBe("User:ANONYMOUS");
    }
    expect(listener.identities.map(({ certificate }) => certificate)).toMatchObject([
      { principal: "User:CN=node-1", node: { nodeId: 1, roles: ["broker", "controller"] } },
      { principal: "User:CN=alice", node: null },
      null,
      null,
    ]);
  });

  test("a certificate that no mapping rule matches is refused", async () => {
    const rules = { "ssl.principal.mapping.rules": "RULE:^CN=(a.*)$/$1/U" };
    const listener = await open({ ...required, ...rules });
    expect(await listener.principalOf(alice)).toBe("User:ALICE");
    expect(await listener.principalOf(node)).toBeNull();
  });

  test("SASL_SSL honours ssl.client.auth only with the listener's prefix", async () => {
    const protocols = { "listener.security.protocol.map": "CLIENT:SASL_SSL,CONTROLLER:SSL" };
    const plain = await open({ ...protocols, ...required });
    expect(await plain.principalOf()).not.toBeNull();
    expect(plain.linesWith("Ignoring ssl.client.auth")[0]).toMatchObject({ listener: "CLIENT" });
    const prefixed = await open({
      ...protocols,
      "listener.name.client.ssl.client.auth": "REQUIRED",
    });
    expect(await prefixed.principalOf()).toBeNull();
  });

  test("S54: a connection is closed when its certificate expires", async () => {
    const listener = await open(required);
    const notAfter = new Date(Date.now() + 3_600_000);
    const brief = await issueClientCertificate(ca, { name: "brief", notAfter });
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const [short, long] = [listener.connect(brief), listener.connect(alice)];
    await Promise.all([nextReply(short), nextReply(long)]);
    vi.advanceTimersByTime(3_600_000);
    await closed(short);
    long.write("still open");
    expect(await nextReply(long)).toBe("still open");
    expect(listener.linesWith("no longer valid")).toMatchObject([{ subject: "CN=brief" }]);
  });

  test("a session is never resumed, so each connection is verified again", async () => {
    const listener = await open(required);
    const first = listener.connect(alice);
    const [session] = (await once(first, "session")) as [Buffer];
    expect(await listener.principalOf({ session })).toBeNull();
    expect(await listener.principalOf({ ...alice, session })).toBe("User:CN=alice");
  });

  test.each(["", "evil.example", "\u00e9".repeat(100)])(
    "S24: trust does not depend on the server name %j",
    async (servername) => {
      const listener = await open(required);
      const options = { servername, checkServerIdentity: () => undefined };
      expect(await listener.principalOf({ ...options, ...forged })).toBeNull();
      expect(await listener.principalOf({ ...options, ...alice })).toBe("User:CN=alice");
    },
  );
});

describe("reloading", () => {
  test("S23: a CA is replaced while connections stay open, until it is removed", async () => {
    const listener = await open(required);
    const reloads = (): number => listener.linesWith("Reloaded").length;
    const trust = { ca: ca.cert + otherCa.cert };
    const bob = await issueClientCertificate(otherCa, { name: "bob" });
    // The new CA in the chain must not keep the old certificate alive.
    const old = listener.connect({ key: alice.key, cert: alice.cert + otherCa.cert });
    expect(await nextReply(old)).toBe("User:CN=alice");

    await listener.write("ca.pem", trust.ca);
    await expect.poll(reloads).toBe(1);
    const renewed = await issueNodeCertificate(otherCa, { nodeId: 1, hosts: ["127.0.0.1"] });
    await listener.write("node.pem", renewed.key + renewed.cert);
    await expect.poll(reloads).toBe(2);
    const fresh = listener.connect({ ...bob, ca: otherCa.cert });
    expect(await nextReply(fresh)).toBe("User:CN=bob");
    expect(await nextReply(write(old))).toBe("ping");

    await listener.write("ca.pem", otherCa.cert);
    await closed(old);
    expect(await nextReply(write(fresh))).toBe("ping");
    expect(await listener.principalOf({ ...alice, ...trust })).toBeNull();
  });

  test("a bad file leaves the listener working", async () => {
    const listener = await open(required);
    await listener.write("node.pem", alice.key + node.cert);
    await expect.poll(() => listener.linesWith("Cannot reload").length).toBe(1);
    expect(await listener.principalOf(alice)).toBe("User:CN=alice");
  });
});

describe("the connection", () => {
  test.each([
    ["TLSv1.3", "TLS_AES_128_GCM_SHA256"],
    ["TLSv1.2", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"],
  ] as const)("%s prefers AES-128", async (maxVersion, suite) => {
    const client = (await open()).connect({ maxVersion });
    await nextReply(client);
    expect(client.getCipher().standardName).toBe(suite);
  });

  test("a client without a common version is refused with advice", async () => {
    const listener = await open({ "ssl.enabled.protocols": "TLSv1.3" });
    expect(await listener.principalOf({ maxVersion: "TLSv1.2" })).toBeNull();
    await expect
      .poll(() => listener.linesWith("handshake failed"))
      .toMatchObject([{ advice: expect.stringContaining("ssl.enabled.protocols") }]);
  });

  test("megabytes pass through the fixed buffer unchanged", async () => {
    const client = (await open()).connect();
    await nextReply(client);
    const sent = randomBytes(4 << 20);
    const chunks: Buffer[] = [];
    client.on("data", (chunk: Buffer) => chunks.push(chunk)).write(sent);
    await expect.poll(() => Buffer.concat(chunks).length).toBe(sent.length);
    expect(Buffer.concat(chunks).equals(sent)).toBe(true);
  });

  test.skipIf(!hasOpenssl)("S22: a key update in mid-stream loses nothing", async () => {
    const { port } = await open();
    // Node cannot start a key update, but a line with only "K" makes OpenSSL's client do it.
    const client = spawn("openssl", ["s_client", "-brief", "-connect", `127.0.0.1:${port}`]);
    onTestFinished(() => void client.kill());
    let output = "";
    for (const each of [client.stdout, client.stderr]) each.on("data", (text) => (output += text));
    const steps = { "before\n": "before", "K\n": "KEYUPDATE", "after\n": "after" };
    for (const [input, expected] of Object.entries(steps)) {
      client.stdin.write(input);
      await expect.poll(() => output, { timeout: 10_000 }).toContain(expected);
    }
  });

  test("S24: a renegotiation closes the connection, and nothing throws", async () => {
    const listener = await open();
    const client = listener.connect({ maxVersion: "TLSv1.2" });
    await nextReply(client);
    client.renegotiate({}, () => undefined);
    await closed(client);
    expect(await listener.principalOf()).toBe("User:ANONYMOUS");
  });

  test("S24: garbage before or after the handshake closes only that connection", async () => {
    const listener = await open();
    const early = connect(listener.port, "127.0.0.1");
    early.write(Buffer.from("160301000401000000", "hex"));
    await closed(early);

    const raw = connect(listener.port, "127.0.0.1");
    const late = listener.connect({
      socket: Duplex.from({ readable: raw, writable: raw } as never),
    });
    await nextReply(late);
    raw.write(Buffer.concat([Buffer.from("1703030020", "hex"), randomBytes(32)]));
    await closed(raw);
    expect(await listener.principalOf()).toBe("User:ANONYMOUS");
  });

  test("S30: a request cannot be read or altered on the network", async () => {
    const listener = await open();
    const raw = connect(listener.port, "127.0.0.1");
    const captured: Buffer[] = [];
    let flippedBits = 0;
    const writable = new Writable({
      write(chunk: Buffer, _, done) {
        const copy = Buffer.from(chunk);
        copy.writeUInt8(copy.readUInt8(copy.length - 1) ^ flippedBits, copy.length - 1);
        captured.push(copy);
        raw.write(copy, done);
      },
    });
    const socket = listener.connect({ socket: Duplex.from({ readable: raw, writable } as never) });
    await nextReply(socket);
    socket.write("confidential");
    expect(await nextReply(socket)).toBe("confidential");
    expect(Buffer.concat(captured).includes("confidential")).toBe(false);

    const onEcho = vi.fn();
    flippedBits = 1;
    socket.on("data", onEcho).write("altered");
    await closed(raw);
    expect(onEcho).not.toHaveBeenCalled();
  });

  test("a reset reaches the client through TLS", async () => {
    const listener = await open();
    listener.serve = ({ stream, reset }) => stream.once("data", reset);
    const [error] = (await once(write(listener.connect()), "error")) as [Error];
    expect(error).toMatchObject({ code: "ECONNRESET" });
  });

  test.each([[["h2"]], [[]]])("HTTP/2 works with the ALPN names %j", async (ALPNProtocols) => {
    const listener = await open();
    const http2 = createServer((_, response) => response.end("served"));
    listener.serve = ({ stream }) => http2.emit("connection", stream);
    const socket = listener.connect({ ALPNProtocols });
    await once(socket, "secureConnect");
    expect(socket.alpnProtocol).toBe(ALPNProtocols[0] ?? false);
    const session = connectHttp2("https://127.0.0.1", { createConnection: () => socket });
    expect(String((await once(session.request(), "data"))[0])).toBe("served");
    session.destroy();
  });

  test("a handshake that stalls is closed at its deadline", async () => {
    const listener = await open();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const stalled = connect(listener.port, "127.0.0.1");
    stalled.write(Buffer.from("16030100", "hex"));
    await once(stalled, "connect");
    const complete = listener.connect();
    await nextReply(complete);
    vi.advanceTimersByTime(authenticationMsMax);
    await closed(stalled);
    expect(await nextReply(write(complete))).toBe("ping");
  });

  test("a burst of handshakes is spread over ticks, and all of them complete", async () => {
    const listener = new TlsListener();
    const server = (await listener.open()).serverOf("CLIENT");
    const accept = vi.spyOn(server as NonNullable<typeof server>, "accept");
    const clients = Promise.all(Array.from({ length: 20 }, () => listener.principalOf()));
    for (let started = 0; started < 20; started = accept.mock.calls.length) {
      await new Promise(setImmediate);
      expect(accept.mock.calls.length - started).toBeLessThanOrEqual(handshakesPerTickMax);
    }
    expect(new Set(await clients)).toEqual(new Set(["User:ANONYMOUS"]));
  });

  test("S32: plaintext is refused with advice", async () => {
    const listener = await open();
    expect(await nextReply(write(connect(listener.port, "127.0.0.1")))).toBeNull();
    expect(listener.linesWith("plaintext connection on a TLS listener")).toHaveLength(1);
  });

  test.each(["accept-both", "dial-tls"])("%s also serves plaintext", async (migration) => {
    const listener = await open({ ...required, "sordini.tls.migration": migration });
    const client = write(connect(listener.port, "127.0.0.1"));
    let received = "";
    client.on("data", (bytes) => (received += String(bytes))).on("error", () => undefined);
    await expect.poll(() => received).toBe("User:ANONYMOUSping");
    expect(listener.identities).toEqual([plaintextIdentity]);
    expect(await listener.principalOf(alice)).toBe("User:CN=alice");
    expect(await listener.principalOf(forged)).toBeNull();
  });
});

describe("the start", () => {
  test.each([
    [{ "ssl.keystore.location": "" }, /listener CLIENT\. It has no key store\. Set ssl\.keystore/],
    [{ "ssl.keystore.location": "/missing" }, /\/missing of ssl.keystore.location .*not exist/],
    [{ ...required, "ssl.truststore.location": "" }, /ssl.client.auth .* needs a trust store/],
    [{ "ssl.principal.mapping.rules": "RULE:(/x/" }, /ssl.principal.mapping.rules .* is invalid/],
  ])("of a strict node fails with %j", async (settings, message) => {
    await expect(
      open({ ...settings, "sordini.node.authentication": "strict" }),
    ).rejects.toMatchObject({
      name: "ServerError",
      message: expect.stringMatching(message),
    });
  });

  test("warns about an advertised host that the certificate lacks", async () => {
    const warning = "does not contain the advertised host";
    expect((await open()).linesWith(warning)).toEqual([]);
    const listener = await open({ "advertised.listeners": "CLIENT://kafka.example:9092" });
    expect(listener.linesWith(warning)[0]).toMatchObject({ host: "kafka.example" });
  });

  test("a broker has the stores of the controllers' listener, which it only dials", async () => {
    const tls = await new TlsListener().open();
    expect(tls.serverOf("CONTROLLER")).toBeNull();
    expect(tls.keyStoreOf("CONTROLLER")?.current()).toMatchObject({ key: node.key });
  });

  test.each([
    ["PLAINTEXT", {}, false],
    ["SASL_PLAINTEXT", {}, true],
    ["SSL", { "ssl.client.auth": "requested" }, false],
    ["SSL", required, true],
    ["SASL_SSL", {}, true],
    ["SASL_SSL", { "sordini.tls.migration": "dial-tls" }, false],
  ])("whether %s with %j requires authentication: %s", (protocol, settings, expected) => {
    const protocols = { "listener.security.protocol.map": `CLIENT:${protocol},CONTROLLER:SSL` };
    const config = new TlsListener().configOf({ ...protocols, ...settings });
    expect(requiresAuthentication(config, "CLIENT")).toBe(expected);
  });
});

function write<Stream extends Duplex>(stream: Stream): Stream {
  stream.write("ping");
  return stream;
}

describe("a forged certificate with an enormous subject", () => {
  const forge = (subject: string) => issueClientCertificate(otherCa, { name: "", subject });

  test("is refused without being formatted, which takes quadratic time", async () => {
    const listener = await open(required);
    expect(await listener.principalOf(await forge(`O=${"x".repeat(50_000)}`))).toBeNull();
    await expect
      .poll(() => listener.linesWith("handshake failed"))
      .toMatchObject([{ reason: expect.stringContaining("subject is longer than") }]);
  });

  test("is shortened in the log and the audit log", async () => {
    const listener = await open(required);
    expect(await listener.principalOf(await forge(`O=${"x".repeat(4_000)}`))).toBeNull();
    await expect.poll(() => listener.audited.length).toBe(1);
    expect(JSON.stringify([listener.audited, listener.logged]).length).toBeLessThan(3_000);
  });
});
