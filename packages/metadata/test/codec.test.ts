import { MalformedError, utf8Encode } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { decodeRecords, encodeRecords, type MetadataRecord } from "../src/index.ts";
import { uuidOf } from "./world.ts";

const topicId = uuidOf("flights");

const oneOfEachKind: readonly MetadataRecord[] = [
  {
    kind: "brokerRegistered",
    v: 1,
    brokerId: 1,
    brokerEpoch: 1,
    incarnationId: uuidOf("process"),
    directoryIds: [uuidOf("disk")],
    supportedLevel: 1,
    endpoints: [{ listener: "GRPC", host: "localhost", port: 9094 }],
    rack: null,
    fenced: true,
    inControlledShutdown: false,
  },
  { kind: "brokerChanged", v: 1, brokerId: 1, brokerEpoch: 1, fenced: false },
  { kind: "brokerDegraded", v: 1, brokerId: 1, brokerEpoch: 1, reason: "its disk hung" },
  { kind: "brokerModeSet", v: 1, brokerId: 1, mode: "draining" },
  { kind: "brokerUnregistered", v: 1, brokerId: 1, brokerEpoch: 1 },
  { kind: "brokerEpochGiven", v: 1, lastBrokerEpoch: 4 },
  { kind: "topic", v: 1, topicId, name: "flights", internal: false },
  {
    kind: "partition",
    v: 1,
    topicId,
    partition: 0,
    replicas: [2, 1],
    isr: [1, 2],
    leader: 2,
    leaderEpoch: 0,
    partitionEpoch: 0,
  },
  {
    kind: "partitionChanged",
    v: 1,
    topicId,
    partition: 0,
    isr: [1],
    leader: -1,
    leaderEpoch: 1,
    partitionEpoch: 1,
  },
  {
    kind: "partitionReassigned",
    v: 1,
    topicId,
    partition: 0,
    replicas: [3, 1, 2],
    reassignment: { adding: [3], removing: [2], original: [2, 1] },
    isr: [1],
    leader: -1,
    leaderEpoch: 1,
    partitionEpoch: 2,
  },
  { kind: "topicRemoved", v: 1, topicId },
  {
    kind: "configSet",
    v: 1,
    resource: { type: "cluster", name: "" },
    key: "log.retention.ms",
    value: null,
  },
  { kind: "quotaSet", v: 1, entity: { user: null }, key: "request_percentage", value: 0.5 },
  {
    kind: "scramCredentialSet",
    v: 1,
    user: "alice",
    mechanism: "SCRAM-SHA-256",
    credentialId: 1,
    salt: "01",
    iterations: 4096,
    storedKey: "02",
    serverKey: "03",
  },
  { kind: "scramCredentialRemoved", v: 1, user: "alice", mechanism: "SCRAM-SHA-256" },
  { kind: "scramCredentialIdGiven", v: 1, lastCredentialId: 1 },
  { kind: "balancingSet", v: 1, enabled: true },
  { kind: "producerIdsGiven", v: 1, nextProducerId: 1000 },
  { kind: "featureLevel", v: 1, feature: "metadata.version", level: 1 },
];

describe("codec", () => {
  test("round-trips one record of each kind", () => {
    expect(decodeRecords(encodeRecords(oneOfEachKind))).toEqual(oneOfEachKind);
  });

  test("encodes a batch as plain JSON", () => {
    const batch = encodeRecords([{ kind: "topicRemoved", v: 1, topicId }]);
    expect(batch).toEqual(utf8Encode(`[{"kind":"topicRemoved","v":1,"topicId":"${topicId}"}]`));
  });

  test.each([
    ["{", "Metadata batch is not valid JSON"],
    ["{}", "Metadata batch is not a JSON array"],
    ["[7]", "Metadata record 0 is not an object"],
    ['[{"kind":"topic"}]', "Metadata record 0 has no kind and version"],
    ['[{"kind":"topic","v":0}]', "Metadata record 0 has no kind and version"],
    [
      '[{"kind":"topic","v":2}]',
      "Metadata record 0 (topic, version 2) was written by a newer Sordini: upgrade this node",
    ],
    [
      '[{"kind":"toString","v":1}]',
      "Metadata record 0 (toString, version 1) was written by a newer Sordini: upgrade this node",
    ],
    [
      '[{"kind":"topicRemoved","v":1,"topicId":"short"}]',
      'record 0 (topicRemoved): topicId is "short", expected a uuid of 22 base64url characters',
    ],
    [
      '[{"kind":"producerIdsGiven","v":1}]',
      "record 0 (producerIdsGiven): nextProducerId is missing, expected an integer >= 0",
    ],
    [
      '[{"kind":"configSet","v":1,"resource":{"type":"BROKER","name":"1"},"key":"k","value":"v"}]',
      'record 0 (configSet): resource.type is "BROKER", expected topic or group',
    ],
    [
      '[{"kind":"brokerEpochGiven","v":1,"lastBrokerEpoch":9007199254740993}]',
      "lastBrokerEpoch is 9007199254740992, expected an integer >= 0",
    ],
  ])("refuses %s", (text, message) => {
    expect(() => decodeRecords(utf8Encode(text))).toThrow(MalformedError);
    expect(() => decodeRecords(utf8Encode(text))).toThrow(message);
  });

  test("rejects a record that lacks any required field", () => {
    for (const record of oneOfEachKind) {
      for (const field of Object.keys(record)) {
        if (record.kind === "brokerChanged" && field === "fenced") continue;
        if (field === "reassignment") continue;
        const { [field]: _, ...incomplete } = record as unknown as Record<string, unknown>;
        const bytes = utf8Encode(JSON.stringify([incomplete]));
        expect(() => decodeRecords(bytes), `${record.kind}.${field}`).toThrow(MalformedError);
      }
    }
  });
});
