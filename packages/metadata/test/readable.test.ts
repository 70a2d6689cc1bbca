import { isFailure, MalformedError, Prng, utf8Encode } from "@sordini/base";
import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import {
  type Command,
  decodeRecords,
  emptyImage,
  encodeRecords,
  imageToRecords,
  plan,
  replay,
} from "../src/index.ts";
import { contextWith, history } from "./histories.ts";
import { uuidOf } from "./world.ts";

// These fuzz tests check that `plan` only produces decodable records, and that the decoder fails
// cleanly on any input.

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
/** Half of the values are valid for a broker. */
const setting = fc.oneof(fc.constant({ key: "log.retention.ms", value: "1000000" }), pair);
const configChange = fc.tuple(resource, setting).chain(([resource, change]) =>
  fc.constantFrom({}, { items: "append" }, { items: "subtract" }).map((edit) => {
    return { resource, ...change, ...edit };
  }),
);
const ofBroker = { brokerId: number, brokerEpoch: number };

/** Generates any values of the right JavaScript types, which is all that the wire guarantees. */
const arbitraryCommand = fc.oneof(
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
  fc.record({
    kind: fc.constant("alterReassignments"),
    partitions: few(
      fc.record({ topic: text, partition: number, replicas: fc.option(few(number)) }),
    ),
    allowReplicationFactorChange: fc.boolean(),
    validateOnly: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant("alterReplicationFactor"),
    topic: text,
    replicationFactor: number,
    validateOnly: fc.boolean(),
  }),
  fc.record({
    kind: fc.constant("setBrokerMode"),
    brokerId: number,
    mode: fc.oneof(fc.constantFrom("maintenance", "draining"), text),
    validateOnly: fc.boolean(),
  }),
  fc.record({ kind: fc.constant("unregisterBroker"), brokerId: number }),
  fc.record({
    kind: fc.constant("updateFeatures"),
    metadataVersion: number,
    validateOnly: fc.constant(false),
  }),
  fc.record({
    kind: fc.constant("updateFeatures"),
    metadataVersion: number,
    transactionVersion: fc.record({ level: number, allowsDowngrade: fc.boolean() }),
    validateOnly: fc.boolean(),
  }),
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
    supportedLevel: fc.constant(1),
    endpoints: few(fc.record({ listener: text, host: text, port: number })),
    rack: fc.oneof(text, fc.constant(null)),
    wasCleanShutdown: fc.boolean(),
  }),
) as fc.Arbitrary<Command>;

test("the records of any planned command can be decoded and replayed (B23)", async () => {
  const commands = fc.array(arbitraryCommand, { maxLength: 20 });
  await fc.assert(
    fc.property(history, commands, (steps, fuzzed) => {
      let image = steps.at(-1)?.after ?? emptyImage;
      for (const command of fuzzed) {
        const planned = plan(image, command, contextWith(new Prng(1)));
        if (isFailure(planned)) continue;
        const bytes = encodeRecords(planned.records);
        image = decodeRecords(bytes).reduce(replay, image);
        const snapshot = encodeRecords(imageToRecords(image));
        expect(decodeRecords(snapshot).reduce(replay, emptyImage)).toEqual(image);
      }
    }),
    { numRuns: 65 * inject("runsFactor") },
  );
});

/** Returns all error messages in a reply. */
function messagesOf(value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [];
  const own = "message" in value && "error" in value ? [String(value.message)] : [];
  return [...own, ...Object.values(value).flatMap(messagesOf)];
}

test("error messages stay short for any command", async () => {
  await fc.assert(
    fc.property(history, arbitraryCommand, (steps, command) => {
      const image = steps.at(-1)?.after ?? emptyImage;
      const planned = plan(image, command, contextWith(new Prng(1)));
      const messages = isFailure(planned) ? [planned.message] : messagesOf(planned.reply);
      for (const message of messages) expect(message.length).toBeLessThan(1_000);
    }),
    { numRuns: 165 * inject("runsFactor") },
  );
});

const unexpectedError = (bytes: Uint8Array): unknown => {
  try {
    decodeRecords(bytes);
    return null;
  } catch (error) {
    return error instanceof MalformedError ? null : error;
  }
};

test("arbitrary bytes either decode or throw MalformedError", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => unexpectedError(bytes) === null),
    { numRuns: 100 * inject("runsFactor") },
  );
});

test("arbitrary JSON either decodes or throws MalformedError", async () => {
  const kind = fc.constantFrom("brokerRegistered", "topic", "partition", "configSet", "toString");
  const record = fc
    .tuple(kind, fc.constantFrom(1, 1, 1, 2, "1"), fc.dictionary(fc.string(), fc.jsonValue()))
    .map(([kind, v, fields]) => ({ ...fields, kind, v }));
  await fc.assert(
    fc.property(fc.oneof(fc.array(record), fc.jsonValue()), (value) => {
      expect(unexpectedError(utf8Encode(JSON.stringify(value)))).toBeNull();
    }),
    { numRuns: 100 * inject("runsFactor") },
  );
});

test("deeply nested JSON throws MalformedError instead of overflowing the stack", () => {
  const deep = `${"[".repeat(200_000)}${"]".repeat(200_000)}`;
  const record = `{"kind":"topic","v":1,"topicId":${deep}}`;
  for (const text of [deep, `[${deep}]`, `[${record}]`]) {
    expect(unexpectedError(utf8Encode(text))).toBeNull();
  }
});

test("a record with a newer version is rejected, not skipped", () => {
  const later = utf8Encode('[{"kind":"configSet","v":2}]');
  expect(() => decodeRecords(later)).toThrow("was written by a newer Sordini: upgrade this node");
});
