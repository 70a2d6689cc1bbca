import { callFrom } from "@sordini/broker/test-client";
import { expect, test } from "vitest";
import { TieredTopic } from "./tiered-topic.ts";

test("a caller who may only describe the cluster learns of a loss, but not its topic", async () => {
  const topic = await TieredTopic.create([1], { collectIntervalMs: 500, collectGraceMs: 500 });
  const { cluster, store } = topic;
  const call = callFrom("test");
  await topic.fill(2);
  await topic.offload();
  await topic.settled(cluster.broker(1).api.createBackup({}, call));
  await cluster.shutdown(1);
  let isAdmin = true;
  cluster.brokerOptions = {
    ...cluster.brokerOptions,
    authorizer: {
      authorize: (_, { operation, resource }) =>
        isAdmin || (operation === "describe" && resource.type === "cluster"),
      authorizeAny: () => false,
    },
  };
  for (const name of store.objects.keys()) if (name.endsWith(".data")) store.objects.delete(name);
  await cluster.startBroker(1);
  await cluster.time.advance(2000);
  const { api } = cluster.broker(1);
  const ask = async () => {
    const responses = Promise.all([
      api.describeBrokerHealth({}, call),
      api.describeObjectStore({ topic: null }, call),
      api.listBackups({ limit: 9 }, call),
    ]);
    return (await topic.settled(responses)).map((each) => JSON.stringify(each));
  };
  for (const text of await ask()) expect(text).toContain("orders-0");
  isAdmin = false;
  for (const text of await ask()) {
    expect(text).not.toContain("orders");
    expect(text).toMatch(/has lost|alter permission/);
  }
});
