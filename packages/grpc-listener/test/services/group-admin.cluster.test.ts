import { errorName } from "@sordini/base";
import { Client } from "@sordini/client";
import { adminService, type Method, type RequestOf } from "@sordini/rpc";
import { startCluster } from "@sordini/testing";
import kafkajs from "kafkajs";
import { expect, test } from "vitest";
import { callOnce } from "../../src/call-once.ts";

test("the coordinator refuses invalid requests that bypass the SDK's checks", async () => {
  const settings = { "offsets.topic.num.partitions": "1" };
  await using cluster = await startCluster({ brokers: 1, settings });
  const { bootstrap } = cluster;
  const endpoint = { host: "127.0.0.1", port: Number(bootstrap.split(":")[1]) };
  const call = <M extends Method>(method: M, request: RequestOf<M>) =>
    callOnce(endpoint, { method, request, timeoutMs: 30_000 });
  const alter = (offset: number) =>
    call(adminService.alterGroupOffsets, { groupId: "g", offsets: [{ topic: "t", offset }] });
  await using client = new Client({ bootstrap });
  await client.admin().createTopics([{ name: "t" }]);
  await client.admin().resetGroupOffsets("g", { to: 0, topics: ["t"] });

  for (const offset of [-1, 2 ** 60]) await expect(alter(offset)).rejects.toThrow(/offset|2\^53/);
  const { partitions } = await call(adminService.listGroups, { partitions: [0, 1] });
  expect(partitions.map((each) => errorName(each.errorCode))).toEqual(["NONE", "NOT_COORDINATOR"]);

  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: "g", maxWaitTimeInMs: 100 });
  await using _ = { [Symbol.asyncDispose]: () => consumer.disconnect() };
  await consumer.subscribe({ topic: "t" });
  await consumer.run();
  expect(errorName((await alter(5)).errorCode)).toBe("NON_EMPTY_GROUP");
  expect(await client.admin().listGroupOffsets("g")).toMatchObject([{ offset: 0 }]);
});
