import { checkConfig, listenerSecuritySettings, nodeSecuritySettings } from "@sordini/configs";
import { describeConfigs, emptyImage } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { environmentProperties } from "../src/environment.ts";
import { loadConfig } from "../src/load.ts";
import { parseProperties } from "../src/properties.ts";

const broker = `
node.id=4
process.roles=broker
controller.quorum.voters=1@127.0.0.1:9093
`;

/** Loads a broker that has a listener for each entry of `protocols` except CONTROLLER. */
function load(protocols: string, more = "") {
  const names = protocols.split(",").map((entry) => entry.split(":")[0]);
  const listeners = names.filter((name) => name !== "CONTROLLER").map((name) => `${name}://a:0`);
  const text = `listeners=${listeners.join()}\nlistener.security.protocol.map=${protocols}\n`;
  return loadConfig(parseProperties(broker + text + more, "server.properties"));
}

describe("the settings of a listener", () => {
  const { security } = load(
    "A:SASL_SSL,B:SSL,CONTROLLER:SSL",
    `sasl.jaas.config=all
    listener.name.a.sasl.jaas.config=listener
    listener.name.a.scram-sha-256.sasl.jaas.config=mechanism
    listener.name.b.ssl.client.auth=REQUIRED`,
  ).config;

  test("a longer prefix takes precedence", () => {
    const valueOn = (listener: string, mechanism?: string) =>
      security.forListener(listener, mechanism).optional("sasl.jaas.config");
    expect([valueOn("A", "SCRAM-SHA-256"), valueOn("A", "PLAIN"), valueOn("B")]).toEqual([
      "mechanism",
      "listener",
      "all",
    ]);
  });

  test("a choice is accepted in any case, and other listeners keep the default", () => {
    expect(security.forListener("B").optional("ssl.client.auth")).toBe("required");
    expect(security.forListener("A").optional("ssl.client.auth")).toBe("none");
  });

  test("an error can name the key as it was written", () => {
    expect(security.forListener("B").describe("ssl.client.auth")).toBe(
      "listener.name.b.ssl.client.auth (server.properties:10)",
    );
  });

  test("a variable that has lost the underscore of a listener's name gets a warning", () => {
    const properties = [
      ...parseProperties(broker, "server.properties"),
      ...environmentProperties({ KAFKA_LISTENER_NAME_SSL_HOST_SSL_CLIENT_AUTH: "required" }),
    ];
    expect(loadConfig(properties).notices[0]?.message).toContain('write "__" for an underscore');
  });
});

describe("the default inter-broker listener is never weaker than a client listener", () => {
  test.each([
    ["A:PLAINTEXT,CONTROLLER:PLAINTEXT", "PLAINTEXT"],
    ["A:PLAINTEXT,B:SSL,CONTROLLER:PLAINTEXT", "SSL"],
    ["A:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT", "SASL_PLAINTEXT"],
    ["A:SASL_SSL,CONTROLLER:SSL", "SSL"],
    ["A:SASL_SSL,CONTROLLER:SASL_PLAINTEXT", "SASL_SSL"],
    ["A:PLAINTEXT,CONTROLLER:SSL", "SSL"],
  ])("%s gives %s", (protocols, expected) => {
    expect(load(protocols).config.security.protocolOf("INTER.BROKER")).toBe(expected);
  });

  test("it uses the settings of the listener that it follows", () => {
    const more = "listener.name.controller.ssl.keystore.location=node.pem";
    const { security } = load("A:SASL_SSL,CONTROLLER:SSL", more).config;
    expect(security.forListener("INTER.BROKER").optional("ssl.keystore.location")).toBe("node.pem");
  });

  test("a weaker security.inter.broker.protocol is refused", () => {
    expect(() => load("A:SSL,CONTROLLER:SSL", "security.inter.broker.protocol=PLAINTEXT")).toThrow(
      "allowed: SASL_SSL or SSL, because a client listener has SSL",
    );
  });

  test("security.inter.broker.protocol selects the listener of that name, as in Kafka", () => {
    const { config } = load("SSL:SSL,CONTROLLER:SSL", "security.inter.broker.protocol=SSL");
    expect(config).toMatchObject({ replicationListener: "SSL", internalListener: null });
  });
});

test("next to a secure listener, the controller listener does not default to plaintext", () => {
  expect(() => load("A:SSL")).toThrow("allowed: an entry for the listener CONTROLLER");
});

test.each([
  ["super.users=User:admin", "authorizer.class.name is not set"],
  ["ssl.keystore.location=node.pem", "no listener uses TLS"],
  ["sasl.enabled.mechanisms=PLAIN", "no listener uses SASL"],
])("%s alone gives a warning, because it protects nothing", (line, message) => {
  expect(load("A:PLAINTEXT", line).notices).toEqual([
    { level: "warn", message: expect.stringContaining(message) },
  ]);
});

test.each([
  ["super.users=User:a;admin", ['No client matches "admin" in super.users']],
  ["super.users=User:a,User:b", ["separate principals with semicolons"]],
  ["super.users=User:a; User:CN=ops,O=Acme", []],
  ["sordini.acl.audit.only=true", ["ACLs are not enforced"]],
])("with an authorizer, %s gives the warnings %j", (line, messages) => {
  const authorizer = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  expect(load("A:PLAINTEXT", `authorizer.class.name=${authorizer}\n${line}`).notices).toEqual(
    messages.map((message) => ({ level: "warn", message: expect.stringContaining(message) })),
  );
});

test.each([
  ["", "any client can log in as any user"],
  ["http://idp/keys", "loads its keys over HTTP"],
  ["https://idp/keys\nsasl.oauthbearer.allow.unverified.issuer=true", "accepts any issuer"],
  [
    "https://idp/keys\nsasl.oauthbearer.allow.unverified.audience=true\n" +
      "sasl.oauthbearer.expected.audience=",
    "accepts any audience",
  ],
])("OAUTHBEARER with the key set %j gets a warning", (url, message) => {
  const lines = `sasl.enabled.mechanisms=OAUTHBEARER\nsasl.oauthbearer.jwks.endpoint.url=${url}`;
  expect(load("A:SASL_SSL,CONTROLLER:SSL", lines).notices[0]?.message).toContain(message);
});

test.each([
  "listener.name.typo.ssl.client.auth",
  "listener.name.typo.ssl.truststore.location",
  "listener.name.typo.plain.connections.max.reauth.ms",
  "listener.name.a.plain.ssl.truststore.location",
])("%s gets a warning, because it applies to no listener", (key) => {
  const message = expect.stringMatching(`^Ignoring ${key} .* applies to no listener`);
  expect(load("A:SSL,CONTROLLER:SSL", `${key}=1`).notices).toEqual([{ level: "warn", message }]);
});

test("a controller accepts the prefixes of listeners that only brokers have", () => {
  const shared = `
    node.id=1
    process.roles=controller
    controller.quorum.voters=1@127.0.0.1:9093
    controller.listener.names=CONTROLLER
    listeners=CONTROLLER://127.0.0.1:9093
    listener.security.protocol.map=controller:SSL,outside:SSL
    listener.name.outside.ssl.client.auth=required
    listener.name.outside.ssl.truststore.location=clients.pem`;
  expect(loadConfig(parseProperties(shared, "server.properties")).notices).toEqual([]);
});

test("S12: the lines of a private key that lack their backslashes are not logged", () => {
  const lines = ["-----BEGIN PRIVATE KEY-----", "planted+0/A", "planted1=", "planted2=="];
  const { notices } = load("A:SSL,CONTROLLER:SSL", `ssl.keystore.key=${lines.join("\n")}`);
  expect(notices).toHaveLength(3);
  expect(JSON.stringify(notices)).not.toContain("planted");
});

test("S11: no security setting is dynamic, and a refused value is not repeated", () => {
  for (const name of Object.keys({ ...listenerSecuritySettings, ...nodeSecuritySettings })) {
    for (const key of [name, `listener.name.a.${name}`]) {
      for (const type of ["broker", "cluster", "topic", "group"] as const) {
        const refusal = checkConfig(type, { key, value: "file:///planted" });
        expect(refusal?.error).toBe("INVALID_CONFIG");
        expect(refusal?.message).not.toContain("planted");
      }
    }
  }
});

test("S12: a password reaches neither the broker's settings nor DescribeConfigs", () => {
  const { settings } = load("A:SSL,CONTROLLER:SSL", "ssl.keystore.password=planted").config;
  expect([...settings.values()]).not.toContain("planted");
  const resource = { type: "broker", name: "4" } as const;
  const described = describeConfigs(emptyImage, resource, { brokerId: 4, staticConfigs: settings });
  expect(described.find(({ key }) => key === "ssl.keystore.password")).toMatchObject({
    value: null,
    source: "static",
    synonyms: [],
  });
});

test("a listener named SSL does not make its other settings security settings", () => {
  const loadWith = (setting: string) => () => load("SSL:SSL,CONTROLLER:SSL", setting);
  expect(loadWith("listener.name.ssl.max.connections=100")).not.toThrow();
  // The name of the setting lacks its own "ssl.".
  expect(loadWith("listener.name.ssl.client.auth=required")).toThrow(
    "did you mean listener.name.ssl.ssl.client.auth?",
  );
});
