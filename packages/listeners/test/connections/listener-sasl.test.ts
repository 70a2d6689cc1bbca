import { Socket } from "node:net";
import { disabledAudit } from "@sordini/model";
import { plaintextIdentity, type SaslSession } from "@sordini/security";
import { environmentProperties } from "@sordini/server-config/environment";
import { loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { ServerError } from "@sordini/server-config/server-error";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import type { AcceptedConnection } from "../../src/connections/acceptor.ts";
import { ListenerSasl } from "../../src/connections/listener-sasl.ts";
import { admitted } from "./admissions.ts";

afterEach(() => void vi.useRealTimers());

const node = `
node.id=1
process.roles=broker,controller
controller.quorum.voters=1@127.0.0.1:9093
listeners=OPEN://0.0.0.0:9091,SECURE://0.0.0.0:9092,CONTROLLER://127.0.0.1:9093
advertised.listeners=OPEN://a:9091,SECURE://a:9092
listener.security.protocol.map=OPEN:SASL_PLAINTEXT,SECURE:SASL_SSL,CONTROLLER:SASL_PLAINTEXT
sasl.enabled.mechanisms=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
  username="node" password="secret" user_node="secret";
`;

async function prepare(more = "") {
  const { config } = loadConfig(parseProperties(node + more, "server.properties"));
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const sasl = new ListenerSasl(config, log, disabledAudit);
  await sasl.prepareControllerListeners();
  await sasl.prepareBrokerListeners("AAAAAAAAAAAAAAAAAAAAAQ");
  const accept = (listener: string, { isEncrypted = false } = {}): AcceptedConnection => {
    const serve = vi.fn<(connection: AcceptedConnection) => void>();
    const stream = new Socket();
    onTestFinished(() => void stream.destroy());
    const identity = { ...plaintextIdentity, isEncrypted };
    const callbacks = { onIdle: vi.fn(), reset: vi.fn(), onSocketReplaced: vi.fn() };
    sasl.withSessions(
      listener,
      serve,
    )({ stream, address: "b:1", identity, admission: admitted, ...callbacks });
    return serve.mock.calls[0]?.[0] as AcceptedConnection;
  };
  return { accept, log, sasl };
}

test.each([
  ["CONTROLLER", true],
  ["INTER.BROKER", true],
  ["OPEN", false],
  ["SECURE", false],
])("S2: on %s, the node's password gives isNode = %s", async (listener, isNode) => {
  const session = (await prepare()).accept(listener).identity.sasl as SaslSession;
  session.handshake("PLAIN");
  await session.authenticate(Buffer.from("\0node\0secret"));
  expect(session.login).toEqual({ principal: "User:node", isNode });
});

test("only plaintext on a SASL_SSL listener is exempt during a migration to TLS", async () => {
  const { accept } = await prepare("sordini.tls.migration=accept-both");
  expect(accept("SECURE").identity.sasl).toBeNull();
  expect(accept("SECURE", { isEncrypted: true }).identity.sasl).not.toBeNull();
  expect(accept("OPEN").identity.sasl).not.toBeNull();
});

test("a failed login closes the socket that has taken over the connection", async () => {
  const { accept } = await prepare();
  vi.useFakeTimers();
  const replacement = new Socket();
  const connection = accept("OPEN");
  connection.onSocketReplaced(replacement);
  connection.identity.sasl?.handshake("UNKNOWN");
  await vi.advanceTimersByTimeAsync(10_000);
  expect(replacement.destroyed).toBe(true);
});

test("the warning about missing users names the listeners that have no other logins", async () => {
  const { sasl, log } = await prepare("listener.name.secure.sasl.enabled.mechanisms=SCRAM-SHA-512");
  log.warn.mockClear();
  sasl.warnAboutMissingUsers();
  expect(log.warn.mock.calls).toMatchObject([
    ["No client can log in, because the cluster has no users", { listeners: ["SECURE"] }],
  ]);
});

test("PLAIN without TLS gets a warning unless only this machine can connect", async () => {
  expect((await prepare()).log.warn.mock.calls).toMatchObject([
    ["Passwords or tokens cross the network without encryption", { listener: "OPEN" }],
  ]);
  expect((await prepare("sasl.enabled.mechanisms=SCRAM-SHA-256")).log.warn).not.toHaveBeenCalled();
});

test("S8: OAUTHBEARER without keys stops the start", async () => {
  const starting = prepare("listener.name.open.sasl.enabled.mechanisms=OAUTHBEARER");
  await expect(starting).rejects.toThrow(ServerError);
  await expect(starting).rejects.toThrow(
    "listener OPEN. OAUTHBEARER requires sasl.oauthbearer.jwks.endpoint.url",
  );
});

test("KAFKA_OPTS names the JAAS file, as in Kafka's images", () => {
  const KAFKA_OPTS = "-Xss1m -Djava.security.auth.login.config=/etc/kafka/jaas.conf -Da=b";
  expect(environmentProperties({ KAFKA_OPTS })).toMatchObject([
    { key: "sordini.sasl.jaas.file", value: "/etc/kafka/jaas.conf", source: "KAFKA_OPTS" },
  ]);
});
