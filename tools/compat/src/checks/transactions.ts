import type { TransactionResult } from "@sordini/model";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { until } from "@sordini/toolkit/until";
import type { Adapter } from "../adapter.ts";
import {
  assertEqual,
  type Check,
  type CheckContext,
  coordinatorOf,
  createTopic,
  invoke,
} from "./context.ts";
import { DisconnectingProxy } from "./disconnecting-proxy.ts";

const partitions = 3;

/** The checks of a transaction whose producer loses its connection to the coordinator. */
export const transactionFailoverChecks: readonly Check[] = [
  {
    name: "Transaction commit on a new connection",
    async run({ openAnother, topic }) {
      const proxy = new DisconnectingProxy();
      await using cluster = await startCluster({ brokers: 1, proxy: (each) => proxy.add(each) });
      await using sordini = new Client({ bootstrap: cluster.bootstrap });
      const admin = sordini.admin();
      await admin.createTopics([{ name: topic, partitions }]);
      const adapter = await openAnother({ bootstrap: cluster.bootstrap });
      await using _closing = { [Symbol.asyncDispose]: () => adapter.close() };
      const values = await beginAndSend(adapter, topic, "interrupted");
      proxy.disconnect();
      await end(adapter, "commit");
      await assertCommitted({ sordini, topic }, values);
    },
  },
  {
    name: "Transaction commit across a coordinator failover",
    async run(context) {
      const { adapter, cluster, topic } = context;
      await createTopic(context, partitions);
      const interrupted = await beginAndSend(adapter, topic, "interrupted");
      const coordinator = cluster.node(await coordinatorOf(context, "__transaction_state", topic));
      await coordinator.kill();
      try {
        await until(
          () => "another broker is the coordinator",
          async () => {
            const successor = await coordinatorOf(context, "__transaction_state", topic);
            return successor !== -1 && successor !== coordinator.nodeId;
          },
        );
        await end(adapter, "commit");
        await assertCommitted(context, interrupted);
      } finally {
        await coordinator.start();
      }
    },
  },
];

export const transactionChecks: readonly Check[] = [
  {
    name: "Transaction commit and abort",
    async run(context) {
      const { adapter, topic } = context;
      await createTopic(context, partitions);
      const committed: string[] = [];
      for (const [index, result] of (["commit", "abort", "commit"] as const).entries()) {
        const values = await beginAndSend(adapter, topic, `${result} ${index}`);
        await end(adapter, result);
        if (result === "commit") committed.push(...values);
      }
      await assertCommitted(context, committed);
    },
  },
  {
    name: "Transaction isolation (read_committed)",
    async run(context) {
      const { sordini, topic } = context;
      await createTopic(context, 1);
      await using aborting = sordini.producer({ transactionalId: `${topic}-aborting` });
      await using committing = sordini.producer({ transactionalId: `${topic}-committing` });
      await using aborted = await aborting.transaction();
      await using committed = await committing.transaction();
      for (const part of ["first", "second"]) {
        await aborted.send(topic, { value: `aborted, ${part}` });
        await committed.send(topic, { value: part });
      }
      await committed.commit();
      await aborted.abort();
      await using next = await aborting.transaction();
      await next.send(topic, { value: "third" });
      await next.commit();
      const request = { topic, partition: 0, from: { offset: 0 }, count: 3 };
      const found = await invoke(context, "read", { ...request, isolation: "read_committed" });
      assertEqual(
        found.map(({ value }) => value),
        ["first", "second", "third"],
      );
    },
  },
  {
    name: "Transaction fencing",
    async run(context) {
      const { adapter: zombie, topic } = context;
      await createTopic(context, partitions);
      await beginAndSend(zombie, topic, "zombie");
      const successor = await context.openAnother();
      const values = await beginAndSend(successor, topic, "successor");
      const outcome = await end(zombie, "commit").then(() => "success", String);
      if (!/fence|epoch/i.test(outcome)) throw new Error(`The fenced commit ended in ${outcome}`);
      await end(successor, "commit");
      await assertCommitted(context, values);
    },
  },
  {
    name: "Transaction with consumer offsets",
    async run(context) {
      const { sordini, admin, topic } = context;
      const [input, group] = [`${topic}-input`, `${topic}-group`];
      await createTopic(context, partitions);
      await admin.createTopics([{ name: input, partitions: 1, replicationFactor: 3 }]);
      await using producer = sordini.producer();
      const transform = (result: TransactionResult) => {
        const request = { transactionalId: topic, group, input, topic, result };
        return invoke(context, "transform", { ...request, count: keys.length });
      };
      // Each call starts a new member, which continues from the group's committed offset.
      await producer.sendMany(input, recordsNamed("first"));
      await transform("abort");
      await transform("commit");
      await producer.sendMany(input, recordsNamed("second"));
      await transform("commit");
      await assertCommitted(context, ["first", "second"].flatMap(valuesNamed));
      await until(
        () => "the group's offset is at the end of the input",
        async () => (await admin.listGroupOffsets(group))[0]?.offset === 2 * keys.length,
      );
    },
  },
];

/** Every partitioner spreads these keys over all partitions. */
const keys = "abcdefghijkl".split("");

function valuesNamed(name: string): string[] {
  return keys.map((key) => `${name}, ${key}`);
}

function recordsNamed(name: string) {
  return keys.map((key) => ({ key, value: `${name}, ${key}` }));
}

/** Begins a transaction whose id is the topic's name, and returns the values that it has sent. */
async function beginAndSend(adapter: Adapter, topic: string, name: string): Promise<string[]> {
  await invoke({ adapter }, "beginTransaction", { transactionalId: topic });
  await invoke({ adapter }, "sendInTransaction", { topic, records: recordsNamed(name) });
  return valuesNamed(name);
}

function end(adapter: Adapter, result: TransactionResult): Promise<null> {
  return invoke({ adapter }, "endTransaction", { result });
}

/**
 * Throws unless exactly these values are committed. It appends a tombstone to each partition and
 * reads up to it, which succeeds only once every earlier transaction has its marker.
 */
async function assertCommitted(
  { sordini, topic }: Pick<CheckContext, "sordini" | "topic">,
  expected: readonly string[],
): Promise<void> {
  await using producer = sordini.producer();
  const ends = Array.from({ length: partitions }, (_, partition) => ({ partition, value: null }));
  await producer.sendMany(topic, ends);
  await using consumer = sordini.consumer({ from: "earliest" });
  const values: string[] = [];
  let remaining = partitions;
  for await (const { value } of consumer.subscribe([topic])) {
    if (value !== null) values.push(Buffer.from(value).toString());
    else if (--remaining === 0) break;
  }
  assertEqual(values.toSorted(), expected.toSorted(), "The list of committed values");
}
