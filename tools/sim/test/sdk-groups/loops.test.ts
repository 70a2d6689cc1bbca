import { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { Consumer, ConsumerOptions } from "@sordini/client";
import { concatMap, from, lastValueFrom } from "rxjs";
import { expect, test } from "vitest";
import { type GroupFixture, type Order, orders, withCluster } from "./fixture.ts";

type Save = (record: Order) => Promise<void>;
type Program = (consumer: Consumer, save: Save) => Promise<unknown>;

const count = 50;
const all = Array.from({ length: count }, (_, offset) => offset);

async function loop(records: AsyncIterable<Order>, save: Save): Promise<void> {
  for await (const record of records) await save(record);
}

async function saveAll(records: Iterable<Order>, save: Save): Promise<void> {
  for (const record of records) await save(record);
}

async function* passOn(records: AsyncIterable<Order>) {
  for await (const record of records) yield record;
}

const withHandlers: Record<string, Program> = {
  run: (consumer, save) => consumer.run(orders, save),
  runBatches: (consumer, save) =>
    consumer.runBatches(orders, ({ records }) => saveAll(records, save)),
};

const finishingEach: Record<string, Program> = {
  "a plain loop": (consumer, save) => loop(consumer.subscribe(orders), save),
  "a loop over batches": async (consumer, save) => {
    for await (const batch of consumer.batches(orders)) await saveAll(batch, save);
  },
  "a generator before a loop": (consumer, save) => loop(passOn(consumer.subscribe(orders)), save),
  "a piped generator that saves before it yields": (consumer, save) =>
    pipeline(
      consumer.subscribe(orders),
      async function* (records) {
        for await (const record of records) {
          await save(record);
          yield `saved ${record.offset}\n`;
        }
      },
      new Writable({ write: (_line, _encoding, done) => done() }),
    ),
};

const readingAhead: Record<string, Program> = {
  "a buffer of 20": async (consumer, save) => {
    const buffer: Order[] = [];
    for await (const record of consumer.subscribe(orders)) {
      if (buffer.push(record) === 20) await saveAll(buffer.splice(0), save);
    }
    await saveAll(buffer, save);
  },
  "Array.fromAsync": async (consumer, save) =>
    saveAll(await Array.fromAsync(consumer.subscribe(orders)), save),
  RxJS: (consumer, save) => lastValueFrom(from(consumer.subscribe(orders)).pipe(concatMap(save))),
  "a stream": (consumer, save) => {
    const write = (record: Order, _encoding: string, done: (error?: Error) => void): void =>
      void save(record).then(() => done(), done);
    return pipeline(consumer.subscribe(orders), passOn, new Writable({ objectMode: true, write }));
  },
};

/** Runs a program whose database fails at the sixth record, and then runs it again. */
async function failAndRestart(fixture: GroupFixture, program: Program, options: ConsumerOptions) {
  await fixture.send(count);
  const saved = new Set<number>();
  const start = async (failingOffset?: number): Promise<void> => {
    const { consumer, process } = fixture.service({ stopAtEnd: true, ...options });
    await using _ = consumer;
    await program(consumer, async ({ topic, partition, offset }) => {
      await process.sleep(300);
      if (offset === failingOffset) throw new Error("The database is down");
      saved.add(offset);
      if (options.autoCommitMs !== false) return;
      await consumer.commit([{ topic, partition, offset: offset + 1 }]);
    });
  };
  await expect(start(5)).rejects.toThrow("The database is down");
  expect((await fixture.committed())[0]).toBeLessThanOrEqual(5);
  await start();
  expect([[...saved], await fixture.committed()]).toEqual([all, [count]]);
}

test(
  "a group refuses a loop without autoCommitMs before it joins, and can run afterwards",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer, hookCalls } = fixture.service({ stopAtEnd: true });
    const forms = /consumer\.run\(.*autoCommitMs: 1000 .*autoCommitMs: false .*consumer\.commit\(/s;
    const refusal = { code: "INVALID_CONFIG", message: expect.stringMatching(forms) };
    expect(() => consumer.subscribe(orders)).toThrow(expect.objectContaining(refusal));
    expect(() => consumer.batches(orders)).toThrow(expect.objectContaining(refusal));
    await fixture.process.sleep(5_000);
    expect([hookCalls, await fixture.sdk.admin().listGroups()]).toEqual([[], []]);
    await consumer.run(orders, ({ value }) => fixture.seen.push(value));
    expect(fixture.seen).toEqual(["0", "1", "2"]);
  }),
);

test(
  "a loop whose offsets the application stores needs no autoCommitMs",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer } = fixture.service({ stopAtEnd: true, startAt: () => 0 });
    expect(await Array.fromAsync(consumer.subscribe(orders))).toHaveLength(3);
    expect(await Array.fromAsync(consumer.subscribe(orders))).toHaveLength(3);
  }),
);

test.each(Object.entries(withHandlers))("%s saves every record by default", (_, program) =>
  withCluster(1, (fixture) => failAndRestart(fixture, program, {}))(),
);

test.each(Object.entries(finishingEach))("%s saves every record with a number", (_, program) =>
  withCluster(1, (fixture) => failAndRestart(fixture, program, { autoCommitMs: 1_000 }))(),
);

test.each(Object.entries({ ...finishingEach, ...readingAhead }))(
  "%s saves every record with its own commits",
  (_, program) =>
    withCluster(1, (fixture) => failAndRestart(fixture, program, { autoCommitMs: false }))(),
);

test(
  "after a loop, a commit is only for its partitions, and needs an empty group",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer } = fixture.service({ stopAtEnd: true, autoCommitMs: false });
    const next = (offset: number, partition = 0) => [{ topic: orders.name, partition, offset }];
    await Array.fromAsync(consumer.subscribe(orders));
    await expect(consumer.commit()).rejects.toThrow("use commit([{ topic, partition, offset");
    await expect(consumer.commit(next(1, 7))).rejects.toThrow("orders-7: it is not assigned");
    await consumer.commit(next(1));

    const other = fixture.reader();
    await fixture.until(() => fixture.seen.length === 2);
    await expect(consumer.commit(next(2))).rejects.toMatchObject({ code: "NON_EMPTY_GROUP" });
    await other.consumer.close();
    await consumer.close();
    await expect(consumer.commit(next(2))).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
    expect([fixture.seen, await fixture.committed()]).toEqual([["1", "2"], [3]]);
  }),
);

test(
  "a commit after a loop neither rewinds another member nor undoes a reset",
  withCluster(1, async (fixture) => {
    await fixture.send(5);
    const { consumer } = fixture.service({ stopAtEnd: true, autoCommitMs: false });
    const next = (offset: number) => [{ topic: orders.name, partition: 0, offset }];
    await Array.fromAsync(consumer.subscribe(orders));
    await Promise.all([1, 2, 3].map((offset) => consumer.commit(next(offset))));
    expect(await fixture.committed()).toEqual([3]);
    await fixture.reader({ stopAtEnd: true }).ended;
    await expect(consumer.commit(next(4))).rejects.toThrow("has moved from 3 to 5");
    const admin = fixture.sdk.admin();
    const [group] = await admin.listGroups();
    await admin.resetGroupOffsets(group!.group, { topics: [orders.name], to: "earliest" });
    await expect(consumer.commit(next(4))).rejects.toThrow("has moved from 3 to 0");
    expect(await fixture.committed()).toEqual([0]);
  }),
);

test(
  "a commit after a loop skips no record of a recreated topic",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer } = fixture.service({ stopAtEnd: true, autoCommitMs: false });
    await Array.fromAsync(consumer.subscribe(orders));
    await fixture.sdk.admin().deleteTopics([orders.name]);
    await fixture.create(orders.name);
    await fixture.send(4);
    await consumer.commit([{ topic: orders.name, partition: 0, offset: 3 }]);
    await fixture.reader({ stopAtEnd: true }).ended;
    expect(fixture.seen).toEqual(["3", "4", "5", "6"]);
  }),
);

test.each(["consumer", "classic"] as const)(
  "with the %s protocol, a commit succeeds at any moment of the loop's end",
  (groupProtocol) =>
    withCluster(
      1,
      async (fixture) => {
        for (let steps = 0; steps < 40; steps += 2) {
          await fixture.send(1);
          const { consumer } = fixture.service({ groupProtocol, autoCommitMs: false });
          const records = consumer.subscribe(orders);
          const offset = (await records.next()).value.offset + 1;
          const ended = records.return?.();
          for (let step = 0; step < steps; step++) await Promise.resolve();
          await Promise.all([
            consumer.commit([{ topic: orders.name, partition: 0, offset }]),
            ended,
          ]);
          expect(await fixture.committed()).toEqual([steps / 2 + 1]);
        }
      },
      300_000,
    )(),
);

test(
  "a buffer that onRevoked saves and commits repeats nothing beside another member",
  withCluster(2, async (fixture) => {
    await fixture.send(10);
    const buffer: Order[] = [];
    const onRevoked = async (): Promise<void> => {
      for (const { topic, partition, offset, value } of buffer.splice(0)) {
        fixture.seen.push(value);
        await consumer.commit([{ topic, partition, offset: offset + 1 }]);
      }
    };
    const { consumer } = fixture.service({ autoCommitMs: false, onRevoked });
    const ended = loop(consumer.subscribe(orders), async (record) => void buffer.push(record));
    await fixture.until(() => buffer.length === 10);
    const other = fixture.reader();
    await fixture.untilEachHas(1, other);
    await Promise.all([consumer.close(), ended]);
    await fixture.untilEachHas(2, other);
    expect([fixture.seen.length, await fixture.committed()]).toEqual([10, [5, 5]]);
  }),
);
