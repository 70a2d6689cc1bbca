import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exportJWK, generateKeyPair, type JWTPayload, SignJWT, UnsecuredJWT } from "jose";
import { afterAll, beforeEach, expect, onTestFinished, test } from "vitest";
import { createCa, issueNodeCertificate } from "../../src/certificates/index.ts";
import { SaslConfigError } from "../../src/sasl/index.ts";
import { keySetBytesMax, keySetReloadIntervalMsMin } from "../../src/sasl/limits.ts";
import { nodeTokenSource } from "../../src/sasl/node-token.ts";
import { settingsOf } from "../tls/fixtures.ts";
import { createListener, failed, logIn, say } from "./support.ts";

async function createKey(kid: string) {
  const { publicKey, privateKey } = await generateKeyPair("ES256");
  return { kid, privateKey, jwk: { ...(await exportJWK(publicKey)), kid } };
}

const [current, next] = await Promise.all([createKey("current"), createKey("next")]);
const keySetOf = (...keys: (typeof current)[]) => JSON.stringify({ keys: keys.map((k) => k.jwk) });

const provider = { status: 200, body: "", requestCount: 0 };
const server = createServer((_, response) => {
  provider.requestCount += 1;
  response.writeHead(provider.status, { location: "/elsewhere" }).end(provider.body);
}).listen(0, "127.0.0.1");
await once(server, "listening");
afterAll(() => server.close().closeAllConnections());

const nowSeconds = 1_800_000_000;
let elapsedMs = 0;
const clock = { monotonicMs: () => elapsedMs, wallMs: () => nowSeconds * 1_000 };
beforeEach(() => void Object.assign(provider, { status: 200, body: keySetOf(current) }));

const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/keys`;

function listen(more: Readonly<Record<string, string>> = {}) {
  const settings = {
    "sasl.enabled.mechanisms": "OAUTHBEARER",
    "sasl.oauthbearer.jwks.endpoint.url": url,
    "sasl.oauthbearer.expected.issuer": "provider",
    "sasl.oauthbearer.expected.audience": "other, kafka",
  };
  return createListener({ ...settings, ...more }, { clock });
}

const valid = { iss: "provider", aud: "kafka", sub: "alice", exp: nowSeconds + 60 };

function sign(claims: object = {}, { kid, privateKey } = current): Promise<string> {
  const payload = { ...valid, ...claims } as JWTPayload;
  return new SignJWT(payload).setProtectedHeader({ alg: "ES256", kid }).sign(privateKey);
}

async function present({ connect }: Awaited<ReturnType<typeof listen>>, token: Promise<string>) {
  const { session } = connect();
  const reply = await logIn(session, { mechanism: "oauthbearer", token: () => token });
  session.closed();
  return { ...reply, login: session.login };
}

test.each([
  ["0", 60_000],
  ["5000", 5_000],
  ["90000", 60_000],
])(
  "S53: with connections.max.reauth.ms=%s, a token logs in for %i ms",
  async (limit, lifetimeMs) => {
    const listener = await listen({ "connections.max.reauth.ms": limit });
    const login = { principal: "User:alice", isNode: false };
    expect(await present(listener, sign())).toMatchObject({ login, lifetimeMs });
  },
);

test("a token that has just expired is valid until the allowed skew has passed", async () => {
  const reply = await present(await listen(), sign({ exp: nowSeconds - 10 }));
  expect(reply).toMatchObject({ isComplete: true, lifetimeMs: 20_000 });
});

test("the name can come from another claim", async () => {
  const listener = await listen({ "sasl.oauthbearer.sub.claim.name": "email" });
  const { login } = await present(listener, sign({ email: "a@b" }));
  expect(login?.principal).toBe("User:a@b");
});

const withHmac = () =>
  new SignJWT(valid)
    .setProtectedHeader({ alg: "HS256", kid: current.kid })
    .sign(Buffer.from(JSON.stringify(current.jwk)));

test.each<[string, () => Promise<string>]>([
  ["S8: an unsigned token", () => Promise.resolve(new UnsecuredJWT(valid).encode())],
  ["S8: an HMAC of the public key", withHmac],
  ["S8: a forged signature", () => sign({}, { ...next, kid: current.kid })],
  ["S9: another issuer", () => sign({ iss: "other" })],
  ["S9: another audience", () => sign({ aud: "mail" })],
  ["S9: no audience", () => sign({ aud: undefined })],
  ["no expiry", () => sign({ exp: undefined })],
  ["an expired token", () => sign({ exp: nowSeconds - 31 })],
  ["a token for the future", () => sign({ nbf: nowSeconds + 31 })],
  ["no subject", () => sign({ sub: undefined })],
  ["an empty subject", () => sign({ sub: " " })],
  ["a subject that is not valid Unicode", () => sign({ sub: "\ud800" })],
])("%s fails, and is audited without the token", async (_, create) => {
  const listener = await listen();
  const token = create();
  expect(await present(listener, token)).toMatchObject({ ...failed, login: null });
  expect(listener.events).toMatchObject([{ result: "failure", principal: null }]);
  expect(JSON.stringify(listener.events)).not.toContain((await token).split(".")[1]);
});

test("a token cannot make its holder the anonymous principal", async () => {
  const reply = await present(await listen(), sign({ sub: "ANONYMOUS" }));
  expect(reply).toMatchObject({ ...failed, login: null });
});

test("after the error challenge, even a valid token fails", async () => {
  const { session } = (await listen()).connect();
  session.handshake("OAUTHBEARER");
  expect(await say(session, "n,,\x01auth=Bearer x\x01\x01")).toBe('{"status":"invalid_token"}');
  expect(await say(session, `n,,\x01auth=Bearer ${await sign()}\x01\x01`)).toContain("failed");
  expect(session.login).toBeNull();
  session.closed();
});

test.each([
  ["admin", null],
  ["alice", "User:alice"],
])("S1: the authorization id %s must be the token's subject", async (id, principal) => {
  const { session } = (await listen()).connect();
  session.handshake("OAUTHBEARER");
  await say(session, `n,a=${id},\x01auth=Bearer ${await sign()}\x01trace=1\x01\x01`);
  expect(session.login?.principal ?? null).toBe(principal);
  session.closed();
});

test.each(["jwks.endpoint.url", "expected.issuer", "expected.audience"])(
  "S8, S9: sasl.oauthbearer.%s is required",
  async (name) => {
    const key = `sasl.oauthbearer.${name}`;
    await expect(listen({ [key]: "" })).rejects.toThrow(`OAUTHBEARER requires ${key}`);
  },
);

test.each([
  ["ftp://idp.example.com/keys", "must be an https:, http: or file: URL"],
  ["https://user:secret@idp.example.com/keys", "without a password"],
  ["file:///missing/keys.json", "ENOENT"],
  [import.meta.url, "it is not JSON"],
])("S8: the key set %s stops the start", async (value, reason) => {
  await expect(listen({ "sasl.oauthbearer.jwks.endpoint.url": value })).rejects.toThrow(reason);
});

test.each([
  ["no keys", { body: keySetOf() }],
  ["only a symmetric key", { body: '{"keys":[{"kty":"oct","k":"AAAA"}]}' }],
  ["too many bytes", { body: keySetOf(current).padEnd(keySetBytesMax + 1) }],
  ["an error", { status: 503 }],
  ["a redirect", { status: 302 }],
])("S8: a provider that responds with %s stops the start", async (_, response) => {
  Object.assign(provider, response);
  await expect(listen()).rejects.toThrow(SaslConfigError);
});

test("a starting node retries the download", async () => {
  provider.status = 503;
  server.once("request", () => (provider.status = 200));
  const listener = await listen({ "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms": "10" });
  expect(await present(listener, sign())).toMatchObject({ isComplete: true });
});

test("tokens with an unknown key cause at most one download in each interval", async () => {
  const listener = await listen();
  provider.requestCount = 0;
  await Promise.all(Array.from({ length: 5 }, () => present(listener, sign({}, next))));
  provider.body = keySetOf(current, next);
  expect(await present(listener, sign({}, next))).toMatchObject(failed);
  expect(provider.requestCount).toBe(1);
  elapsedMs += keySetReloadIntervalMsMin;
  expect(await present(listener, sign({}, next))).toMatchObject({ isComplete: true });
});

test("old keys stay in force while the provider is down, until it withdraws them", async () => {
  const listener = await listen();
  provider.status = 503;
  elapsedMs += 3_600_000;
  expect(await present(listener, sign())).toMatchObject({ isComplete: true });
  expect(listener.log.warn).toHaveBeenCalledOnce();
  Object.assign(provider, { status: 200, body: keySetOf(next) });
  elapsedMs += keySetReloadIntervalMsMin;
  expect(await present(listener, sign())).toMatchObject(failed);
});

test("the JAAS options name the stores with which a node reaches its provider", async () => {
  const ca = await createCa();
  const { cert, key } = await issueNodeCertificate(ca, { nodeId: 1, hosts: ["127.0.0.1"] });
  const secure = createHttpsServer({ cert, key, ca: ca.cert, requestCert: true }, (_, response) =>
    response.end(JSON.stringify({ keys: [current.jwk], access_token: "granted" })),
  ).listen(0, "127.0.0.1");
  await once(secure, "listening");
  const directory = await mkdtemp(join(tmpdir(), "sordini-provider-"));
  onTestFinished(() => void secure.close().closeAllConnections());
  onTestFinished(() => rm(directory, { recursive: true }));
  const stores = {
    "ssl.truststore.location": join(directory, "ca.pem"),
    "ssl.keystore.location": join(directory, "node.pem"),
  };
  await writeFile(stores["ssl.truststore.location"], ca.cert);
  await writeFile(stores["ssl.keystore.location"], `${key}\n${cert}`);
  const secureUrl = `https://127.0.0.1:${(secure.address() as AddressInfo).port}/`;
  const listenWith = async (options: object, section = "KafkaServer") => {
    const module = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    const pairs = Object.entries(options).map(
      ([name, value]) => `${name}=${JSON.stringify(value)}`,
    );
    const file = join(directory, "jaas.conf");
    await writeFile(file, `${section} { ${module} required ${pairs.join(" ")}; };`);
    return listen({
      "sasl.oauthbearer.jwks.endpoint.url": secureUrl,
      "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms": "0",
      "sordini.sasl.jaas.file": file,
    });
  };

  const { login } = await present(await listenWith(stores), sign());
  expect(login).toMatchObject({ principal: "User:alice" });
  await expect(listenWith({})).rejects.toThrow("certificate");
  await expect(listenWith(stores, "other.KafkaServer")).rejects.toThrow("certificate");
  await expect(listenWith({ "ssl.truststore.location": join(directory, "none") })).rejects.toThrow(
    "of the JAAS option ssl.truststore.location: it does not exist",
  );
  const token = nodeTokenSource(
    settingsOf({ "sasl.oauthbearer.token.endpoint.url": secureUrl }),
    new Map(Object.entries({ ...stores, clientId: "a", clientSecret: "b" })),
  );
  expect(await token?.()).toBe("granted");
});
