import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { environmentProperties } from "../src/environment.ts";
import { loadConfig } from "../src/load.ts";
import { readConfig } from "../src/read.ts";
import { parseProperties } from "../src/properties.ts";

const minimal = `
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9093
listeners=GRPC://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
`;

function load(text: string, environment: Record<string, string> = {}) {
  return loadConfig([
    ...parseProperties(text, "server.properties"),
    ...environmentProperties(environment),
  ]);
}

test("a minimal file gives typed settings and Kafka's defaults", () => {
  const { config, notices } = load(minimal);
  expect(notices).toEqual([]);
  expect(config).toMatchObject({ isBroker: true, isController: true, nodeId: 1 });
  expect(config.voters).toEqual([{ nodeId: 1, host: "127.0.0.1", port: 9093 }]);
  expect(config.brokerListeners).toMatchObject([{ name: "GRPC", port: 9092 }]);
  expect(config.controllerListeners).toMatchObject([{ name: "CONTROLLER", port: 9093 }]);
  expect(config.number("log.retention.ms")).toBe(604_800_000);
});

test("aliases keep their unit", () => {
  expect(load(`${minimal}log.retention.hours=2`).config.number("log.retention.ms")).toBe(7_200_000);
  expect(load(`${minimal}log.retention.hours=-1`).config.number("log.retention.ms")).toBe(-1);
});

test("the environment wins over the file", () => {
  const { config } = load(minimal, { KAFKA_NUM_PARTITIONS: "7", KAFKA_CFG_LOG_DIRS: "/data" });
  expect(config.number("num.partitions")).toBe(7);
  expect(config.logDirectory).toBe("/data");
  expect(
    load(minimal, { SORDINI_LOG_DURABILITY: "page-cache" }).config.text("sordini.log.durability"),
  ).toBe("page-cache");
});

test("the CLI's variables are not settings", () => {
  const names = ["BOOTSTRAP", "PROFILE", "SASL_PASSWORD", "SASL_TOKEN", "TLS_KEY_PASSWORD"];
  const environment = Object.fromEntries(names.map((name) => [`SORDINI_${name}`, "x"]));
  expect(load(minimal, environment).notices).toEqual(load(minimal).notices);
});

test.each(["CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID"])("%s", (variable) => {
  const { config } = load(minimal, { [variable]: "4L6g3nShT-eMCtK--X86sw" });
  expect(config.clusterId).toBe("4L6g3nShT-eMCtK--X86sw");
});

test("the log4j root level sets the server's log level", () => {
  const levelOf = (level: string) =>
    load(minimal, { KAFKA_LOG4J_ROOT_LOGLEVEL: level }).config.text("sordini.log.level");
  expect(["TRACE", "warn", "OFF"].map(levelOf)).toEqual(["debug", "warn", "silent"]);
  expect(() => levelOf("LOUD")).toThrow("sordini.log.level=LOUD is not debug or info");
});

test("warns if this node does not listen on its port in the voter list", () => {
  const at = (port: number) => load(`${minimal}controller.quorum.voters=1@127.0.0.1:${port}`);
  expect(at(9093).notices).toEqual([]);
  expect(at(9094).notices).toMatchObject([
    { level: "warn", message: expect.stringContaining("in controller.quorum.voters (9094)") },
  ]);
  const forwarded = "advertised.listeners=GRPC://a:1,CONTROLLER://a:9094";
  const { notices } = load(`${minimal}controller.quorum.voters=1@a:9094\n${forwarded}`);
  expect(notices).toEqual([]);
});

test("unknown keys are logged as warnings, and ignored keys as info", () => {
  const { notices } = load(`${minimal}num.io.threads=8\nnum.partitons=3`, { KAFKA_HEAP_OPTS: "x" });
  expect(notices).toEqual([
    {
      level: "info",
      message: "Ignoring num.io.threads (server.properties:6), which has no effect in Sordini",
    },
    {
      level: "warn",
      message:
        "Ignoring unknown setting num.partitons (server.properties:7); " +
        "did you mean num.partitions?",
    },
  ]);
});

test("suggests the broker key for a topic key in the server's file", () => {
  const { notices } = load(`${minimal}retention.ms=1000\nsegment.jitter.ms=1\nsegment.bytes=5`);
  expect(notices.map(({ message }) => message)).toEqual([
    "Ignoring unknown setting retention.ms (server.properties:6); did you mean log.retention.ms?",
    "Ignoring unknown setting segment.jitter.ms (server.properties:7); " +
      "did you mean log.roll.jitter.ms?",
    "Ignoring unknown setting segment.bytes (server.properties:8); did you mean log.segment.bytes?",
  ]);
});

describe("the error for an invalid value names its source, key, value and allowed values", () => {
  const cases: [string, string][] = [
    ["num.partitions=zero", "server.properties:6: num.partitions=zero is not an integer >= 1"],
    ["num.partitions=0", "is not an integer >= 1"],
    ["sordini.log.durability=maybe", "is not fsync or page-cache"],
    ["sordini.log.durability=fsync,page-cache", "is not fsync or page-cache"],
    ["unclean.leader.election.enable=yes", "is neither true nor false"],
    ["log.dirs=", "log.dirs= does not specify a directory"],
    ["listeners=GRPC:/127.0.0.1:1", 'allowed: NAME://host:port, found "GRPC:/127.0.0.1:1"'],
    ["controller.quorum.voters=2@127.0.0.1:1", "allowed: node.id 1 among the voters (2)"],
    ["listeners=GRPC://127.0.0.1:1", "allowed: a listener named CONTROLLER for the controller"],
    ["process.roles=zookeeper", "is not a list of broker and controller"],
    ["listener.security.protocol.map=GRPC:SSL", "allowed: an entry for the listener CONTROLLER"],
    // A default for a topic setting must satisfy both the topic's rule and Kafka's broker rule.
    ["log.segment.bytes=524288", "is not an integer >= 1048576"],
    ["log.cleanup.policy=shred", "is not delete or compact or both"],
    ["log.cleaner.io.max.bytes.per.second=fast", "is not a number"],
    ["compression.type=bzip2", "is not producer or uncompressed or gzip or snappy or lz4 or zstd"],
    ["log.retention.ms=0", "is not -1 (no limit) or an integer >= 1"],
    ["log.retention.hours=0", "is not -1 (no limit) or an integer >= 1"],
    ["log.retention.ms=9223372036854775808", "is not -1 (no limit) or an integer >= 1"],
    ["log.retention.ms=-9223372036854775809", "is not -1 (no limit) or an integer >= 1"],
    // Kafka's keys in minutes and hours have the type int.
    ["log.retention.hours=0.5", "log.retention.hours=0.5 is not an integer"],
    ["log.retention.hours=0x10", "log.retention.hours=0x10 is not an integer"],
    ["log.retention.minutes=1e3", "log.retention.minutes=1e3 is not an integer"],
    ["log.retention.minutes=2147483648", "log.retention.minutes=2147483648 is not an integer"],
    ["log.roll.hours=2147483648", "log.roll.hours=2147483648 is not an integer"],
    ["log.roll.hours=-1", "log.roll.hours=-1 is not an integer >= 1"],
    ["log.retention.bytes=9223372036854775808", "at most 9223372036854775807"],
    ["num.partitions=2147483648", "is not an integer >= 1"],
    // Synonyms must agree.
    ["broker.id=7", "broker.id=7 conflicts with its synonym node.id=1 (server.properties:3)"],
    // Unsupported security settings must not be silently ignored.
    ["sordini.acl.audit.only=true", "would record nothing: set authorizer.class.name"],
    ["authorizer.class.name=com.acme.Authorizer", "is not supported: use org.apache.kafka"],
    ["principal.builder.class=com.acme.Builder", "use ssl.principal.mapping.rules"],
    ["listener.name.grpc.plain.sasl.server.callback.handler.class=a.B", "custom Java classes"],
    ["listener.name.grpc.ssl.client.auth=yes", "is not none or requested or required"],
  ];
  test.each(cases)("%s", (line, message) => {
    expect(() => load(minimal + line)).toThrow(message);
  });

  test("a key that must be set", () => {
    expect(() => load("node.id=1")).toThrow("process.roles is not set: The roles of this process");
  });
});

test.each([
  ["log.dirs=/a,/b", "one of them holds all data"],
  ["client.users=alice", "Bitnami's variables for SASL"],
  ["client.passwords=secret", "use Kafka's sasl.* settings"],
  ["inter.broker.client.secret=x", "use Kafka's sasl.* settings"],
  ["tls.type=PEM", "Bitnami's variables for TLS"],
  ["certificate.password=x", "use Kafka's ssl.* settings"],
  ["delegation.token.secret.key=x", "delegation tokens are not supported"],
  ["sasl.enabled.mechanisms=PLAIN,GSSAPI", "Kerberos is not supported"],
  ["ssl.client.aut=none", "did you mean ssl.client.auth?"],
  ["listener.name.GRPC.ssl.keystore.type=PEM", "in lower case"],
  ["replica.selector.class=com.acme.Selector", "so it acts as org.apache.kafka"],
  ["ssl.endpoint.identification.algorithm=none", "so it acts as https"],
  ["broker.rack=${env:RACK}", "No config provider has resolved a reference in broker.rack"],
])("%s gives a warning, which sordini.config.strict makes an error", (line, message) => {
  expect(load(minimal + line).notices).toContainEqual({
    level: "warn",
    message: expect.stringContaining(message),
  });
  expect(() => load(`${minimal}${line}\nsordini.config.strict=true`)).toThrow(message);
});

test("an empty value for an optional setting counts as not set", () => {
  const empty = { CLUSTER_ID: "", KAFKA_BROKER_RACK: " ", KAFKA_ADVERTISED_LISTENERS: "" };
  const { config } = load(minimal, empty);
  expect(config).toMatchObject({ clusterId: null, rack: null });
  expect(config.brokerListeners).toMatchObject([{ advertised: { host: "127.0.0.1" } }]);
  expect(() => load(minimal, { KAFKA_LOG_DIRS: "" })).toThrow("does not specify a directory");
});

describe("the encoding of the configuration file", () => {
  const directory = mkdtempSync(join(tmpdir(), "sordini-config-"));
  afterAll(() => rmSync(directory, { recursive: true }));

  function read(bytes: Uint8Array) {
    const configFile = join(directory, "server.properties");
    writeFileSync(configFile, bytes);
    return readConfig({ configFile, environment: {}, overrides: [] });
  }

  test("UTF-16 is rejected", () => {
    const utf16 = Buffer.from(`\ufeff${minimal}`, "utf16le");
    expect(() => read(utf16)).toThrow("server.properties is not a UTF-8 text file");
  });

  test("invalid UTF-8 is read as ISO 8859-1, as in Kafka", () => {
    const { config } = read(Buffer.from(`${minimal}broker.rack=Z\u00fcrich`, "latin1"));
    expect(config.rack).toBe("Z\u00fcrich");
  });

  test("a byte order mark is not part of the first key", () => {
    expect(read(Buffer.from(`\ufeff${minimal.trim()}`)).config.nodeId).toBe(1);
  });
});

describe("accepts the values that Kafka accepts", () => {
  const numbers: [string, string, number][] = [
    ["log.retention.ms=9223372036854775807", "log.retention.ms", Number.MAX_SAFE_INTEGER],
    ["log.retention.ms=-5", "log.retention.ms", -1],
    ["log.retention.ms=-9223372036854775808", "log.retention.ms", -1],
    ["log.retention.minutes=-1", "log.retention.ms", -1],
    ["log.retention.hours=2147483647", "log.retention.ms", 2_147_483_647 * 3_600_000],
    ["log.retention.bytes=-5", "log.retention.bytes", -1],
    ["log.retention.bytes=0", "log.retention.bytes", 0],
    ["connections.max.idle.ms=-1", "connections.max.idle.ms", -1],
    ["connections.max.idle.ms=-7", "connections.max.idle.ms", -1],
    ["log.retention.bytes=9223372036854775807", "log.retention.bytes", Number.MAX_SAFE_INTEGER],
    ["log.roll.ms=9223372036854775807", "log.roll.ms", Number.MAX_SAFE_INTEGER],
    ["replica.lag.time.max.ms=9223372036854775807", "replica.lag.time.max.ms", 2 ** 53 - 1],
    ["broker.id=1", "node.id", 1],
  ];
  test.each(numbers)("%s", (line, key, value) => {
    expect(load(minimal + line).config.number(key)).toBe(value);
  });

  test.each([" TRUE", "True", "true "])("controlled.shutdown.enable=%s", (value) => {
    const { config } = load(`${minimal}controlled.shutdown.enable=${value}`);
    expect(config.boolean("controlled.shutdown.enable")).toBe(true);
  });

  // The first two appear in many Compose files, and neither decodes to exactly 16 bytes.
  test.each(["MkU3OEVBNTcwNTJENDM2Qk", "abcdefghijklmnopqrstuv", "----------------------"])(
    "cluster id %s",
    (id) => expect(load(minimal, { CLUSTER_ID: id }).config.clusterId).toBe(id),
  );

  test("protocol map entries for listeners that do not exist", () => {
    const map =
      "CONTROLLER:PLAINTEXT,GRPC:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL," +
      "SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL";
    const { config } = load(`${minimal}listener.security.protocol.map=${map}`);
    expect(config.brokerListeners.map(({ name }) => name)).toEqual(["GRPC"]);
  });

  test("a topic default that has no effect is kept and logged", () => {
    const { config, notices } = load(`${minimal}log.segment.delete.delay.ms=5`);
    expect(config.settings.get("log.segment.delete.delay.ms")).toBe("5");
    expect(notices.map(({ level }) => level)).toEqual(["info"]);
  });

  test("security settings whose values turn security off", () => {
    const nothing = "authorizer.class.name=\nsecurity.inter.broker.protocol=PLAINTEXT\n";
    expect(load(`${minimal}${nothing}ssl.client.auth=none\nssl.provider=`).notices).toEqual([
      { level: "info", message: expect.stringMatching(/^Ignoring ssl.provider .* has no effect/) },
    ]);
  });
});

test("an ignored key in both the file and the environment is logged once", () => {
  const { notices } = load(`${minimal}num.io.threads=8`, { KAFKA_NUM_IO_THREADS: "4" });
  expect(notices.map(({ message }) => message)).toEqual([
    "Ignoring num.io.threads (KAFKA_NUM_IO_THREADS), which has no effect in Sordini",
  ]);
});

test("properties follow Java's format", () => {
  const text = "# c\n! c\na = 1\nb: two words \nc\\=d=x\\\n   y\nu=\\u0041\\n\nempty=\n";
  const pairs = parseProperties(text, "f").map(({ key, value }) => [key, value]);
  expect(pairs).toEqual([
    ["a", "1"],
    ["b", "two words"],
    ["c=d", "xy"],
    ["u", "A"],
    ["empty", ""],
  ]);
  expect(() => parseProperties("a=\\u12", "f")).toThrow("f:1: \\u needs four hex digits");
});
