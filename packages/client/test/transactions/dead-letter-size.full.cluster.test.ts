import { randomBytes } from "node:crypto";
import { startCluster } from "@sordini/compat/test-cluster";
import { expect, test } from "vitest";
import { Client } from "../../src/index.ts";
import { createInput } from "./support.ts";

const toTheEnd = { from: "earliest", stopAtEnd: true } as const;

test("a dead letter loses its stack only if it does not fit otherwise", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const { topic } = await createInput(client, 4);
  const fail = ({ offset }: { offset: number }) => {
    const frame = randomBytes(offset % 2 === 0 ? 10 : 2_900).toString("base64");
    throw Object.assign(new Error("no"), { stack: `    at ${frame}` });
  };
  for (const group of ["plain", "transactional"]) {
    const deadLetter = `${topic.name}-${group}`;
    const config = { "max.message.bytes": "2000" };
    await client.admin().createTopics([{ name: deadLetter, partitions: 1, config }]);
    await using consumer = client.consumer({ group, ...toTheEnd });
    if (group === "plain") await consumer.run(topic, fail, { deadLetter });
    else await consumer.run(topic, fail, { deadLetter, transactionalId: group });
    const findStacks = async () => {
      await using reader = client.consumer(toTheEnd);
      const counts: number[] = [];
      for await (const { headers } of reader.subscribe(deadLetter)) {
        counts.push(headers.getAll("sordini.dead-letter.stack").length);
      }
      return counts;
    };
    await expect.poll(findStacks).toEqual([1, 0, 1, 0]);
  }
});
