import { expect, test } from "vitest";
import { type ClusterOptions, createCluster } from "../src/cluster.ts";

test.each([
  [{ brokers: 0 }, "at least 1, got 0"],
  [{ brokers: -1 }, "at least 1, got -1"],
  [{ brokers: 1.5 }, "at least 1, got 1.5"],
  [{ broker: 1 }, 'Unknown cluster option "broker"'],
])("rejects the options %j", async (options, message) => {
  await expect(createCluster(options as ClusterOptions)).rejects.toThrow(message);
});
