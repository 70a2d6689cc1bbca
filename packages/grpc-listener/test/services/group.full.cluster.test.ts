import { Client } from "@sordini/client";
import { streamsPerConnectionMax } from "@sordini/rpc";
import { startCluster } from "@sordini/testing";
import { afterAll, expect, test } from "vitest";
import { controlMessageBytesMax } from "../../src/limits.ts";

// Tests SDK group members at the listener's limits, which the simulated network does not have.

const partitions = streamsPerConnectionMax + 2;
const settings = { "offsets.topic.num.partitions": "1" };
const cluster = await startCluster({ brokers: 1, settings });
const client = new Client({ bootstrap: cluster.bootstrap });
await client.admin().createTopics([{ name: "t", partitions }]);
const records = Array.from({ length: partitions }, (_, partition) => ({ partition, value: "v" }));

afterAll(async () => {
  await client.close();
  await cluster.close();
});

test("a client can have more members than one connection has streams", async () => {
  const members = records.map(() => client.consumer({ group: "many" }));
  const firsts = members.map((member) => member.subscribe("t").next());
  const idle = () => members.filter(({ assignment }) => assignment.length === 0).length;
  await expect.poll(idle, { timeout: 50_000 }).toBe(0);
  await client.producer().sendMany("t", records);
  await Promise.all(firsts);
  await Promise.all(members.map((member) => member.close()));
});

test("a commit can have more metadata than fits into one message", async () => {
  await client.producer().sendMany("t", records);
  await using member = client.consumer({ group: "wordy", from: "earliest" });
  await member.subscribe("t").next();
  const metadata = "€".repeat(controlMessageBytesMax / partitions / 2);
  const offsets = member.assignment.map((partition) => ({ ...partition, offset: 1, metadata }));
  await member.commit(offsets);
  expect(await member.committed()).toEqual(offsets);
});
