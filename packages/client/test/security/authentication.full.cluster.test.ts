import { inspect } from "node:util";
import { createCa, issueClientCertificate } from "@sordini/security/certificates";
import { startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { AuthenticationError, type ClientOptions, type Secret } from "../../src/index.ts";
import { clientFor, collect, eventually, failureOf } from "./support.ts";

const otherCa = await createCa();
const mallory = await issueClientCertificate(otherCa, { name: "mallory" });
const wrongPassword = "hunter2-planted";
const wrongLogin = { mechanism: "plain", username: "admin", password: wrongPassword } as const;

let clusters: Record<"plaintext" | "sasl" | "mtls", TestCluster>;

beforeAll(async () => {
  const settings = { "connections.max.reauth.ms": "2000" };
  const [plaintext, sasl, mtls] = await Promise.all([
    startCluster({ brokers: 1 }),
    startCluster({ brokers: 1, secure: true, settings }),
    startCluster({ brokers: 1, secure: { authentication: "mtls" } }),
  ]);
  clusters = { plaintext, sasl, mtls };
});

afterAll(() => Promise.all(Object.values(clusters).map((cluster) => cluster.close())));

const tls = "TLS_HANDSHAKE_FAILED";
const login = "SASL_AUTHENTICATION_FAILED";
const mechanism = "UNSUPPORTED_SASL_MECHANISM";

type Mistake = (ca: string) => Partial<ClientOptions>;

test.each<[string, keyof typeof clusters, Mistake, string, string]>([
  ["a wrong password", "sasl", () => ({ sasl: wrongLogin }), login, "check the credentials"],
  [
    "a wrong SCRAM password",
    "sasl",
    () => ({ sasl: { ...wrongLogin, mechanism: "scram-sha-256" } }),
    login,
    "check the credentials",
  ],
  [
    "a disabled mechanism",
    "sasl",
    () => ({ sasl: { mechanism: "oauthbearer", token: wrongPassword } }),
    mechanism,
    "set sasl.mechanism",
  ],
  ["no sasl option", "sasl", () => ({ sasl: undefined }), login, "pass the sasl option"],
  ["an unneeded sasl option", "mtls", () => ({ sasl: wrongLogin }), mechanism, "remove the sasl"],
  ["no tls option", "mtls", () => ({ tls: false }), tls, "pass the tls option"],
  ["only a sasl option", "sasl", () => ({ tls: false }), tls, "pass the tls option"],
  ["an unneeded tls option", "plaintext", () => ({ tls: true }), tls, "remove the tls option"],
  ["an untrusted CA", "sasl", () => ({ tls: { ca: otherCa.cert } }), tls, "as tls.ca"],
  ["a wrong host name", "sasl", (ca) => ({ tls: { ca, servername: "a" } }), tls, "not for a;"],
  ["no client certificate", "mtls", (ca) => ({ tls: { ca } }), tls, "pass tls.cert and tls.key"],
  ["a foreign certificate", "mtls", (ca) => ({ tls: { ca, ...mallory } }), tls, "broker trusts"],
])("S31: a new client with %s fails at once, and says why", async (...row) => {
  const [, name, mistake, code, fix] = row;
  const { clientOptions } = clusters[name];
  const logged: unknown[] = [];
  const log = (...line: unknown[]): void => void logged.push(line);
  const client = clientFor({
    ...clientOptions,
    ...mistake(clientOptions.tls?.ca ?? ""),
    // One broker is down, and any retries would outlast the test.
    bootstrap: `127.0.0.1:1,${clientOptions.bootstrap}`,
    requestTimeoutMs: 3_600_000,
    logger: { debug: log, info: log, warn: log },
  });
  const errors = await Promise.all(
    [
      client.admin().createTopics([{ name: "t" }]),
      client.producer().send("t", { value: "x" }),
      client.producer({ transactionalId: "x" }).transaction(),
      collect(client.consumer().subscribe("t")),
      client.consumer({ group: "g" }).run("t", () => undefined),
    ].map(failureOf),
  );
  for (const error of errors) {
    expect(error).toMatchObject({ code, retriable: false, message: expect.stringContaining(fix) });
    expect(error).toBeInstanceOf(AuthenticationError);
  }
  expect(inspect([errors, logged], { depth: null })).not.toMatch(/hunter2|PRIVATE KEY/);
});

describe("a client that has worked", () => {
  let topicCount = 0;

  /** Returns a client whose password can be changed, and which has created a topic. */
  async function workingClient(options: Partial<ClientOptions> = {}) {
    const { clientOptions, security } = clusters.sasl;
    const correct = security.admin.password ?? "";
    const state = { secret: correct as Secret, logins: 0 };
    const password = (): string | PromiseLike<string> => {
      state.logins++;
      return typeof state.secret === "string" ? state.secret : state.secret();
    };
    const client = clientFor({ ...clientOptions, ...options, sasl: { ...wrongLogin, password } });
    const topic = `topic-${topicCount++}`;
    await client.admin().createTopics([{ name: topic }]);
    /** Waits until the client has asked for its password `count` more times. */
    const moreLogins = (count: number) => {
      const expected = state.logins + count;
      return expect.poll(() => state.logins, eventually).toBeGreaterThanOrEqual(expected);
    };
    return { client, topic, state, correct, moreLogins };
  }

  const sealed = (): never => {
    throw new Error("the vault is sealed");
  };

  test("renews its logins without losing a connection", async () => {
    const debug: string[] = [];
    const log = (_fields: object, message: string): void => void debug.push(message);
    const logger = { debug: log, info: log, warn: log };
    const { client, topic, moreLogins } = await workingClient({ logger });
    const values: string[] = [];
    void collect(client.consumer({ from: "earliest" }).subscribe(topic), values);
    await client.producer().send(topic, { value: "before" });
    await expect.poll(() => values, eventually).toEqual(["before"]);
    debug.length = 0;
    await moreLogins(6); // Two connections renew three times, which outlasts a login and its grace.
    await client.producer().send(topic, { value: "after" });
    await expect.poll(() => values, eventually).toEqual(["before", "after"]);
    expect(debug).not.toContain("Retrying a fetch");
  });

  test("stores each record once while its logins fail for a time", async () => {
    const { client, topic, state, correct, moreLogins } = await workingClient();
    const producer = client.producer();
    const values: string[] = [];
    const sends: Promise<unknown>[] = [];
    const sending = setInterval(() => {
      values.push(String(values.length));
      sends.push(failureOf(producer.send(topic, { value: String(values.length - 1) })));
    }, 2);
    try {
      await producer.ready(topic);
      for (const secret of [correct, wrongPassword, correct, sealed, correct]) {
        state.secret = secret;
        await moreLogins(secret === correct ? 1 : 6);
      }
    } finally {
      clearInterval(sending);
    }
    expect(new Set(await Promise.all(sends))).toEqual(new Set([null]));
    const consumer = client.consumer({ from: "earliest", stopAtEnd: true });
    expect(await collect(consumer.subscribe(topic))).toEqual(values);
  });

  test("keeps its consumers while it cannot log in, and reports the cause", async () => {
    const { client, topic, state, correct } = await workingClient({ requestTimeoutMs: 3_000 });
    const producer = client.producer({ deliveryTimeoutMs: 3_000 });
    await producer.send(topic, { value: "x" });
    const values: string[] = [];
    for (const options of [{}, { group: topic, autoCommitMs: 1_000 }]) {
      const consumer = client.consumer({ ...options, from: "earliest" });
      void failureOf(collect(consumer.subscribe(topic), values));
    }
    await expect.poll(() => values, eventually).toEqual(["x", "x"]);
    state.secret = sealed;
    const message = expect.stringContaining("could not get its password (the vault is sealed)");
    const send = () => failureOf(producer.send(topic, { value: "y" }));
    await expect.poll(send, eventually).toMatchObject({ message, retriable: true });
    state.secret = correct;
    await client.producer().send(topic, { value: "z" });
    await expect.poll(() => values.filter((value) => value === "z"), eventually).toHaveLength(2);
  });
});

test("a new client calls a tls function again after it has thrown", async () => {
  const { clientOptions } = clusters.sasl;
  let calls = 0;
  const read = () => {
    if (++calls < 3) throw new Error("the file is being replaced");
    return clientOptions.tls ?? {};
  };
  await clientFor({ ...clientOptions, tls: read })
    .admin()
    .listTopics();
  expect(calls).toBeGreaterThanOrEqual(3);
});
