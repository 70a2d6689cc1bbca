import { tracingChannel } from "node:diagnostics_channel";
import { startCluster } from "@sordini/compat/test-cluster";
import { expect, onTestFinished, test } from "vitest";
import { Client, TransactionAbortedError, type TransactionEvent } from "../../src/index.ts";

test("outcomes and rebalances are reported, and empty transactions are not", async () => {
  const settings = {
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
  };
  await using cluster = await startCluster({ brokers: 1, settings });
  const messages: string[] = [];
  const log = (_: object, message: string): void => void messages.push(message);
  const logger = { debug: log, info: log, warn: log };
  await using client = new Client({ bootstrap: cluster.bootstrap, logger });
  const ended: TransactionEvent[] = [];
  const onEnd = (event: unknown): void => void ended.push(event as TransactionEvent);
  const { asyncEnd } = tracingChannel("sordini:transaction");
  asyncEnd.subscribe(onEnd);
  onTestFinished(() => asyncEnd.unsubscribe(onEnd));
  await client.admin().createTopics([{ name: "t" }]);

  const producer = client.producer({ transactionalId: "a" });
  await (await producer.transaction()).commit();
  for (const end of ["commit", "abort"] as const) {
    await using tx = await producer.transaction();
    await tx.send("t", { value: end });
    await tx[end]();
  }
  const consumer = client.consumer({ group: "g", from: "earliest", stopAtEnd: true });
  await consumer.run("t", () => {});

  expect(ended).toEqual([
    { transactionalId: "a", result: "committed" },
    { transactionalId: "a", result: "aborted", error: expect.any(TransactionAbortedError) },
  ]);
  expect(messages.filter((message) => /^(A transaction|Partitions)/.test(message))).toEqual([
    "A transaction was committed",
    "A transaction was aborted",
    "Partitions were assigned",
    "Partitions were revoked",
  ]);
});
