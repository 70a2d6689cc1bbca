import { isFailure, MalformedError, Prng, utf8Encode } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type Command,
  decodeBatch,
  decodeRecords,
  emptyImage,
  encodeRecords,
  imageToRecords,
  plan,
  replay,
} from "../src/index.ts";
import { contextWith, history } from "./histories.ts";
import { uuidOf } from "./world.ts";

// A committed record can always be read: whatever is asked of `plan`, and whatever stands in a log.

const number = fc.oneof(
  fc.constantFrom(-1, 0, 1, 2, 3, 1.5, -5, -0, 2 ** 31, 2 ** 53, Number.NaN, Infinity),
  fc.integer(),
);
const text = fc.oneof(
  fc.constantFrom("", "a", "b", "c", "1", "2", "-5", "..", "no.such", "BROKER", "__proto__"),
  fc.string({ unit: "binary" }),
  fc.constant("x".repeat(40_000)),
);
const uuid = fc.oneof(fc.constantFrom("process", "disk", "a").map(uuidOf), text);
const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 });
const key = fc.oneof(
  fc.constantFrom("log.retention.ms", "retention.ms", "segment.bytes", "min.insync.replicas"),
  text,
);
const value = fc.oneof(fc.constantFrom("1000000", "1", "-1", "9".repeat(19)), text);
const pair = fc.record({ key, value: fc.oneof(value, fc.constant(null)) });
const assignments = few(fc.record({ partition: number, replicas: few(number) }));
const resource = fc.record({
  type: fc.oneof(fc.constantFrom("topic", "cluster", "broker", "BROKER", ""), text),
  name: fc.oneof(fc.constantFrom("1", "2", "a", ""), text),
});
/** Often one that would be good for a broker. */
const setting = fc.oneof(fc.constant({ key: "log.retention.ms", value: "1000000" }), pair);
const configChange = fc.tuple(resource, setting).chain(([resource, change]) =>
  fc.constantFrom({}, { items: "append" }, { items: "subtract" }).map((edit) => {
    return { resource, ...change, ...edit };
  }),
);
const ofBroker = { brokerId: number, brokerEpoch: number };

/** Any values of the right JavaScript types, which is all that a message promises. */
const wildCommand = fc.oneof(
  fc.record({
    kind: fc.constant("createTopics"),
    topics: few(
      fc.record({
        name: text,
        partitions: number,
        replicationFactor: number,
        assignments,
        configs: few(pair),
      }),
    ),
    validateOnly: fc.boolean(),
  }),
  fc.record({ kind: fc.constant("deleteTopics"), names: few(text), topicIds: few(uuid) }),
  fc.record({
    kind: fc.constant("createPartitions"),
    topics: few(fc.record({ name: text, count: number, assignments })),
    validateOnly: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant("alterConfigs"),
    changes: few(configChange),
    replaced: few(resource),
    validateOnly: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant("electLeaders"),
    election: fc.oneof(fc.constantFrom("preferred", "unclean"), text),
    partitions: fc.oneof(few(fc.record({ topic: text, partition: number })), fc.constant(null)),
  }),
  fc.record({ kind: fc.constant("unregisterBroker"), brokerId: number }),
  fc.record({ kind: fc.constant("finalizeMetadataVersion"), level: number }),
  fc.record({
    kind: fc.constant("alterPartition"),
    ...ofBroker,
    incarnationId: uuid,
    changes: few(
      fc.record({
        topicId: uuid,
        partition: number,
        leaderEpoch: number,
        partitionEpoch: number,
        isr: few(fc.record(ofBroker)),
      }),
    ),
  }),
  fc.record({
    kind: fc.constantFrom("allocateProducerIds", "unfenceBroker", "fenceBroker", "shutDownBroker"),
    ...ofBroker,
    incarnationId: uuid,
  }),
  fc.record({
    kind: fc.constant("registerBroker"),
    brokerId: number,
    incarnationId: uuid,
    directoryIds: few(uuid),
    endpoints: few(fc.record({ listener: text, host: text, port: number })),
    rack: fc.oneof(text, fc.constant(null)),
    wasCleanShutdown: fc.boolean(),
  }),
) as fc.Arbitrary<Command>;

test("whatever is asked, a plan is read as it was written, and replayed (B23)", () => {
  const commands = fc.array(wildCommand, { maxLength: 20 });
  fc.assert(
    fc.property(history, commands, (steps, wild) => {
      let image = steps.at(-1)?.after ?? emptyImage;
      for (const command of wild) {
        const planned = plan(image, command, contextWith(new Prng(1)));
        if (isFailure(planned)) continue;
        const bytes = encodeRecords(planned.records);
        expect(decodeBatch(bytes).unreadable).toEqual([]);
        image = decodeRecords(bytes).reduce(replay, image);
        const snapshot = encodeRecords(imageToRecords(image));
        expect(decodeRecords(snapshot).reduce(replay, emptyImage)).toEqual(image);
      }
    }),
    { numRuns: 200 },
  );
});

/** All sentences in a reply. */
function messagesOf(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  const own = "message" in value && "error" in value ? [String(value.message)] : [];
  return [...own, ...Object.values(value).flatMap(messagesOf)];
}

test("whatever is asked, no sentence of an answer is as long as what was asked", () => {
  fc.assert(
    fc.property(history, wildCommand, (steps, command) => {
      const image = steps.at(-1)?.after ?? emptyImage;
      const planned = plan(image, command, contextWith(new Prng(1)));
      const messages = isFailure(planned) ? [planned.message] : messagesOf(planned.reply);
      for (const message of messages) expect(message.length).toBeLessThan(1_000);
    }),
    { numRuns: 500 },
  );
});

const notMalformed = (bytes: Uint8Array): unknown => {
  try {
    decodeBatch(bytes);
    return null;
  } catch (error) {
    return error instanceof MalformedError ? null : error;
  }
};

test("arbitrary bytes are records, or MalformedError", () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => notMalformed(bytes) === null),
    { numRuns: 300 },
  );
});

test("arbitrary JSON is records, or MalformedError", () => {
  const kind = fc.constantFrom("brokerRegistered", "topic", "partition", "configSet", "toString");
  const record = fc
    .tuple(kind, fc.constantFrom(1, 1, 1, 2, "1"), fc.dictionary(fc.string(), fc.jsonValue()))
    .map(([kind, v, fields]) => ({ ...fields, kind, v }));
  fc.assert(
    fc.property(fc.oneof(fc.array(record), fc.jsonValue()), (value) => {
      expect(notMalformed(utf8Encode(JSON.stringify(value)))).toBeNull();
    }),
    { numRuns: 300 },
  );
});

test("a value of any depth is malformed and ends nobody", () => {
  const deep = `${"[".repeat(200_000)}${"]".repeat(200_000)}`;
  const record = `{"kind":"topic","v":1,"topicId":${deep}}`;
  for (const text of [deep, `[${deep}]`, `[${record}]`]) {
    expect(notMalformed(utf8Encode(text))).toBeNull();
  }
});

// As version 0.1 committed them.
const wildSetting =
  '{"kind":"configSet","v":1,"resource":{"type":"BROKER","name":"1"},' +
  '"key":"log.retention.ms","value":"1000000"}';

test("a record that 0.1 wrote and nobody could read is passed over by its bytes alone", () => {
  const id = uuidOf("a");
  const topic = `{"kind":"topic","v":1,"topicId":"${id}","name":"a","internal":false}`;
  const { records, unreadable } = decodeBatch(utf8Encode(`[${wildSetting},${topic}]`));
  expect(records.map(({ kind }) => kind)).toEqual(["topic"]);
  expect(unreadable).toEqual([
    'metadata record 0 (configSet): resource is { "type": "BROKER", "name": "1" }, ' +
      "not a resource: type topic, group, broker or cluster, and a name",
  ]);
});

test("a record of a later version is never passed over", () => {
  const later = utf8Encode('[{"kind":"configSet","v":2}]');
  expect(() => decodeBatch(later)).toThrow("was written by a newer Sordini: upgrade this node");
});
