import { AssertionError } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { emptyImage, type MetadataRecord, type Reassignment, replay } from "../src/index.ts";
import { uuidOf } from "./world.ts";

const topicId = uuidOf("flights");
const topic: MetadataRecord = { kind: "topic", v: 1, topicId, name: "flights", internal: false };
const partition = {
  kind: "partition",
  v: 1,
  topicId,
  partition: 0,
  replicas: [1, 2],
  isr: [1, 2],
  leader: 1,
  leaderEpoch: 0,
  partitionEpoch: 0,
} as const;
const changed = {
  kind: "partitionChanged",
  v: 1,
  topicId,
  partition: 0,
  isr: [2],
  leader: 2,
  leaderEpoch: 1,
  partitionEpoch: 1,
} as const;
const moved = {
  ...partition,
  kind: "partitionReassigned",
  replicas: [1, 3, 2],
  reassignment: { adding: [3], removing: [2], original: [1, 2] },
  partitionEpoch: 1,
} as const;
const movedWith = (change: Partial<Reassignment>): readonly MetadataRecord[] => [
  topic,
  partition,
  { ...moved, reassignment: { ...moved.reassignment, ...change } },
];
const shrunk = { ...partition, kind: moved.kind, replicas: [1], isr: [1], partitionEpoch: 1 };
const ids: MetadataRecord = { kind: "producerIdsGiven", v: 1, nextProducerId: 1000 };

describe("replay", () => {
  test("accepts the valid records on which the cases below are based", () => {
    const image = [topic, partition, changed, ids].reduce(replay, emptyImage);
    expect(image.topics.get(topicId)?.partitions.get(0)?.leader).toBe(2);
    expect(movedWith({}).reduce(replay, emptyImage).reassignments.get(topicId)).toEqual([0]);
  });

  test.each<[string, readonly MetadataRecord[]]>([
    ["topic id flightsAAAAAAAAAAAAAAA is already in use (I46)", [topic, topic]],
    ["topic name flights is already in use", [topic, { ...topic, topicId: uuidOf("other") }]],
    ["is unknown", [partition]],
    ["does not follow", [topic, { ...partition, partition: 1 }]],
    ["contain a duplicate", [topic, { ...partition, replicas: [1, 1] }]],
    ["ISR member 3 is not a replica", [topic, { ...partition, isr: [1, 3] }]],
    ["ISR 2,1 is not sorted", [topic, { ...partition, isr: [2, 1] }]],
    ["are not replicas outside the ISR", [topic, { ...partition, elr: [1] }]],
    ["leader 1 is not in sync", [topic, { ...partition, isr: [2] }]],
    ["partition epoch 2 after 0 (I19)", [topic, partition, { ...changed, partitionEpoch: 2 }]],
    ["leader epoch 0 after 0", [topic, partition, { ...changed, leaderEpoch: 0 }]],
    ["leader epoch 0 after 0", [topic, partition, shrunk]],
    ["has only just been added (I16)", [topic, partition, { ...moved, isr: [1, 2, 3] }]],
    ["are not a target followed by 3", movedWith({ removing: [3] })],
    ["the original replicas 1,4 are not among", movedWith({ original: [1, 4] })],
    ["the adding replicas 1 are not", movedWith({ adding: [1] })],
    ["partition 7 of flights is unknown", [topic, { ...changed, partition: 7 }]],
    [
      "broker 1 is not registered",
      [{ kind: "brokerUnregistered", v: 1, brokerId: 1, brokerEpoch: 1 }],
    ],
    ["producer ids were allocated twice (I29)", [ids, ids]],
  ])("stops the process: %s", (message, records) => {
    const run = () => records.reduce(replay, emptyImage);
    expect(run).toThrow(AssertionError);
    expect(run).toThrow(message);
  });
});
