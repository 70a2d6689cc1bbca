import { X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { emptyImage } from "@sordini/metadata";
import { checkCallingNode, plaintextIdentity, type TlsOptions } from "@sordini/security";
import { type CertificateAndKey, issueNodeCertificate } from "@sordini/security/certificates";
import { loadConfig } from "@sordini/server-config/load";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { ListenerTls } from "../../src/connections/listener-tls.ts";
import { openNodeSecurity } from "../../src/node-security/node-security.ts";
import { warnAboutOpenPeers } from "../../src/node-security/security-warnings.ts";
import {
  ca,
  clientCertificate,
  nodeCertificate,
  protocols,
  type Settings,
  storesIn,
} from "./test-cluster.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-node-security-"));
afterAll(() => rmSync(directory, { recursive: true }));

const ignore = (): void => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };
const node1 = await nodeCertificate(1);
const unnamed = await nodeCertificate(1, []);

function configOf(...settings: Settings[]) {
  const defaults = {
    "process.roles": "broker,controller",
    "node.id": "1",
    "controller.quorum.voters": "1@127.0.0.1:9093",
    listeners: "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
    "log.dirs": directory,
  };
  const merged = new Map([defaults, ...settings].flatMap((each) => Object.entries(each)));
  const text = formatProperties(Object.fromEntries(merged));
  return loadConfig(parseProperties(text, "server.properties")).config;
}

async function open(certificate: CertificateAndKey, settings: Settings = {}) {
  const config = configOf(protocols("SSL"), storesIn(directory, certificate), settings);
  const tls = await ListenerTls.open(config, log);
  onTestFinished(() => tls.close());
  return openNodeSecurity(config, tls, log);
}

test.each<[string, Settings, RegExp]>([
  [
    "another node's certificate",
    { "node.id": "2", "controller.quorum.voters": "2@127.0.0.1:9093" },
    /names node 1, not node 2/,
  ],
  ["no trust store", { "ssl.truststore.location": "" }, /Set ssl.truststore.location/],
  ["SASL without its own credentials", protocols("SASL_SSL"), /set sasl.jaas.config/],
  [
    "a missing key store for connecting",
    { "sordini.node.keystore.location": "missing.pem" },
    /missing.pem of sordini.node.keystore.location/,
  ],
])("a strict node with %s does not start", async (_, settings, message) => {
  await expect(
    open(node1, { ...settings, "sordini.node.authentication": "strict" }),
  ).rejects.toThrow(message);
});

test("a node whose certificate lacks one of its roles does not start", async () => {
  await expect(open(await nodeCertificate(1, ["broker"]))).rejects.toThrow("the controller role");
});

describe("S29: a node whose certificate has an empty name", async () => {
  const options = { nodeId: 1, hosts: ["127.0.0.1"], subject: "" };
  const empty = await issueNodeCertificate(ca, { ...options, roles: [] });
  const strict = { "sordini.node.authentication": "strict" };
  const rules = "ssl.principal.mapping.rules";

  test.each<[Settings, CertificateAndKey]>([
    [strict, empty],
    [{ "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer" }, empty],
    [{ ...strict, [rules]: "RULE:^(.*)$/node$1/" }, empty],
    [{ ...strict, [rules]: "RULE:^.*$//" }, unnamed],
  ])("does not start with %j", async (settings, certificate) => {
    await expect(open(certificate, settings)).rejects.toThrow(/empty name.*commonName/);
  });

  test("starts if a URI names the node, or if nodes need no identity", async () => {
    await expect(open(await issueNodeCertificate(ca, options), strict)).resolves.toBeDefined();
    await expect(open(empty)).resolves.toBeDefined();
  });
});

describe("the principals that count as nodes", () => {
  const superUsers = { "super.users": "User:admin; User:CN=ops,O=Acme" };
  async function principalsOf(...args: Parameters<typeof open>) {
    const nodes = await open(...args);
    return [...(nodes.policyOf("INTER.BROKER")?.principals ?? [])];
  }

  test("are the node's own, after the mapping rules, and the super users", async () => {
    const rules = { "ssl.principal.mapping.rules": "RULE:^CN=(.*)$/$1/" };
    const expected = ["User:node-1", "User:admin", "User:CN=ops,O=Acme"];
    expect(await principalsOf(unnamed, { ...superUsers, ...rules })).toEqual(expected);
  });

  test("exclude the nodes' SASL user, whose name a token or a stored user can have", async () => {
    const module = "org.apache.kafka.common.security.plain.PlainLoginModule";
    const sasl = {
      ...protocols("SASL_SSL"),
      "sasl.jaas.config": `${module} required username="node" password="secret";`,
    };
    expect(await principalsOf(unnamed, sasl)).toEqual([]);
  });

  test("are none if the certificate names a node", async () => {
    expect(await principalsOf(node1, superUsers)).toEqual([]);
  });

  test("are only those of the setting if it is given", async () => {
    const listed = { ...superUsers, "sordini.node.principals": "User:a;User:b" };
    expect(await principalsOf(unnamed, listed)).toEqual(["User:a", "User:b"]);
  });
});

describe("a client on a listener between nodes", () => {
  const acls = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  };
  const everyone = { ...acls, "allow.everyone.if.no.acl.found": "true" };
  async function passes(own: CertificateAndKey, settings: Settings, isCaughtUp = true) {
    const nodes = await open(own, settings);
    nodes.useMetadata("controller", { image: emptyImage, isCaughtUp });
    const policy = nodes.policyOf("CONTROLLER");
    const identity = { isEncrypted: true, certificate: null, sasl: null };
    const declared = { role: "broker", nodeId: 2 } as const;
    return (
      policy && checkCallingNode({ identity, address: "10.0.0.2:1" }, declared, policy) === null
    );
  }

  test.each<[Settings, boolean]>([
    [{}, true],
    [{ "ssl.truststore.location": "" }, true],
    [acls, false],
    [{ ...acls, "sordini.acl.audit.only": "true" }, false],
    [{ ...acls, "super.users": "User:ANONYMOUS" }, true],
    [everyone, true],
    [{ "sordini.node.authentication": "strict" }, false],
    [{ "sordini.node.principals": "User:a" }, false],
  ])("with %j may act as a node: %s", async (settings, expected) => {
    expect(await passes(unnamed, settings)).toBe(expected);
  });

  test("is refused if certificates name nodes, and before the ACLs are loaded", async () => {
    expect(await passes(node1, {})).toBe(false);
    expect(await passes(unnamed, everyone, false)).toBe(false);
  });
});

// Each row says whether a client passes: by default, with an authorizer, if strict, and with both.
describe.each([
  ["PLAINTEXT", [true, false, true, false]],
  ["SSL", [true, false, false, false]],
  ["SASL_PLAINTEXT", [true, false, false, false]],
  ["SASL_SSL", [true, false, false, false]],
])("who may act as a node with %s", (protocol, expected) => {
  const acls = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  };
  const strict = { "sordini.node.authentication": "strict" };
  const module = "org.apache.kafka.common.security.plain.PlainLoginModule";
  const common = {
    listeners: "CLIENT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093,OTHER://127.0.0.1:9094",
    "controller.listener.names": "CONTROLLER,OTHER",
    "listener.security.protocol.map": `CLIENT:${protocol},CONTROLLER:${protocol},OTHER:${protocol}`,
    "sasl.jaas.config": `${module} required username="node" password="secret";`,
  };
  const sasl = protocol.startsWith("SASL") ? { login: { principal: "User:alice" } } : null;
  const identity = { isEncrypted: protocol.endsWith("SSL"), certificate: null, sasl };
  const caller = { identity: identity as typeof plaintextIdentity, address: "10.0.0.2:1" };

  test.each<[string, Settings]>([
    ["CONTROLLER", {}],
    ["OTHER", {}],
    ["INTER.BROKER", {}],
    ["CLIENT", { "inter.broker.listener.name": "CLIENT" }],
  ])("on the listener %s", async (listener, settings) => {
    const passes = [];
    for (const mode of [{}, acls, strict, { ...acls, ...strict }]) {
      const nodes = await open(unnamed, { ...common, ...settings, ...mode });
      nodes.useMetadata("broker", { image: emptyImage, isCaughtUp: true });
      nodes.useMetadata("controller", { image: emptyImage, isCaughtUp: true });
      const policy = nodes.policyOf(listener);
      const refusal = policy && checkCallingNode(caller, { role: "broker", nodeId: 2 }, policy);
      passes.push(refusal === null);
    }
    expect(passes).toEqual(expected);
  });
});

test("a node sends its secret only to itself, and accepts no other", async () => {
  const settings = {
    ...protocols("PLAINTEXT"),
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  };
  const [nodes, impostor] = [await open(unnamed, settings), await open(unnamed, settings)];
  const passes = (from: typeof nodes, nodeId: number | null) => {
    const { grpcOptions = {} } = from.channelTo({ role: "controller", nodeId });
    return nodes.policyOf("CONTROLLER")?.isOwnCall?.(Object.values(grpcOptions).join(" "));
  };
  expect([1, 2, null].map((nodeId) => passes(nodes, nodeId))).toEqual([true, false, false]);
  expect(passes(impostor, 1)).toBe(false);
});

test("a node without a trust store connects with the one in Java's options", async () => {
  const path = join(directory, "java.pem");
  const trustedWith = async (settings: Settings) => {
    const { security } = (await open(unnamed, settings)).channelTo({ role: "broker", nodeId: 2 });
    return typeof security?.tls === "function" ? security.tls().ca : null;
  };
  vi.stubEnv("KAFKA_OPTS", `-Djavax.net.ssl.trustStore=${path}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const none = { "ssl.truststore.location": "" };
  expect(await trustedWith(none)).toBeUndefined();
  writeFileSync(path, new X509Certificate(node1.cert).toString());
  expect(await trustedWith(none)).toBe(readFileSync(path, "utf8"));
  expect(await trustedWith({})).not.toBe(readFileSync(path, "utf8"));
  await expect(open(node1, none)).rejects.toThrow("Set ssl.truststore.location");
});

test("INTER.BROKER refuses anonymous callers if all client listeners do", async () => {
  const nodes = await open(unnamed, { ...protocols("SASL_SSL", "SSL"), "ssl.client.auth": "none" });
  const policy = nodes.policyOf("INTER.BROKER");
  const caller = { identity: { isEncrypted: true, certificate: null, sasl: null }, address: "a:1" };
  const refusal = policy && checkCallingNode(caller, { role: "broker", nodeId: 2 }, policy);
  expect(refusal).toMatch("no trusted certificate");
  expect(nodes.hasStrictListener).toBe(false);
});

test("a broker needs credentials only for the controller in order to start", async () => {
  await open(unnamed, protocols("SASL_SSL", "PLAINTEXT"));
  await expect(open(unnamed, protocols("SASL_SSL"))).rejects.toThrow("set sasl.jaas.config");
});

describe("next to a secure listener and one named PLAINTEXT, brokers replicate", () => {
  const mixed = {
    listeners: "PUBLIC://192.0.2.1:9094,PLAINTEXT://10.0.0.1:9092,CONTROLLER://10.0.0.1:9093",
    "listener.security.protocol.map": "PUBLIC:SASL_SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
  };

  test("in plaintext only while the authorizer allows it", async () => {
    const nodes = await open(unnamed, {
      ...mixed,
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "allow.everyone.if.no.acl.found": "true",
    });
    const policy = nodes.policyOf("INTER.BROKER");
    const caller = { identity: plaintextIdentity, address: "10.0.0.2:1" };
    const refusal = () => policy && checkCallingNode(caller, { role: "broker", nodeId: 2 }, policy);
    expect(refusal()).toMatch("User:ANONYMOUS is not a node");
    nodes.useMetadata("broker", { image: emptyImage, isCaughtUp: true });
    expect(refusal()).toBeNull();
  });

  test("in plaintext as in Kafka, on the interface of that listener", () => {
    const { security, internalListener } = configOf(mixed);
    expect(security.protocolOf("INTER.BROKER")).toBe("PLAINTEXT");
    expect(internalListener).toMatchObject({ host: "10.0.0.1", advertised: { host: "10.0.0.1" } });
  });

  test.each([
    ["sordini.node.authentication", "strict"],
    ["authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"],
  ])("securely with %s", (key, value) => {
    expect(configOf(mixed, { [key]: value }).security.protocolOf("INTER.BROKER")).toBe("SASL_SSL");
  });
});

describe("a connection to controller 2", () => {
  const controller2 = { role: "controller", nodeId: 2 } as const;
  async function refusalOf(found: CertificateAndKey, ...args: Parameters<typeof open>) {
    const { checkCertificate } = (await open(...args)).channelTo(controller2);
    return checkCertificate?.(new X509Certificate(found.cert));
  }

  test("S28: accepts only that node's certificate", async () => {
    expect(await refusalOf(await nodeCertificate(2), node1)).toBeNull();
    expect(await refusalOf(await nodeCertificate(3), unnamed)).toContain("names node 3");
    expect(await refusalOf(await nodeCertificate(2, ["broker"]), node1)).toContain("role");
    expect(await refusalOf(unnamed, node1)).toContain("names no node");
  });

  test("accepts a certificate that names no node if such nodes are expected", async () => {
    expect(await refusalOf(unnamed, unnamed)).toBeNull();
    expect(await refusalOf(unnamed, node1, { "sordini.node.principals": "User:a" })).toBeNull();
  });

  test("presents the separate certificate for connecting (KIP-1354)", async () => {
    const { key, cert } = await clientCertificate("nodes");
    const file = join(directory, "client.pem");
    writeFileSync(file, key + cert);
    const nodes = await open(unnamed, {
      "sordini.node.keystore.location": file,
      "ssl.endpoint.identification.algorithm": "",
    });
    const tlsOptions = nodes.channelTo(controller2).security?.tls as () => TlsOptions;
    expect(String(tlsOptions().cert).trim()).toBe(cert.trim());
    expect(tlsOptions().verifyHostname).toBe(false);
    expect(nodes.policyOf("CONTROLLER")?.principals).toEqual(new Set(["User:CN=nodes"]));
  });

  test.each([
    ["accept-both", { dialsTls: false, acceptsPlaintext: true }],
    ["dial-tls", { dialsTls: true, acceptsPlaintext: true }],
    ["none", { dialsTls: true, acceptsPlaintext: false }],
  ])("follows the migration step %s", async (step, expected) => {
    const nodes = await open(node1, { "sordini.tls.migration": step });
    expect({
      dialsTls: nodes.channelTo(controller2).security?.tls !== undefined,
      acceptsPlaintext: nodes.policyOf("CONTROLLER")?.acceptsPlaintext,
    }).toEqual(expected);
  });
});

test("with TLS, the default inter-broker listener advertises localhost like the others", () => {
  const listeners = "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093";
  const hostOf = (protocol: string) =>
    configOf(protocols(protocol), { listeners }).internalListener?.advertised?.host;
  expect([hostOf("SSL"), hostOf("PLAINTEXT")]).toEqual(["localhost", "127.0.0.1"]);
});

test("a reachable PLAINTEXT peer listener gets a warning next to TLS or ACLs", () => {
  const listeners = "PLAINTEXT://10.0.0.1:9092,CONTROLLER://10.0.0.1:9093";
  const exposed = { listeners, "inter.broker.listener.name": "PLAINTEXT" };
  const warned = (...settings: Settings[]): unknown[] => {
    const names: unknown[] = [];
    const warn = (_: string, fields?: Record<string, unknown>) => names.push(fields?.listener);
    warnAboutOpenPeers(configOf(...settings), { ...log, warn });
    return names;
  };
  const acls = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  };
  expect(warned(exposed)).toEqual([]);
  expect(warned(protocols("SSL", "PLAINTEXT"))).toEqual([]);
  expect(warned(exposed, protocols("SSL", "PLAINTEXT"))).toEqual(["CONTROLLER"]);
  expect(warned(exposed, acls)).toEqual([]);
  expect(warned(exposed, acls, { "super.users": "User:ANONYMOUS" })).toEqual([
    "CONTROLLER",
    "PLAINTEXT",
  ]);
});

describe("connecting to a broker that replicates on another listener", () => {
  const twoListeners = (other: string): Settings => ({
    listeners: "SSL://127.0.0.1:9092,OTHER://127.0.0.1:9094,CONTROLLER://127.0.0.1:9093",
    "listener.security.protocol.map": `SSL:SSL,OTHER:${other},CONTROLLER:SSL,PLAINTEXT:PLAINTEXT`,
    "inter.broker.listener.name": "SSL",
    "sordini.node.authentication": "strict",
  });
  const channelTo = async (listener: string, settings: Settings) =>
    (await open(node1, settings)).channelTo({ role: "broker", nodeId: 2, listener });

  test.for(["OTHER", "INTER.BROKER"])(
    "%s needs TLS and that broker's certificate",
    async (name) => {
      const { security, checkCertificate } = await channelTo(name, twoListeners("SSL"));
      expect(security?.tls).toBeDefined();
      expect(checkCertificate?.(new X509Certificate(node1.cert))).toEqual(expect.any(String));
    },
  );

  test("a listener that this broker lacks is refused", async () => {
    const { refusal } = await channelTo("PLAINTEXT", twoListeners("SSL"));
    expect(refusal).toContain("which this broker lacks");
  });

  test.for(["PLAINTEXT", "SASL_PLAINTEXT"])(
    "a strict broker gives up TLS for %s only if downgrades are allowed",
    async (protocol) => {
      const settings = {
        ...twoListeners(protocol),
        "sasl.enabled.mechanisms": "PLAIN",
        "sasl.jaas.config":
          "org.apache.kafka.common.security.plain.PlainLoginModule required " +
          'username="n" password="s";',
      };
      const key = "sordini.security.allow.downgrade";
      expect(await channelTo("OTHER", settings)).toMatchObject({
        refusal: expect.stringContaining(key),
        security: { tls: undefined, sasl: undefined },
      });
      expect((await channelTo("OTHER", { ...settings, [key]: "true" })).refusal).toBeUndefined();
    },
  );

  test("a missing login fails the connection, but not the start", async () => {
    const { refusal } = await channelTo("OTHER", twoListeners("SASL_SSL"));
    expect(refusal).toContain("no credentials to log in to other nodes on the listener OTHER");
  });

  test("the login uses a mechanism that the other listener enables", async () => {
    const { security } = await channelTo("OTHER", {
      ...twoListeners("SASL_SSL"),
      "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
      "listener.name.other.sasl.enabled.mechanisms": "PLAIN",
      "listener.name.other.plain.sasl.jaas.config":
        "org.apache.kafka.common.security.plain.PlainLoginModule required " +
        'username="n" password="s";',
    });
    expect(security?.sasl).toMatchObject({ mechanism: "plain", username: "n" });
  });

  const scramLogin = {
    "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
    "sasl.jaas.config":
      "org.apache.kafka.common.security.scram.ScramLoginModule required " +
      'username="n" password="s";',
  };

  test.for(["SASL_PLAINTEXT", "SASL_SSL"])(
    "a SCRAM password is sent with PLAIN on %s only if the settings choose PLAIN",
    async (protocol) => {
      const loginWith = async (enabled: string, more: Settings = {}) => {
        const { security, refusal } = await channelTo("OTHER", {
          ...twoListeners(protocol),
          ...scramLogin,
          "sordini.security.allow.downgrade": "true",
          "listener.name.other.sasl.enabled.mechanisms": enabled,
          ...more,
        });
        return refusal ?? security?.sasl;
      };
      expect(await loginWith("PLAIN")).toEqual(expect.stringContaining("PlainLoginModule"));
      expect(await loginWith("PLAIN,SCRAM-SHA-256")).toMatchObject({ mechanism: "scram-sha-256" });
      const chosen = { "listener.name.other.sasl.mechanism.inter.broker.protocol": "PLAIN" };
      expect(await loginWith("PLAIN", chosen)).toMatchObject({ mechanism: "plain" });
    },
  );

  test("in no mode does a broker that replicates with TLS connect without it", async () => {
    const refusalOf = async (mechanism: string) => {
      const { refusal } = await channelTo("OTHER", {
        ...twoListeners("SASL_PLAINTEXT"),
        ...scramLogin,
        "sordini.node.authentication": "kafka",
        "sasl.enabled.mechanisms": mechanism,
        "sasl.mechanism.inter.broker.protocol": mechanism,
      });
      return refusal;
    };
    expect(await refusalOf("PLAIN")).toContain("sordini.security.allow.downgrade");
    expect(await refusalOf("SCRAM-SHA-512")).toContain("sordini.security.allow.downgrade");
    const lenient = { ...twoListeners("PLAINTEXT"), "sordini.node.authentication": "kafka" };
    expect((await channelTo("OTHER", lenient)).refusal).toContain("lacks TLS");
  });

  test("outside strict mode, a broker on PLAINTEXT follows a move to SASL_PLAINTEXT", async () => {
    const { refusal } = await channelTo("OTHER", {
      ...twoListeners("SASL_PLAINTEXT"),
      ...scramLogin,
      listeners: "OWN://127.0.0.1:9092,OTHER://127.0.0.1:9094,CONTROLLER://127.0.0.1:9093",
      "listener.security.protocol.map": "OWN:PLAINTEXT,OTHER:SASL_PLAINTEXT,CONTROLLER:SSL",
      "inter.broker.listener.name": "OWN",
      "sordini.node.authentication": "kafka",
    });
    expect(refusal).toBeUndefined();
  });

  test.for(["PLAINTEXT", "SASL_PLAINTEXT"])(
    "a strict broker on %s does not log in to another listener without TLS",
    async (own) => {
      const { security, refusal } = await channelTo("OTHER", {
        ...twoListeners("SASL_PLAINTEXT"),
        ...scramLogin,
        listeners: "OWN://127.0.0.1:9092,OTHER://127.0.0.1:9094,CONTROLLER://127.0.0.1:9093",
        "listener.security.protocol.map": `OWN:${own},OTHER:SASL_PLAINTEXT,CONTROLLER:SSL`,
        "inter.broker.listener.name": "OWN",
        "listener.name.other.sasl.enabled.mechanisms": "PLAIN",
        "listener.name.other.plain.sasl.jaas.config":
          "org.apache.kafka.common.security.plain.PlainLoginModule required " +
          'username="admin" password="a";',
      });
      expect(security?.sasl).toBeUndefined();
      expect(refusal).toContain("sordini.security.allow.downgrade");
    },
  );

  test("selecting a listener by its protocol does not change the default listener", () => {
    const { security } = configOf({
      listeners: "PLAINTEXT://127.0.0.1:9092,SSL://127.0.0.1:9094,CONTROLLER://127.0.0.1:9093",
      "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
      "security.inter.broker.protocol": "SSL",
    });
    expect(security.protocolOf("INTER.BROKER")).toBe("PLAINTEXT");
  });
});
