import { expect, test } from "vitest";
import { type BrokerOptions, type ClusterOptions, createCluster } from "../src/index.ts";

test.each([
  [{ brokers: 0 }, "at least 1, got 0"],
  [{ brokers: -1 }, "at least 1, got -1"],
  [{ brokers: 1.5 }, "at least 1, got 1.5"],
  [{ broker: 1 }, 'Unknown cluster option "broker"'],
  [{ secure: "mtls" }, "secure must be a boolean or { authentication"],
  [{ secure: { authentication: "tls" } }, "secure must be a boolean or { authentication"],
  [{ secure: { auth: "mtls" } }, "secure must be a boolean or { authentication"],
])("rejects the options %j", async (options, message) => {
  await expect(createCluster(options as ClusterOptions)).rejects.toThrow(message);
});

test("a plain cluster has client settings, but no users", async () => {
  await using cluster = await createCluster({ brokers: 2, port: 9000 });
  expect(cluster.clientOptions).toEqual({ bootstrap: "127.0.0.1:9000,127.0.0.1:9001" });
  expect(cluster.kafkajsOptions).toEqual({ brokers: ["127.0.0.1:9000", "127.0.0.1:9001"] });
  expect(() => cluster.security).toThrow("Start it with { secure: true }");
});

test("addBroker rejects a misspelled option and a closed cluster", async () => {
  const cluster = await createCluster({ brokers: 1 });
  await cluster.close();
  const misspelled = cluster.addBroker({ racks: "a" } as BrokerOptions);
  await expect(misspelled).rejects.toThrow('Unknown broker option "racks"');
  await expect(cluster.addBroker()).rejects.toThrow("the cluster is closed");
});
