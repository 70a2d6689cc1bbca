import { describe, expectTypeOf, test } from "vitest";
import {
  type ClientApi,
  type ConsumedBatch,
  type ConsumedRecord,
  type Consumer,
  type Job,
  json,
  type OutgoingRecord,
  type Producer,
  type RecordFor,
  type StandardSchema,
  string,
  type Topic,
} from "../src/index.ts";

interface OrderInput {
  id: string;
  placedAt: string;
}
interface Order {
  id: string;
  placedAt: Date;
}
declare const orderSchema: StandardSchema<OrderInput, Order>;
declare const client: ClientApi;
declare const producer: Producer;
declare const consumer: Consumer;
const orders = { name: "orders", key: string, value: null as unknown as OrderSerde } as const;
type OrderSerde = ReturnType<typeof orderSerde>;
function orderSerde() {
  return json(orderSchema);
}

// Never called: the compiler is the test.
async function typed() {
  const metadata = await producer.send(orders, {
    key: "u1",
    value: { id: "1", placedAt: "today" },
  });
  expectTypeOf(metadata.offset).toEqualTypeOf<number>();
  await producer.send(orders, { key: null, value: null });
  // @ts-expect-error an order has an id
  await producer.send(orders, { value: { placedAt: "today" } });
  // @ts-expect-error the key is text
  await producer.send(orders, { key: 7, value: null });
  await producer.send("plain", { key: new Uint8Array(1), value: "text" });
  // @ts-expect-error a plain topic takes bytes and text
  await producer.send("plain", { value: { id: "1" } });

  type Typed = ConsumedRecord<string, Order, "orders">;
  type Plain = ConsumedRecord<Uint8Array, Uint8Array, "plain">;
  const both = consumer.subscribe([orders, "plain"]);
  expectTypeOf(both).toEqualTypeOf<AsyncIterableIterator<Typed | Plain>>();
  const one = consumer.subscribe([{ topic: orders, partition: 0, from: 5 }]);
  expectTypeOf(one).toEqualTypeOf<AsyncIterableIterator<Typed>>();
  const batches = consumer.batches(["plain"]);
  expectTypeOf(batches).toEqualTypeOf<AsyncIterableIterator<ConsumedBatch<Plain>>>();
  for await (const { value } of one) expectTypeOf(value).toEqualTypeOf<Order | null>();
  for await (const record of both) {
    if (record.topic === "orders") expectTypeOf(record.value).toEqualTypeOf<Order | null>();
  }
  expectTypeOf(consumer.subscribe("plain")).toEqualTypeOf<AsyncIterableIterator<Plain>>();
  expectTypeOf(consumer.subscribe(/^o/)).toEqualTypeOf<AsyncIterableIterator<ConsumedRecord>>();
  await consumer.run(orders, (record) => expectTypeOf(record).toEqualTypeOf<Typed>());
}

interface Audited extends OutgoingRecord {
  readonly value: string;
}

function sendTo<T extends Topic>(topic: T, record: RecordFor<T>) {
  return producer.send(topic, record);
}

async function forwarded(record: ConsumedRecord, job: Job, partition: number) {
  const { key, value } = record;
  const fake: ConsumedRecord = { ...record, partition: 0 };
  const own: [Audited, RecordFor<"plain">] = [
    { value: "a", partition },
    { value, partition },
  ];
  await producer.sendMany("plain", [record, fake, job, ...own]);
  await sendTo("plain", record);
  await producer.send("plain", { ...record, key: "other" });
  await producer.send("plain", { ...record, partition: undefined });
  await producer.send("plain", { key, value, partition });
  await producer.send("plain", { key, value, partition: record.partition });
  await client.queue("plain").add({ ...job, key });

  const changed = { ...record, key, partition };
  // @ts-expect-error a spread cannot choose a partition
  await producer.send("plain", { ...record, partition: 0 });
  // @ts-expect-error nor in a list
  await producer.sendMany("plain", [changed]);
  // @ts-expect-error nor without waiting
  producer.enqueue("plain", changed, () => {});
  // @ts-expect-error nor for later
  await client.encode("plain", changed);
  // @ts-expect-error nor for a job
  await client.queue("plain").add({ ...job, partition });
  const transaction = await client.producer({ transactionalId: "t" }).transaction();
  // @ts-expect-error nor in a transaction
  await transaction.send("plain", changed);
  // @ts-expect-error nor in a transactional run
  await consumer.run("plain", (_, { tx }) => tx.send("plain", changed), { transactionalId: "t" });
}

async function transactional() {
  expectTypeOf(client.producer({ lingerMs: 1 })).toEqualTypeOf<Producer>();
  const inTransactions = client.producer({ transactionalId: "t" });
  // @ts-expect-error a send needs a transaction
  await inTransactions.send("plain", { value: "text" });
  // @ts-expect-error a transaction needs all in-sync replicas
  client.producer({ transactionalId: "t", acks: 1 });
  await using tx = await inTransactions.transaction();
  // @ts-expect-error an order has an id
  await tx.send(orders, { value: { placedAt: "today" } });

  await consumer.run(
    orders,
    (record, context) => {
      expectTypeOf(record.value).toEqualTypeOf<Order | null>();
      expectTypeOf<keyof typeof context.tx>().toEqualTypeOf<"send" | "sendMany">();
    },
    { transactionalId: "t" },
  );
  await consumer.run(orders, (_, context) => expectTypeOf(context).not.toHaveProperty("tx"), {});
}

test("only a transaction can send transactional records, and a handler cannot end it", () => {
  expectTypeOf(transactional).toBeFunction();
});

describe("types follow the topic's definition", () => {
  test("on both sides, with null for tombstones", () => {
    expectTypeOf(typed).toBeFunction();
  });
});

test("a spread of a consumed record cannot choose a partition", () => {
  expectTypeOf(forwarded).toBeFunction();
});
