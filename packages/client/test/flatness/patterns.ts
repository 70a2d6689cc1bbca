import assert from "node:assert/strict";
import { Client, json, string } from "../../src/index.ts";
import { avro } from "../../src/serdes/avro.ts";

export interface Use {
  readonly client: Client;
  readonly bootstrap: string;
  /** A topic that starts with one record. */
  readonly name: string;
  /** Differs between uses that run at the same time. */
  readonly id: string;
  readonly index: number;
  /** Lives as long as the process. */
  readonly signal: AbortSignal;
}

interface Pattern {
  /** The number of uses in the full tier. The nightly tier runs 100,000. */
  readonly uses: number;
  readonly concurrency: number;
  readonly run: (use: Use) => Promise<unknown>;
}

const cheap = (run: Pattern["run"], uses = 100_000): Pattern => ({ uses, concurrency: 500, run });
const costly = (run: Pattern["run"], uses = 300): Pattern => ({ uses, concurrency: 20, run });
const typed = (name: string) => ({ name, key: string, value: json<number>() });
const toEnd = { from: "earliest", stopAtEnd: true } as const;

/** The ways in which the READMEs and the guides use the SDK, with everything created inline. */
export const patterns = {
  send: cheap(({ client, name }) => client.producer().send(typed(name), { key: "k", value: 1 })),
  sendWithOptions: cheap(async ({ client, name, signal }) => {
    await using producer = client.producer({ partitioner: () => 0 });
    await producer.sendMany(name, [{ value: "1" }], { signal });
  }),
  sendWithSchema: cheap(
    ({ client, name }) => client.producer().send({ name, value: avro("int") }, { value: 1 }),
    20_000,
  ),
  sendWithChangingOptions: costly(({ client, name, index }) =>
    client.producer({ deliveryTimeoutMs: 120_000 + index }).send(name, { value: "1" }),
  ),
  addJob: cheap(({ client, name }) => client.queue(name, { group: name }).add({ value: "1" })),
  addDelayedJob: cheap(
    ({ client, name, id, signal }) =>
      client.queue(name, { group: name }).add({ value: "1" }, { id, delayMs: 3_600_000, signal }),
    20_000,
  ),
  admin: costly(
    ({ client, name }) => client.admin().createTopics([{ name }], { ifNotExists: true }),
    2_000,
  ),
  registry: costly(({ client, signal }) => client.schemaRegistry().listSubjects({ signal }), 4_000),
  transaction: costly(async ({ client, name, id }) => {
    await using tx = await client.producer({ transactionalId: id }).transaction();
    await tx.send(name, { value: "1" });
    await tx.commit();
  }),
  run: costly(({ client, name, id, signal }) =>
    client.consumer({ ...toEnd, group: id }).run(typed(name), () => {}, { signal }),
  ),
  subscribe: costly(async ({ client, name, id, signal }) => {
    const consumer = client.consumer({ ...toEnd, group: id, autoCommitMs: 1_000 });
    for await (const { value } of consumer.subscribe(typed(name), { signal }))
      assert.equal(value, 1);
  }),
  worker: costly(async ({ client, name }) => {
    const queue = client.queue(name, { group: name });
    const done = new AbortController();
    const { signal } = done;
    // A stopping worker may finish a second job, so each adds spare ones for the others.
    await queue.addMany([{ value: "1" }, { value: "2" }, { value: "3" }]);
    await queue
      .run(() => done.abort(), { signal })
      .catch((error: unknown) => {
        if (error !== signal.reason) throw error;
      });
  }),
  client: costly(async ({ bootstrap, name }) => {
    await using client = new Client({ bootstrap });
    await client.producer().send(name, { value: "1" });
  }),
};
