import { schemasTopic } from "@sordini/model/schemas";
import { Client } from "@sordini/client";
import { type NodeProcess, startCluster } from "@sordini/testing";
import { expect, test, vi } from "vitest";
import { avroRecord, restClient } from "./support.ts";

const killCount = 3;
/** The registrations that must be acknowledged between two faults. */
const registrationsPerPhase = 60;
const patience = { timeout: 60_000 };

interface Registration {
  readonly subject: string;
  readonly schema: string;
  readonly id: number;
}

test("registering on three nodes while the leader is killed gives each schema one id", async () => {
  await using cluster = await startCluster({ brokers: 3, http: true });
  await using client = new Client(cluster.clientOptions);
  const acknowledged: Registration[] = [];
  const done = new AbortController();

  // Each node has two writers with different schemas, and all nodes use the same ones under their
  // own subjects. A new schema therefore races against itself and against another new one.
  const write = async (node: NodeProcess, parity: number) => {
    while (!done.signal.aborted) {
      const round = Math.floor(acknowledged.length / 6);
      const schema = avroRecord(`Record${round}_${parity}`, "a");
      const subject = `node${node.nodeId}-${round}-${parity}`;
      const id = await register(node, { subject, schema });
      acknowledged.push({ subject, schema, id });
    }
  };
  const writers = Promise.all(cluster.nodes.flatMap((node) => [write(node, 0), write(node, 1)]));
  const progress = async () => {
    const goal = acknowledged.length + registrationsPerPhase;
    const reached = vi.waitUntil(() => acknowledged.length > goal, patience);
    await Promise.race([reached, writers]);
  };
  const partition = async () =>
    (await client.admin().describeTopics([schemasTopic]))[0]?.partitions[0];

  for (let kills = 0; kills < killCount; kills++) {
    await progress();
    await expect.poll(async () => (await partition())?.isr.length, patience).toBe(3);
    const leader = cluster.node((await partition())?.leader ?? -1);
    await leader.kill();
    await progress();
    await leader.start();
  }
  done.abort();
  await writers;

  const pairs = new Set(acknowledged.map(({ id, schema }) => `${id} ${schema}`));
  expect(new Set(acknowledged.map(({ schema }) => schema)).size).toBe(pairs.size);
  expect(new Set(acknowledged.map(({ id }) => id)).size).toBe(pairs.size);
  // Every acknowledged registration has survived, and no retry has added a second version.
  const stored = await client.schemaRegistry().listSchemas();
  const lineOf = ({ subject, id, schema }: Registration) => `${subject} ${id} ${schema}`;
  expect(stored.map(lineOf).toSorted()).toEqual([...new Set(acknowledged.map(lineOf))].toSorted());
}, 180_000);

/** Registers a schema through one node, and retries while that node is down or starting. */
async function register(node: NodeProcess, { subject, schema }: Omit<Registration, "id">) {
  const send = restClient(node.httpUrl);
  let response = { status: 503, body: null as unknown };
  const attempt = async () => {
    response = await send(`POST /subjects/${subject}/versions`, { schema });
    return response.status;
  };
  await vi.waitFor(async () => expect(await attempt()).not.toBe(503), patience);
  expect(response).toMatchObject({ status: 200 });
  return (response.body as { id: number }).id;
}
