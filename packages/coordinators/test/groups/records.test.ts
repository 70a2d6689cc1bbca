import { MalformedError } from "@sordini/base";
import { zeroUuid } from "@sordini/wire";
import { data, int32, int64 } from "@sordini/wire/data";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  type CoordinatorRecord,
  decodeRecord,
  encodeRecord,
  type RecordOf,
} from "../../src/groups/index.ts";

const text = fc.string({ unit: "binary", maxLength: 20 });
const bytes = fc.uint8Array({ maxLength: 30 });
const timeout = fc.nat();

const offsetCommit: fc.Arbitrary<RecordOf<"offsetCommit">> = fc.record({
  kind: fc.constant("offsetCommit" as const),
  key: fc.record({ group: text, topic: text, partition: fc.nat() }),
  value: fc.option(
    fc
      .record({
        offset: fc.maxSafeNat(),
        leaderEpoch: fc.integer({ min: -1 }),
        metadata: text,
        commitTimestamp: fc.maxSafeNat(),
        expireTimestamp: fc.constantFrom(-1, 5),
        taggedExpireTimestamp: fc.constantFrom(-1, 6),
        topicId: fc.constantFrom(zeroUuid, "dG9waWMtb25lLi4uLi4uLg"),
      })
      // Version 1, the only one with `expireTimestamp`, has none of these fields.
      .map((value) =>
        value.expireTimestamp === -1
          ? value
          : { ...value, leaderEpoch: -1, topicId: zeroUuid, taggedExpireTimestamp: -1 },
      ),
  ),
});

const groupMetadata: fc.Arbitrary<RecordOf<"groupMetadata">> = fc.record({
  kind: fc.constant("groupMetadata" as const),
  key: fc.record({ group: text }),
  value: fc.option(
    fc.record({
      protocolType: text,
      generation: fc.nat(),
      protocol: fc.option(text),
      leader: fc.option(text),
      currentStateTimestamp: fc.maxSafeInteger(),
      members: fc.array(
        fc.record({
          memberId: text,
          groupInstanceId: fc.option(text),
          clientId: text,
          clientHost: text,
          rebalanceTimeout: timeout,
          sessionTimeout: timeout,
          subscription: bytes,
          assignment: bytes,
        }),
        { maxLength: 3 },
      ),
    }),
  ),
});

const id = fc.constantFrom(zeroUuid, "dG9waWMtb25lLi4uLi4uLg");
const epoch = fc.integer({ min: -2, max: 9 });
const member = fc.record({ groupId: text, memberId: text });
const topicPartitions = fc.array(
  fc.record({ topicId: id, partitions: fc.array(fc.nat(), { maxLength: 3 }) }),
  { maxLength: 2 },
);

const ownedPartitions = topicPartitions.chain((topics) =>
  fc
    .boolean()
    .map((hasEpochs) =>
      topics.map((topic) => ({ ...topic, assignmentEpochs: hasEpochs ? topic.partitions : null })),
    ),
);

const consumerGroup: fc.Arbitrary<CoordinatorRecord> = fc.oneof(
  fc.record({
    kind: fc.constant("consumerGroupMetadata" as const),
    key: fc.record({ groupId: text }),
    value: fc.option(fc.record({ epoch })),
  }),
  fc.record({
    kind: fc.constant("consumerGroupMemberMetadata" as const),
    key: member,
    value: fc.option(
      fc.record({
        instanceId: fc.option(text),
        rackId: fc.option(text),
        clientId: text,
        clientHost: text,
        subscribedTopicNames: fc.array(text, { maxLength: 2 }),
        subscribedTopicRegex: fc.option(text),
        rebalanceTimeoutMs: timeout,
        serverAssignor: fc.option(text),
        classicMemberMetadata: fc.option(
          fc.record({
            sessionTimeoutMs: timeout,
            supportedProtocols: fc.array(fc.record({ name: text, metadata: bytes }), {
              maxLength: 2,
            }),
          }),
        ),
      }),
    ),
  }),
  fc.record({
    kind: fc.constant("consumerGroupTargetAssignmentMember" as const),
    key: member,
    value: fc.option(fc.record({ topicPartitions })),
  }),
  fc.record({
    kind: fc.constant("consumerGroupCurrentMemberAssignment" as const),
    key: member,
    value: fc.option(
      fc.record({
        memberEpoch: epoch,
        previousMemberEpoch: epoch,
        state: fc.constantFrom(0, 1, 2),
        assignedPartitions: ownedPartitions,
        partitionsPendingRevocation: ownedPartitions,
      }),
    ),
  }),
);

const record = fc.oneof(offsetCommit, groupMetadata, consumerGroup);

test("decode(encode(x)) = x", async () => {
  const property = fc.property(record, (value) => {
    expect(decodeRecord(encodeRecord(value))).toEqual(value);
  });
  await fc.assert(property, { numRuns: 200 });
});

test("a record that is truncated at any byte is malformed", async () => {
  const property = fc.property(record, (whole) => {
    const { key, value } = encodeRecord(whole);
    for (let end = 0; end < key.length; end += 1) {
      expect(() => decodeRecord({ key: key.subarray(0, end), value })).toThrow(MalformedError);
    }
    for (let end = 0; end < (value?.length ?? 0); end += 1) {
      const truncated = value?.subarray(0, end) ?? null;
      expect(() => decodeRecord({ key, value: truncated })).toThrow(MalformedError);
    }
  });
  await fc.assert(property, { numRuns: 20 });
});

// These bytes were assembled by hand from Kafka's public definitions.
const g = "0001 67"; // "g" with a two-byte length prefix
const known: [name: string, record: CoordinatorRecord, hex: readonly [string, string]][] = [
  [
    "offset, version 3",
    {
      kind: "offsetCommit",
      key: { group: "g", topic: "t", partition: 2 },
      value: {
        offset: 258,
        leaderEpoch: 7,
        metadata: "m",
        commitTimestamp: 1,
        expireTimestamp: -1,
        taggedExpireTimestamp: -1,
        topicId: zeroUuid,
      },
    },
    [`0001 ${g} 0001 74 00000002`, "0003 0000000000000102 00000007 0001 6d 0000000000000001"],
  ],
  [
    "offset with its topic's id, version 4: compact lengths, and the id is tagged field 0",
    {
      kind: "offsetCommit",
      key: { group: "g", topic: "t", partition: 2 },
      value: {
        offset: 258,
        leaderEpoch: -1,
        metadata: "m",
        commitTimestamp: 1,
        expireTimestamp: -1,
        taggedExpireTimestamp: -1,
        topicId: "_____________________w",
      },
    },
    [
      `0001 ${g} 0001 74 00000002`,
      `0004 0000000000000102 ffffffff 02 6d 0000000000000001 01 00 10 ${"ff".repeat(16)}`,
    ],
  ],
  [
    "group, version 3",
    {
      kind: "groupMetadata",
      key: { group: "g" },
      value: {
        protocolType: "c",
        generation: 5,
        protocol: "r",
        leader: null,
        currentStateTimestamp: 9,
        members: [
          {
            memberId: "m",
            groupInstanceId: null,
            clientId: "c",
            clientHost: "/",
            rebalanceTimeout: 16,
            sessionTimeout: 17,
            subscription: Uint8Array.of(1, 2),
            assignment: Uint8Array.of(3),
          },
        ],
      },
    },
    [
      `0002 ${g}`,
      "0003 0001 63 00000005 0001 72 ffff 0000000000000009 00000001 " +
        "0001 6d ffff 0001 63 0001 2f 00000010 00000011 00000002 0102 00000001 03",
    ],
  ],
];

const tag = "00"; // no tagged fields
const topicId = "ff".repeat(16);
known.push(
  [
    "member of a consumer group",
    {
      kind: "consumerGroupMemberMetadata",
      key: { groupId: "g", memberId: "m" },
      value: {
        instanceId: null,
        rackId: "r",
        clientId: "c",
        clientHost: "/",
        subscribedTopicNames: ["t"],
        subscribedTopicRegex: null,
        rebalanceTimeoutMs: 16,
        serverAssignor: "u",
        classicMemberMetadata: null,
      },
    },
    [`0005 ${g} 0001 6d`, `0000 00 0272 0263 022f 02 0274 00 00000010 0275 ${tag}`],
  ],
  [
    "current assignment of a consumer group member",
    {
      kind: "consumerGroupCurrentMemberAssignment",
      key: { groupId: "g", memberId: "m" },
      value: {
        memberEpoch: 5,
        previousMemberEpoch: 4,
        state: 1,
        assignedPartitions: [
          { topicId: "_____________________w", partitions: [1, 2], assignmentEpochs: [3, 5] },
        ],
        partitionsPendingRevocation: [],
      },
    },
    [
      `0008 ${g} 0001 6d`,
      `0000 00000005 00000004 01 02 ${topicId} 03 00000001 00000002 ` +
        `01 00 09 03 00000003 00000005 01 ${tag}`,
    ],
  ],
);

describe("records are encoded exactly as in Kafka", () => {
  test.each(known)("%s", (_, value, hex) => {
    const [key, written] = hex.map((digits) => {
      return new Uint8Array(Buffer.from(digits.replaceAll(" ", ""), "hex"));
    });
    expect(encodeRecord(value)).toEqual({ key, value: written });
  });
});

describe("decoding rejects a record from a newer version", () => {
  const { key } = encodeRecord({ kind: "groupMetadata", key: { group: "g" }, value: null });

  test("with an unknown value version", () => {
    const value = Uint8Array.of(0, 9, 0, 0);
    const message = "GroupMetadataValue has version 9; only versions 0 to 4 are supported";
    expect(() => decodeRecord({ key, value })).toThrow(message);
  });

  test("with an unknown type", () => {
    const unknown = Uint8Array.of(0, 99, 0, 0);
    expect(() => decodeRecord({ key: unknown, value: null })).toThrow("record type 99");
  });
});

test("the tags in which 1.0.0-rc.5 stored a group's first and last member are skipped", () => {
  const fields = { epoch: int32(), firstMemberTimestamp: int64({ tag: 10_000, default: -1 }) };
  const released = data({ name: "Value", versions: [0, 0], flexibleSince: 0, fields });
  const record = {
    kind: "consumerGroupMetadata",
    key: { groupId: "g" },
    value: { epoch: 7 },
  } as const;
  const value = released.encode({ epoch: 7, firstMemberTimestamp: 10 }, 0);
  expect(decodeRecord({ ...encodeRecord(record), value })).toEqual(record);
});
