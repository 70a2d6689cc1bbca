import { randomBytes } from "node:crypto";
import { isKafka, startCluster } from "@sordini/compat/test-cluster";
import { describe, expect, test } from "vitest";
import { Client, type ConsumedRecord, NonRetriableError, redrive } from "../../src/index.ts";
import { collect } from "../consumer/collect.ts";
import { lacksQueues } from "../queue/support.ts";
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

test("a redrive names the limit that the copy of a nearly too large record exceeds", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  const [name, deadLetter] = ["nearly-full", "nearly-full-failed"];
  const config = { "max.message.bytes": "5000" };
  const admin = client.admin();
  await admin.createTopics(
    [name, deadLetter].map((each) => ({ name: each, partitions: 1, config })),
  );
  await client.producer().send(name, { value: randomBytes(4_900) });
  const fail = () => Promise.reject(new NonRetriableError("no"));
  await client.consumer({ group: name, ...toTheEnd }).run(name, fail, { deadLetter, onError() {} });
  const source = { topic: deadLetter, allowedTopics: [name] };
  await expect(redrive(client, source)).rejects.toThrow("Raise that topic's max.message.bytes");
  const resource = { type: "topic", name } as const;
  await admin.alterConfigs([{ resource, key: "max.message.bytes", value: "6000" }]);
  await expect
    .poll(() => redrive(client, source), { timeout: 30_000 })
    .toMatchObject({ destinations: [{ topic: name, count: 1 }] });
});

describe.each(["plain", "transactional", "queue"] as const)("a %s writer", (writer) => {
  // On Kafka, all tests share one cluster.
  const name = `orders-${writer}`;
  const group = `${name}.readers`;
  const deadLetter = `dlq.${name}`;
  const source = { topic: deadLetter, allowedTopics: [name] };
  const contentOf = ({ key, value, headers }: ConsumedRecord) => {
    return { key: String(key), value: String(value), own: headers.get("own") };
  };

  /** Fails two records that are too large for the dead-letter topic. */
  async function failLarge(client: Client, warnings: string[]) {
    const optIn = writer === "queue" && { "errors.deadletterqueue.group.enable": "true" };
    const config = { "max.message.bytes": "2000", ...optIn };
    await client.admin().createTopics([
      { name, partitions: 1 },
      { name: deadLetter, partitions: 1, config },
    ]);
    const records = ["a", "b"].map((key) => {
      return { key, value: randomBytes(9_000).toString("base64"), headers: { own: key } };
    });
    await client.producer().sendMany(name, records);
    const read = (topic: string) => collect(client.consumer(toTheEnd).subscribe(topic), contentOf);
    const fail = () => Promise.reject(new NonRetriableError(randomBytes(700).toString("base64")));
    const options = { deadLetter, onError() {} };
    await using consumer = client.consumer({ group, ...toTheEnd });
    await using queue = client.queue(name, { group });
    if (writer === "plain") await consumer.run(name, fail, options);
    else if (writer === "queue") void queue.run(fail, { ...options, concurrency: 1 });
    else await consumer.run(name, fail, { ...options, transactionalId: group });
    await expect.poll(() => read(deadLetter), { timeout: 30_000 }).toHaveLength(2);
    // On Sordini, a broker writes a queue's letters, so its worker cannot warn.
    const isWarned = warnings.some((each) => each.includes("only a reference to its record"));
    expect(isWarned).toBe(writer !== "queue" || isKafka);
    const sent = records.map(({ key, value }) => ({ key, value, own: key }));
    return { sent, read };
  }

  test.skipIf(writer === "queue" && lacksQueues)(
    "refers to a record that does not fit, and a redrive sends only that very record",
    async () => {
      await using cluster = await startCluster({ brokers: 1 });
      const warnings: string[] = [];
      const warn = (_: object, message: string) => void warnings.push(message);
      const logger = { debug() {}, info() {}, warn, error() {} };
      await using client = new Client({ bootstrap: cluster.bootstrap, logger });
      const admin = client.admin();
      const { sent, read } = await failLarge(client, warnings);
      expect(await read(deadLetter)).toEqual([
        { key: `${name}-0@0`, value: "" },
        { key: `${name}-0@1`, value: "" },
      ]);

      await admin.createTopics([{ name: `${name}-other` }]);
      const elsewhere = redrive(client, { topic: deadLetter, to: `${name}-other` });
      await expect(elsewhere).rejects.toThrow("can return only to its original topic");
      const groups = [{ group, topic: name, count: 2 }];
      const summary = await redrive(client, source);
      expect(summary).toMatchObject({ groups, skipped: 0 });
      await expect.poll(() => read(name)).toEqual([...sent, ...sent]);

      // The topic now has another record at the first offset, and none at the second.
      await admin.deleteGroups([summary.group]);
      await admin.deleteTopics([name]);
      await admin.createTopics([{ name, partitions: 1 }]);
      await client.producer().send(name, { key: "a", value: "new" });
      await expect(redrive(client, { ...source, allGroups: true })).rejects.toThrow('"skip"');
      const skipping = redrive(client, { ...source, unmatched: "skip" });
      expect(await skipping).toMatchObject({ destinations: [], unmatched: 2 });
    },
  );
});
