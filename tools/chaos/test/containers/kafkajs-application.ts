// compose.docker.test.ts runs this application in a container next to the brokers. It produces one
// record to each of three partitions, consumes them in a group, and prints the result as JSON.
import kafkajs from "kafkajs";

const topic = "from-a-container";
const partitions = [0, 1, 2];
const kafka = new kafkajs.Kafka({
  brokers: process.argv.slice(2),
  logLevel: kafkajs.logLevel.NOTHING,
});

const admin = kafka.admin();
await admin.connect();
await admin.createTopics({ topics: [{ topic, numPartitions: partitions.length }] });
const cluster = await admin.describeCluster();
await admin.disconnect();

const producer = kafka.producer();
await producer.connect();
const messages = partitions.map((partition) => ({ partition, value: `record ${partition}` }));
await producer.send({ topic, acks: -1, messages });
await producer.disconnect();

const consumed: string[] = [];
const hasAll = Promise.withResolvers<void>();
const consumer = kafka.consumer({ groupId: "application", maxWaitTimeInMs: 200 });
await consumer.connect();
await consumer.subscribe({ topic, fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message }) => {
    consumed.push(String(message.value));
    if (consumed.length === messages.length) hasAll.resolve();
  },
});
await hasAll.promise;
await consumer.disconnect();

const brokers = cluster.brokers.map(({ host, port }) => `${host}:${port}`);
process.stdout.write(JSON.stringify({ brokers: brokers.sort(), consumed: consumed.sort() }));
