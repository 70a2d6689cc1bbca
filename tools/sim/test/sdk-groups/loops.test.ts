import { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { Consumer, ConsumerOptions } from "@sordini/client";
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

test.each(Object.entries(finishingEach))(
  "%s saves every record with its own commits",
  (_, program) =>
    withCluster(1, (fixture) => failAndRestart(fixture, program, { autoCommitMs: false }))(),
);
