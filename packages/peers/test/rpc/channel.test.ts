import { once } from "node:events";
import { createSecureServer, type SecureServerOptions, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, createServer } from "node:net";
import type { Client, ServiceError } from "@grpc/grpc-js";
import type { TlsOptions } from "@sordini/security";
import {
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  callUnary,
  healthService,
  type OpenChannelOptions,
  openChannel,
  toCallError,
} from "../../src/rpc/index.ts";

// Tests TLS against Node's own server. The login is tested in peers/test/security.

const [authority, otherAuthority] = await Promise.all([createCa(), createCa()]);
const ca = authority.cert;
const node = await issueNodeCertificate(authority, { nodeId: 1, hosts: ["127.0.0.1", "kafka-1"] });
const alice = await issueClientCertificate(authority, { name: "alice" });
const mallory = await issueClientCertificate(otherAuthority, { name: "mallory" });
const mutual = { ca, requestCert: true, rejectUnauthorized: true };

/** Starts a server that responds to every call with an empty message, and returns its port. */
async function listen(options: SecureServerOptions = {}): Promise<number> {
  const server = createSecureServer({ ...node, ...options });
  server.on("stream", (stream: ServerHttp2Stream) => {
    stream.respond({ "content-type": "application/grpc" }, { waitForTrailers: true });
    stream.once("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
    stream.resume().end(Buffer.alloc(5));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

function open(port: number, options: OpenChannelOptions, host = "127.0.0.1"): Client {
  const client = openChannel({ host, port }, options);
  onTestFinished(() => client.close());
  return client;
}

/** Resolves to "ok", or to the security problem or the kind of the call's error. */
function outcomeOf(client: Client): Promise<string> {
  return callUnary(client, { method: healthService.check, request: {} }).then(
    () => "ok",
    (error: ServiceError) => toCallError(error).securityProblem ?? toCallError(error).kind,
  );
}

const expired = await issueNodeCertificate(authority, {
  nodeId: 1,
  hosts: ["127.0.0.1"],
  notBefore: new Date(0),
  notAfter: new Date(1_000),
});
const oldMutual = { ...mutual, maxVersion: "TLSv1.2" } as const;

test.each<[string, string, TlsOptions, SecureServerOptions]>([
  ["ok", "a CA as bytes", { ca: [otherAuthority.cert, new TextEncoder().encode(ca)] }, {}],
  ["ok", "another name of the server", { ca, servername: "kafka-1" }, {}],
  ["ok", "an unchecked name", { ca, servername: "other", verifyHostname: false }, {}],
  ["ok", "mutual TLS", { ca, ...alice }, mutual],
  ["wrongHostName", "another server's name", { ca, servername: "other" }, {}],
  ["untrustedCertificate", "the default CAs", {}, {}],
  ["untrustedCertificate", "another CA", { ca: otherAuthority.cert, verifyHostname: false }, {}],
  ["expiredCertificate", "an old certificate", { ca }, expired],
  ["clientCertificateMissing", "no client certificate", { ca }, mutual],
  ["clientCertificateRejected", "a foreign client certificate", { ca, ...mallory }, mutual],
  ["handshakeFailed", "no client certificate in TLS 1.2", { ca }, oldMutual],
  ["invalidTlsOptions", "another certificate's key", { ca, ...alice, key: mallory.key }, {}],
])("the outcome is %s with %s", async (...row) => {
  const [outcome, , tls, server] = row;
  expect(await outcomeOf(open(await listen(server), { security: { tls } }))).toBe(outcome);
});

test("an IP address is verified against the certificate, and is not sent as SNI", async () => {
  const SNICallback = vi.fn<NonNullable<SecureServerOptions["SNICallback"]>>((_, done) =>
    done(null),
  );
  const port = await listen({ SNICallback });
  const security = { tls: { ca } };
  expect(await outcomeOf(open(port, { security }))).toBe("ok");
  expect(SNICallback).not.toHaveBeenCalled();
  expect(await outcomeOf(open(port, { security }, "localhost"))).toBe("wrongHostName");
  expect(SNICallback).toHaveBeenCalled();
});

test("S24: a check of the certificate may reject it, and may even throw", async () => {
  const port = await listen();
  const checked = (checkCertificate: OpenChannelOptions["checkCertificate"]) =>
    outcomeOf(open(port, { security: { tls: { ca, verifyHostname: false } }, checkCertificate }));
  expect(await checked(({ subject }) => (subject === "CN=node-1" ? null : subject))).toBe("ok");
  expect(await checked(() => "it is another node")).toBe("rejectedByCheck");
  expect(await checked(() => JSON.parse("{") as null)).toBe("rejectedByCheck");
});

test("a function supplies the options of each new connection", async () => {
  let options: TlsOptions = { ca, ...mallory };
  const client = open(await listen(mutual), { security: { tls: () => options } });
  expect(await outcomeOf(client)).toBe("clientCertificateRejected");
  options = { ca, ...alice };
  await expect.poll(() => outcomeOf(client), { timeout: 10_000 }).toBe("ok");
});

// A container's published port behaves like this while the server in it is starting.
test("a connection that is only closed is not blamed on the settings", async () => {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  expect(await outcomeOf(open(port, { security: { tls: { ca } } }))).toBe("unreachable");
  expect(await outcomeOf(open(port, {}))).toBe("unreachable");
});
