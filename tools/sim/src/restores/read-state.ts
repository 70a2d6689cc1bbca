// Reads a cluster as its applications would, through the SDK.

import { InvariantViolation } from "../checkers/cluster-view.ts";
import type { State } from "../checkers/one-instant.ts";
import type { Load, SdkClient } from "./load.ts";
import {
  consumed,
  itemOf,
  offsetItemOf,
  queueGroup,
  schemaItemOf,
  type TextTopic,
  topics,
} from "./topics.ts";

const { events, balances, prices, tiered, trimmed, jobs, deadJobs, reminders } = topics;

/** Returns the state of a restored cluster. This drains its queue and its schedule. */
export async function readState(client: SdkClient, load: Load): Promise<State> {
  const state = new Map<string, string>();
  for (const topic of [events, balances, prices, tiered, trimmed]) {
    for (const { key, value, partition, offset } of await readTopic(client, topic)) {
      if (value === null) state.delete(itemOf(topic, key));
      else state.set(itemOf(topic, key), value);
      const position = `${partition}:${offset}`;
      const original = load.positions.get(value ?? "") ?? position;
      if (position === original) continue;
      const text = `${itemOf(topic, key)} was written at ${original} and restored at ${position}`;
      throw new InvariantViolation("I99", text);
    }
  }
  for (const { group } of await client.admin.listGroups()) {
    if (group === queueGroup) continue;
    for (const { topic, offset } of await client.admin.listGroupOffsets(group)) {
      if (topic === consumed.topic) state.set(offsetItemOf(group), `${offset}`);
    }
  }
  for (const { subject, schema, id } of await client.sdk.schemaRegistry().listSchemas()) {
    state.set(schemaItemOf(subject), schema);
    const original = load.schemaIds.get(subject) ?? id;
    if (id === original) continue;
    const text = `the ${schemaItemOf(subject)} had the id ${original} and was restored with ${id}`;
    throw new InvariantViolation("I101", text);
  }
  for (const key of await drainJobs(client)) state.set(itemOf(jobs, key), `${key}`);
  for (const key of await drainSchedule(client, load)) state.set(itemOf(reminders, key), `${key}`);
  return state;
}

/** Returns the committed records that a topic has now. */
export async function readTopic({ sdk }: SdkClient, topic: TextTopic) {
  const options = { from: "earliest", isolation: "read_committed", stopAtEnd: true } as const;
  await using consumer = sdk.consumer(options);
  const records = [];
  for await (const record of consumer.subscribe(topic)) records.push(record);
  return records;
}

/** Returns the keys of the jobs that the queue delivers, and those of its dead letters. */
async function drainJobs(client: SdkClient) {
  const keys: (string | null)[] = [];
  const queue = client.sdk.queue(jobs, { group: queueGroup });
  const running = queue.run(({ key }) => void keys.push(key), { concurrency: 50 });
  do await client.process.sleep(200);
  while ((await client.admin.describeQueue(queueGroup, { topics: [jobs.name] })).unfinished !== 0);
  await queue.close();
  await running;
  return [...keys, ...(await readTopic(client, deadJobs)).map(({ key }) => key)];
}

/** Returns the keys of the records that are delivered, or are still there to be cancelled. */
async function drainSchedule(client: SdkClient, { distantIds }: Load) {
  await using queue = client.sdk.queue(reminders, { group: "reminded" });
  const wasScheduled = await Promise.all(distantIds.map((id) => queue.cancel(id)));
  while ((await queue.counts()).scheduled > 0) await client.process.sleep(100);
  const delivered = (await readTopic(client, reminders)).map(({ key }) => key);
  const twice = delivered.find((key, index) => delivered.indexOf(key) !== index);
  if (twice !== undefined) throw new InvariantViolation("I120", `${twice} was appended twice`);
  const added = await Promise.all(delivered.map((id) => queue.add({ value: "" }, { id: `${id}` })));
  const forgotten = added.find(({ isDuplicate }) => !isDuplicate);
  if (forgotten) throw new InvariantViolation("I121", `the id ${forgotten.id} was not restored`);
  const early = distantIds.find((id) => delivered.includes(id));
  if (early !== undefined) throw new InvariantViolation("I91", `${early} was delivered early`);
  return [...delivered, ...distantIds.filter((_, index) => wasScheduled[index])];
}
