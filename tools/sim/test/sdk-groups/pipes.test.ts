import stream, { Duplex, PassThrough, Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { expect, test } from "vitest";
import { type Order, orders, withCluster } from "./fixture.ts";

type Records = AsyncIterable<Order>;
type Handle = (record: Order) => void;

// Node's types lack this function.
const compose = Reflect.get(stream, "compose") as (...streams: unknown[]) => Duplex;

const newSink = () => new Writable({ objectMode: true, write: (_item, _encoding, done) => done() });

async function* passOn(records: Records) {
  for await (const record of records) yield record;
}

async function loop(records: Records, handle: Handle): Promise<void> {
  for await (const record of records) handle(record);
}

/** Pipes with the stack traces that an error tracker or a quiet script might configure. */
function pipeWithoutTraces(records: Records): Promise<void> {
  const original = Object.getOwnPropertyDescriptors(Error);
  const changed = { stackTraceLimit: 0, prepareStackTrace: () => "no trace" };
  Object.assign(Error, changed);
  try {
    const piped = pipeline(records, newSink());
    expect([Error.stackTraceLimit, new Error("any").stack]).toEqual([0, "no trace"]);
    return piped;
  } finally {
    Object.defineProperties(Error, original);
  }
}

const readingAhead: Record<string, (records: Records) => Promise<unknown>> = {
  pipeline: (records) => pipeline(records, newSink()),
  "a source function": (records) => pipeline(() => records, newSink()),
  "a generator stage": (records) => pipeline(records, passOn, newSink()),
  "two generator stages": (records) => pipeline(records, passOn, passOn, newSink()),
  "a web sink": (records) => pipeline(records, new WritableStream() as unknown as Writable),
  "Readable.from": (records) => pipeline(Readable.from(records), newSink()),
  "Readable.from a generator": (records) => pipeline(Readable.from(passOn(records)), newSink()),
  "Duplex.from": (records) => pipeline(Duplex.from(records), newSink()),
  compose: (records) => compose(records, new PassThrough({ objectMode: true })).toArray(),
  "ReadableStream.from": (records) => ReadableStream.from(records).pipeTo(new WritableStream()),
  "ReadableStream.from a generator": (records) =>
    ReadableStream.from(passOn(records)).pipeTo(new WritableStream()),
  "changed stack traces": pipeWithoutTraces,
};

const correct: Record<string, (records: Records, handle: Handle) => Promise<unknown>> = {
  "an async function as the only stage": (records, handle) =>
    pipeline(records, (all) => loop(all, handle)),
  "a generator before an async function": (records, handle) =>
    pipeline(records, passOn, (all) => loop(all, handle)),
  "a generator as the last stage": (records, handle) =>
    pipeline(records, async function* (all) {
      for await (const record of all) handle(record);
      yield "done";
    }),
  "a loop in a sink's callback": (records, handle) => {
    const write = (_item: unknown, _encoding: string, done: (error?: Error) => void): void =>
      void loop(records, handle).then(() => done(), done);
    return pipeline(["start"], new Writable({ write }));
  },
  "a loop that a piped generator awaits": (records, handle) =>
    pipeline(async function* () {
      await loop(records, handle);
      yield "done";
    }, newSink()),
};

test(
  "a group with automatic commits refuses a stream that reads ahead, and can run afterwards",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    const { consumer } = fixture.service({ stopAtEnd: true });
    for (const [name, pipe] of Object.entries(readingAhead)) {
      const outcome = await pipe(consumer.subscribe(orders)).catch(String);
      expect([name, outcome]).toEqual([name, expect.stringContaining("runBatches")]);
    }
    await expect(pipeline(consumer.batches(orders), newSink())).rejects.toThrow("runBatches");
    await consumer.run(orders, ({ value }) => fixture.seen.push(value));
    expect(fixture.seen).toEqual(["0", "1", "2"]);
  }),
);

test(
  "a loop that finishes each record itself may run inside a pipeline",
  withCluster(1, async (fixture) => {
    const { consumer } = fixture.service({ stopAtEnd: true });
    for (const [index, [name, read]] of Object.entries(correct).entries()) {
      await fixture.send(1);
      await read(consumer.subscribe(orders), ({ value }) => fixture.seen.push(value));
      expect([name, ...fixture.seen.splice(0)]).toEqual([name, `${index}`]);
    }
  }),
);

test(
  "a consumer whose progress the application stores can be piped",
  withCluster(1, async (fixture) => {
    await fixture.send(3);
    for (const options of [{ autoCommitMs: false }, { startAt: () => 0 }] as const) {
      const { consumer } = fixture.service({ stopAtEnd: true, ...options });
      expect(await Readable.from(consumer.subscribe(orders)).toArray()).toHaveLength(3);
    }
  }),
);
