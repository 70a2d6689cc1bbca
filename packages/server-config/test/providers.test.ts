import { describeConfigs, emptyImage } from "@sordini/metadata";
import { expect, test } from "vitest";
import { loadConfig } from "../src/load.ts";
import { parseProperties } from "../src/properties.ts";
import { resolveProviders } from "../src/providers.ts";

// The differential test in tools/compat compares the three providers and their allow-lists with
// Kafka's. These tests cover what it cannot observe.

const base = `
node.id=4
process.roles=broker
controller.quorum.voters=1@127.0.0.1:9093
config.providers=env,file
config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
`;

function load(lines: string, variables: Record<string, string> = {}) {
  const properties = parseProperties(base + lines, "server.properties");
  return loadConfig(resolveProviders(properties, { SECRET: "planted", ...variables }));
}

test("a provided value is inserted literally", () => {
  const { config, notices } = load("broker.rack=${env:A}-${env:B}", {
    A: "$&${env:SECRET}",
    B: "b\n",
  });
  expect([config.rack, notices]).toEqual(["$&${env:SECRET}-b", []]);
});

test("a file is read only for a value that applies, and its path may have a drive letter", () => {
  const line = "broker.rack=${file:C:/missing:rack}";
  expect(() => load(line)).toThrow(/provider for broker.rack has failed: ENOENT.*missing/);
  expect(load(`${line}\nbroker.rack=a`).config.rack).toBe("a");
});

test("Kafka's system property restricts the providers", () => {
  const variables = { KAFKA_OPTS: "-Dorg.apache.kafka.automatic.config.providers=none" };
  expect(() => load("broker.rack=${env:SECRET}", variables)).toThrow("in KAFKA_OPTS");
});

test.each(["num.partitions", "listeners", "listener.security.protocol.map", "ssl.client.auth"])(
  "S12: the error for %s shows the reference instead of the provided value",
  (key) => expect(() => load(`${key}=\${env:SECRET}`)).toThrow(/^(?!.*planted).*env:SECRET/i),
);

test("S12: a provided secret reaches neither the log nor DescribeConfigs", () => {
  const keys = [
    "ssl.key.password",
    "sasl.oauthbearer.jwks.endpoint.url",
    "metric.reporters",
    "my.key",
  ];
  const { config, notices } = load(keys.map((key) => `${key}=\${env:SECRET}`).join("\n"));
  const defaults = { brokerId: 4, staticConfigs: config.settings };
  const described = describeConfigs(emptyImage, { type: "broker", name: "4" }, defaults);
  expect(JSON.stringify([described, notices])).not.toContain("planted");
  expect(config.text("ssl.key.password")).toBe("planted");
});
