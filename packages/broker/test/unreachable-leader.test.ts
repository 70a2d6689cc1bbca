import { expect, test } from "vitest";
import { TestCluster } from "./cluster.ts";

test("a follower logs a long outage of its leader once, and short ones not at all", async () => {
  const cluster = await TestCluster.start([1, 2]);
  await cluster.topic("orders", { replicas: [1, 2] });
  const logged = () =>
    cluster.log.lines.filter(({ message }) => message === "Cannot reach another node");
  const disconnectFor = async (durationMs: number): Promise<void> => {
    cluster.network.cut(1, 2);
    await cluster.time.advance(durationMs);
    cluster.network.heal();
    await cluster.time.advance(1_000);
  };
  await disconnectFor(20_000);
  await disconnectFor(20_000);
  expect(logged()).toEqual([]);

  await disconnectFor(70_000);
  const fields = { peer: 1, at: "broker:1", reason: expect.any(String) as string };
  expect(logged()).toMatchObject([{ level: "warn", fields }]);
});
