// A visit uses a new name for a topic, a group and a transactional id. Only the topic is deleted,
// so the group, the transactional id and the producer ids must expire.

import assert from "node:assert/strict";
import { type Admin, Client } from "@sordini/client";
import { commit } from "../../restore/load.ts";
import { deadTopic } from "../../workloads/queues/jobs.ts";
import { numbered, visits } from "../topics.ts";
import { type Context, resultMsMax } from "./context.ts";
import { Sequences } from "./sequences.ts";

const keys = ["a", "b", "c", "d"];
const recordCount = 2 * keys.length;

export async function runVisits(context: Context): Promise<void> {
  const { client, access, log } = context;
  const admin = client.admin();
  await log.every(14_000, "A visit", async (round) => {
    const name = `visit-${round}`;
    await admin.createTopics([{ name, partitions: 2 }]);
    // Half of the visits use the long-lived client, which must forget them too.
    await using tenant = round % 2 === 0 ? new Client(access.tenant) : null;
    await log.attempt(name, async () => {
      await write(tenant ?? client, name);
      await read({ ...context, client: tenant ?? client }, name);
      if (round % 4 === 1) await readAsQueue(client, name);
    });
    await admin.deleteTopics([name]);
    log.count("temporary topics");
  });
}

async function write(client: Client, name: string): Promise<void> {
  const topic = numbered(name);
  await using producer = client.producer();
  await Promise.all(keys.map((key) => producer.send(topic, { key, value: { number: 0 } })));
  await using transactional = client.producer({ transactionalId: name });
  const tx = await transactional.transaction();
  await Promise.all([
    ...keys.map((key) => tx.send(topic, { key, value: { number: 1 } })),
    tx.send(visits, { key: name, value: { number: 0 } }),
  ]);
  assert(await commit(tx), "The transaction was aborted");
}

/** The group also reads a topic that stays, so that it has an offset left to expire. */
async function read({ client, log }: Context, name: string): Promise<void> {
  const sequences = new Sequences(log);
  const isolation = "read_committed";
  await using consumer = client.consumer({ group: name, from: "earliest", isolation });
  using _deadline = setTimeout(() => void consumer.close(), resultMsMax);
  await consumer.run([numbered(name), visits], (record) => {
    if (record.topic === name || record.key === name) sequences.check(record);
    if (sequences.count === recordCount + 1) void consumer.close();
  });
  assert.equal(sequences.count, recordCount + 1);
}

async function readAsQueue(client: Client, name: string): Promise<void> {
  const group = `${name}.queue`;
  const jobs: string[] = [];
  const queue = client.queue(numbered(name), { group });
  using _deadline = setTimeout(() => void queue.close(), resultMsMax);
  await queue.run(
    ({ key, value }) => {
      if (jobs.push(`${key}${value?.number}`) === recordCount) void queue.close();
    },
    { concurrency: recordCount, deadLetter: deadTopic.name },
  );
  await queue.close();
  await deleteQueue(client.admin(), group);
  const expected = keys.flatMap((key) => [`${key}0`, `${key}1`]);
  assert.deepEqual(jobs.sort(), expected);
}

/** As in Kafka, the configs of a group stay in the metadata when the group is deleted. */
async function deleteQueue(admin: Admin, name: string): Promise<void> {
  await admin.deleteGroups([name]);
  const resource = { type: "group", name } as const;
  const entries = (await admin.describeConfigs([resource])).flatMap((each) => each.entries);
  const own = entries.filter(({ source }) => source === "group");
  await admin.alterConfigs(own.map(({ key }) => ({ resource, key, value: null })));
}
