import { invoke, type Check, assertEqual, recordsOf, type CheckContext } from "./context.ts";

async function create(context: CheckContext, partitions: number): Promise<void> {
  const { topic } = context;
  await invoke(context, "createTopic", { topic, partitions, replicationFactor: 3 });
}

export const adminChecks: readonly Check[] = [
  {
    name: "Create, describe, expand and delete topics",
    async run(context) {
      const { topic, admin } = context;
      await create(context, 3);
      assertEqual(await invoke(context, "countPartitions", { topic }), 3);
      await invoke(context, "addPartitions", { topic, partitions: 5 });
      const [described] = await admin.describeTopics([topic]);
      assertEqual(described?.partitions.length, 5);
      await invoke(context, "deleteTopic", { topic });
      const topics = await admin.listTopics();
      if (topics.some(({ name }) => name === topic))
        throw new Error("The deleted topic is still listed");
    },
  },
  {
    name: "Errors for existing and unknown topics",
    async run(context) {
      const { topic } = context;
      await create(context, 1);
      await assertRejects("Creating an existing topic", create(context, 1));
      const unknown = { topic: `${topic}-unknown` };
      await assertRejects("Deleting an unknown topic", invoke(context, "deleteTopic", unknown));
    },
  },
  {
    name: "Delete records",
    async run(context) {
      const { topic, sordini, admin } = context;
      await create(context, 1);
      await using producer = sordini.producer();
      await producer.sendMany(topic, recordsOf(10));
      await invoke(context, "deleteRecords", { topic, partition: 0, offset: 7 });
      const [listed] = await admin.listOffsets([{ topic, partition: 0 }], "earliest");
      assertEqual(listed?.offset, 7);
    },
  },
  {
    name: "Alter and describe topic configs",
    async run(context) {
      const { topic } = context;
      await create(context, 1);
      const name = "retention.ms";
      await invoke(context, "setConfig", { topic, name, value: "86400000" });
      assertEqual(await invoke(context, "getConfig", { topic, name }), "86400000");
    },
  },
  {
    name: "List brokers",
    async run(context) {
      const brokers = await invoke(context, "listBrokers", {});
      assertEqual(
        brokers.toSorted((a, b) => a - b),
        [1, 2, 3],
      );
    },
  },
];

async function assertRejects(action: string, call: Promise<unknown>): Promise<void> {
  const [{ status }] = await Promise.allSettled([call]);
  if (status === "fulfilled") throw new Error(`${action} succeeded, but should have failed`);
}
