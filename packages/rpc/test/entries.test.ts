import { entriesPerRequestMax, nodeResourcesMax, numbersPerRequestMax } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { EncodedMessage, encodedField } from "../src/encoded.ts";
import { refusalOf } from "../src/entries.ts";
import * as limits from "../src/limits.ts";
import { sordini } from "../src/messages.ts";
import { moveService } from "../src/move-service.ts";
import { bytesOf } from "../src/serialized.ts";
import {
  adminService,
  clientService,
  controllerService,
  type Method,
  replicationService,
} from "../src/services.ts";

/** Encodes a list of `count` empty entries in as few bytes as possible. */
function empties(fieldNumber: number, count: number): Buffer {
  return Buffer.alloc(2 * count, Buffer.of(fieldNumber * 8 + 2, 0));
}

/** Wraps a list in one entry of an outer list. */
function within(outerField: number, list: Buffer): Buffer {
  return Buffer.from(encodedField(outerField, [list]));
}

interface Bound {
  readonly method: Method;
  readonly what: string;
  readonly max: number;
  readonly of: (count: number) => Buffer;
}

const topics = entriesPerRequestMax;
const partitions = entriesPerRequestMax;
const list = (fieldNumber: number) => (count: number) => empties(fieldNumber, count);
const inner = (outer: number, field: number) => (count: number) =>
  within(outer, empties(field, count));
const { createTopics, deleteTopics, createPartitions } = adminService;

/** Encodes `count` replicas of one manually assigned partition, packed or one by one. */
const replicas = (outer: number, field: number, isPacked: boolean) => (count: number) => {
  const numbers = isPacked
    ? encodedField(2, [Buffer.alloc(count, 1)])
    : Buffer.alloc(2 * count, Buffer.of(2 * 8, 1));
  return within(outer, within(field, Buffer.from(numbers)));
};

/** Every list of every request that a client or a peer can send. */
const bounds: readonly Bound[] = [
  { method: clientService.produce, what: "partitions", max: partitions, of: list(4) },
  { method: clientService.consume, what: "partitions", max: partitions, of: list(1) },
  { method: clientService.consume, what: "partitions to remove", max: partitions, of: list(2) },
  { method: clientService.getMetadata, what: "topics", max: topics, of: list(1) },
  { method: clientService.listOffsets, what: "partitions", max: partitions, of: list(1) },
  { method: createTopics, what: "topics", max: topics, of: list(1) },
  { method: createTopics, what: "manually assigned", max: partitions, of: inner(1, 4) },
  ...[true, false].flatMap((isPacked) => [
    {
      method: createTopics,
      what: "manually assigned replicas",
      max: numbersPerRequestMax,
      of: replicas(1, 4, isPacked),
    },
    {
      method: createPartitions,
      what: "manually assigned replicas",
      max: numbersPerRequestMax,
      of: replicas(1, 3, isPacked),
    },
  ]),
  { method: createTopics, what: "configs", max: entriesPerRequestMax, of: inner(1, 5) },
  { method: deleteTopics, what: "topics", max: topics, of: list(1) },
  { method: deleteTopics, what: "topic ids", max: topics, of: list(2) },
  { method: createPartitions, what: "topics", max: topics, of: list(1) },
  { method: createPartitions, what: "manually assigned", max: partitions, of: inner(1, 3) },
  {
    method: adminService.alterConfigs,
    what: "configs",
    max: entriesPerRequestMax,
    of: list(1),
  },
  {
    method: adminService.alterConfigs,
    what: "resources",
    max: entriesPerRequestMax,
    of: list(4),
  },
  {
    method: adminService.describeConfigs,
    what: "resources",
    max: limits.describedConfigsPerRequestMax,
    of: list(1),
  },
  { method: adminService.electLeaders, what: "partitions", max: partitions, of: list(1) },
  { method: replicationService.replicate, what: "partitions", max: partitions, of: list(2) },
  {
    method: replicationService.replicate,
    what: "log directories",
    max: nodeResourcesMax,
    of: inner(1, 5),
  },
  { method: replicationService.replicate, what: "to remove", max: partitions, of: list(3) },
  {
    method: controllerService.session,
    what: "log directories",
    max: nodeResourcesMax,
    of: inner(1, 4),
  },
  {
    method: controllerService.session,
    what: "endpoints",
    max: nodeResourcesMax,
    of: inner(1, 5),
  },
  { method: moveService.alterMoves, what: "partitions", max: partitions, of: list(1) },
  {
    method: moveService.alterMoves,
    what: "replicas",
    max: numbersPerRequestMax,
    of: (count) => within(1, within(3, Buffer.alloc(count, 1))),
  },
  {
    method: moveService.planBalance,
    what: "brokers",
    max: entriesPerRequestMax,
    of: (count) => within(1, Buffer.alloc(count, 1)),
  },
  { method: controllerService.alterPartition, what: "partitions", max: partitions, of: list(3) },
  {
    method: controllerService.alterPartition,
    what: "ISR members",
    max: numbersPerRequestMax,
    of: inner(3, 5),
  },
];

describe("the limits on the lists of a request", () => {
  for (const { method, what, max, of } of bounds) {
    test(`${method.path}: at most ${max} ${what}`, () => {
      expect(refusalOf(method.requestDeserialize(of(max)))).toBeNull();
      const refusal = refusalOf(method.requestDeserialize(of(max + 1)));
      expect(refusal).toContain(`at most ${max}`);
      expect(refusal).toContain(what);
    });
  }

  test("entries of the same kind count together across nested lists", () => {
    const half = within(1, empties(4, partitions / 2 + 1));
    const request = createTopics.requestDeserialize(Buffer.concat([half, half]));
    expect(refusalOf(request)).toContain("manually assigned");
  });

  test("a field that the decoder skips cannot hide the entries after it", () => {
    const many = empties(1, topics + 1);
    const skipped = [
      { what: "a group", bytes: [0x7b, 0x7c] },
      { what: "groups in a group", bytes: [0x7b, 0x0b, 0x0a, 0x00, 0x0c, 0x7c] },
      { what: "a long number", bytes: [0x78, ...Array<number>(9).fill(0xff), 0x01] },
      { what: "a fixed number", bytes: [0x79, 1, 2, 3, 4, 5, 6, 7, 8] },
      { what: "a known field of another type", bytes: [0x08, 0x01] },
      { what: "a length in more bytes than it needs", bytes: [0x7a, 0x81, 0x80, 0x00, 0xff] },
    ];
    const refused = skipped.flatMap(({ what, bytes }) => {
      const before = Buffer.from(bytes);
      const requested = clientService.getMetadata.requestDeserialize(Buffer.concat([before, many]));
      const nested = within(1, Buffer.concat([before, empties(5, topics + 1)]));
      const created = createTopics.requestDeserialize(nested);
      return refusalOf(requested) === null || refusalOf(created) === null ? [] : [what];
    });
    expect(refused).toEqual(skipped.map(({ what }) => what));
  });

  test("malformed bytes are refused before they are decoded", () => {
    for (const bytes of [[0xff], [0x0a, 0xff], [0x0a, 5, 1], [0x0b], [0x80, 0x80], [0x7c]]) {
      expect(() => clientService.getMetadata.requestDeserialize(Buffer.from(bytes))).toThrow(/./);
    }
  });
});

test("a message encoded in parts equals the message encoded at once", () => {
  const { GetMetadataResponse, Topic } = sordini.client.v1;
  const partition = (number: number) => ({ partition: number, leaderId: 1, replicas: [1] });
  const numbers = Array.from({ length: 300 }, (_, number) => number);
  const topic = { name: "t", topicId: "id", partitions: numbers.map(partition) };
  const parts = [
    Topic.encode({ name: "t", topicId: "id" }).finish(),
    Topic.encode({ partitions: numbers.slice(0, 100).map(partition) }).finish(),
    Topic.encode({ partitions: numbers.slice(100).map(partition) }).finish(),
  ];
  const head = GetMetadataResponse.encode({ clusterId: "c", controllerId: 3 }).finish();
  const encoded = new EncodedMessage([head, encodedField(4, parts)]);
  const { responseSerialize } = clientService.getMetadata;
  const whole = responseSerialize({ clusterId: "c", controllerId: 3, topics: [topic] });
  expect(bytesOf(responseSerialize(encoded)).equals(whole)).toBe(true);
});
