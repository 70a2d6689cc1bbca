import { kafkaVersion } from "@sordini/compat/test-cluster";
import { type ClientApi, type ConsumedRecord, json, string } from "../../src/index.ts";

export const lacksQueues = Number.parseFloat(kafkaVersion ?? "Infinity") < 4.2;

let count = 0;

/** Creates a topic of numbers. `open` returns a queue on it, whose group has the topic's name. */
export async function createQueue(client: ClientApi, partitions = 1) {
  const name = `jobs-${++count}`;
  const topic = { name, key: string, value: json<number>() };
  await client.admin().createTopics([{ name, partitions }]);
  return { name, topic, open: (owner = client) => owner.queue(topic, { group: name }) };
}

/** Returns jobs with the values 0, 1 and so on, spread over the partitions. */
export function numbered(length: number, partitions = 1) {
  return Array.from({ length }, (_, value) => ({ value, partition: value % partitions }));
}

/** Returns a group's default dead-letter topic. Only Kafka demands a prefix. */
export function deadLetterTopicOf(group: string): string {
  return kafkaVersion ? `dlq.${group}` : `${group}.dlq`;
}

/** Returns the letters in a group's default dead-letter topic, as text. */
export async function deadLetters(client: ClientApi, group: string) {
  await using consumer = client.consumer({ from: "earliest", stopAtEnd: true });
  const letters = consumer.subscribe({
    name: deadLetterTopicOf(group),
    key: string,
    value: string,
  });
  const described = [];
  for await (const letter of letters) described.push(describeLetter(letter));
  return described;
}

function describeLetter({ key, value, headers }: ConsumedRecord<string, string>) {
  const field = (name: string) => headers.get(`sordini.dead-letter.${name}`);
  const failure = { error: field("error"), message: field("message"), attempts: field("attempts") };
  return { key, value, ...failure, stack: field("stack") };
}

export function forever(): Promise<never> {
  return new Promise(() => {});
}
