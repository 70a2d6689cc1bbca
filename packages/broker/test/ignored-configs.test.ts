import { expect, test } from "vitest";
import { callFrom } from "./client.ts";
import { TestCluster } from "./cluster.ts";

test("health reports an ignored dynamic setting while its value would matter", async () => {
  let mayDescribeConfigs = true;
  const cluster = await TestCluster.start([]);
  cluster.brokerOptions = {
    authorizer: {
      authorize: (_, { operation }) => mayDescribeConfigs || operation !== "describeConfigs",
      authorizeAny: () => true,
    },
  };
  await cluster.startBroker(1);
  await cluster.topic("orders", { replicas: [1], configs: { "remote.copy.lag.ms": "60000" } });
  const key = "transaction.partition.verification.enable";
  async function healthWith(value: string): Promise<string> {
    const changes = [{ resource: { type: "cluster", name: "" } as const, key, value }];
    cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    await cluster.time.advance(100);
    const health = cluster.broker(1).api.describeBrokerHealth({}, callFrom("test"));
    await cluster.time.advance(100);
    return JSON.stringify(await health);
  }
  const reported = await healthWith("false");
  expect(reported).toContain(`Ignoring ${key} (set on the cluster)`);
  expect(reported).toContain("Ignoring remote.copy.lag.ms (set on topic orders)");
  mayDescribeConfigs = false;
  expect(await healthWith("true")).not.toContain("Ignoring");
});
