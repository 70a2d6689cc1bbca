import { ask, type Check, equal, recordsOf, type Surroundings } from "./context.ts";

async function create(surroundings: Surroundings, partitions: number): Promise<void> {
  const { topic } = surroundings;
  await ask(surroundings, "createTopic", { topic, partitions, replicationFactor: 3 });
}

export const administering: readonly Check[] = [
  {
    name: "creates, describes, enlarges and deletes topics",
    async run(surroundings) {
      const { topic, admin } = surroundings;
      await create(surroundings, 3);
      equal(await ask(surroundings, "countPartitions", { topic }), 3);
      await ask(surroundings, "addPartitions", { topic, partitions: 5 });
      const [described] = await admin.describeTopics([topic]);
      equal(described?.partitions.length, 5);
      await ask(surroundings, "deleteTopic", { topic });
      const left = await admin.listTopics();
      if (left.some(({ name }) => name === topic)) throw new Error("the topic is still there");
    },
  },
  {
    name: "is told that a topic exists, or does not",
    async run(surroundings) {
      const { topic } = surroundings;
      await create(surroundings, 1);
      await refused("created twice", create(surroundings, 1));
      const nobody = { topic: `${topic}-nobody` };
      await refused("deleted, which is missing", ask(surroundings, "deleteTopic", nobody));
    },
  },
  {
    name: "deletes records",
    async run(surroundings) {
      const { topic, sordini, admin } = surroundings;
      await create(surroundings, 1);
      await using producer = sordini.producer();
      await producer.sendMany(topic, recordsOf(10));
      await ask(surroundings, "deleteRecords", { topic, partition: 0, offset: 7 });
      const [listed] = await admin.listOffsets([{ topic, partition: 0 }], "earliest");
      equal(listed?.offset, 7);
    },
  },
  {
    name: "changes and shows settings",
    async run(surroundings) {
      const { topic } = surroundings;
      await create(surroundings, 1);
      const name = "retention.ms";
      await ask(surroundings, "setConfig", { topic, name, value: "86400000" });
      equal(await ask(surroundings, "getConfig", { topic, name }), "86400000");
    },
  },
  {
    name: "lists the brokers",
    async run(surroundings) {
      const brokers = await ask(surroundings, "listBrokers", {});
      equal(
        brokers.toSorted((a, b) => a - b),
        [1, 2, 3],
      );
    },
  },
];

async function refused(what: string, call: Promise<unknown>): Promise<void> {
  const isRefused = await call.then(
    () => false,
    () => true,
  );
  if (!isRefused) throw new Error(`a topic could be ${what}`);
}
