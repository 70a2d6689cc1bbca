import { describe, expect, test } from "vitest";
import {
  compareManifests,
  type Manifest,
  type SourceManifest,
  type StoreManifest,
} from "../../src/admin/manifest.ts";
import {
  applyEntry,
  decodeEntry,
  encodeEntry,
  initialMetadata,
  type MetadataEntry,
} from "../../src/admin/metadata-entries.ts";

const orders: SourceManifest = { topic: "orders", role: "input", partitions: 3 };
const byUser: SourceManifest = { topic: "a-user-repartition", role: "repartition", partitions: 3 };
const totals: StoreManifest = {
  name: "totals",
  changelogTopic: "a-totals-changelog",
  layout: "count",
  partitions: 3,
  sources: [byUser.topic],
};
const recorded: Manifest = { sources: [byUser, orders], stores: [totals] };

const compare = (change: Partial<Manifest>) =>
  compareManifests(recorded, { ...recorded, ...change });

describe("compareManifests", () => {
  test("accepts changes to the inputs of stateless steps", () => {
    const sources = [byUser, { ...orders, partitions: 6 }, { ...orders, topic: "refunds" }];
    expect(compare({ sources })).toEqual({ conflicts: [], additions: [] });
    expect(compare({ sources: [byUser] })).toEqual({ conflicts: [], additions: [] });
  });

  test("reports new stores, repartition topics and sources of a store as additions", () => {
    const changes = compare({
      sources: [byUser, orders, { ...byUser, topic: "a-city-repartition" }],
      stores: [
        { ...totals, sources: [byUser.topic, "refunds"] },
        { ...totals, name: "cities" },
      ],
    });
    expect(changes).toEqual({
      conflicts: [],
      additions: [
        'Store "totals" now also reads "refunds".',
        'Store "cities" is new.',
        'The keyBy that writes to "a-city-repartition" is new.',
      ],
    });
  });

  test.each<[Partial<Manifest>, string]>([
    [{ stores: [] }, 'Store "totals" was removed or renamed.'],
    [{ stores: [{ ...totals, name: "sums" }] }, 'Store "totals" was removed or renamed.'],
    [{ stores: [{ ...totals, layout: "table" }] }, 'has changed from "count" to "table".'],
    [{ stores: [{ ...totals, partitions: 4 }] }, "has 3 partitions, but its input now has 4"],
    [{ stores: [{ ...totals, sources: ["orders"] }] }, 'but now reads "orders".'],
    [
      { sources: [orders] },
      'The keyBy that writes to "a-user-repartition" was removed or renamed.',
    ],
    [{ sources: [{ ...byUser, partitions: 1 }] }, "read with it now have 1."],
  ])("refuses %j", (change, sentence) => {
    expect(compare(change).conflicts).toEqual([expect.stringContaining(sentence)]);
  });

  test("has one sentence for each conflict", () => {
    const stores = [{ ...totals, layout: "table", partitions: 4 }];
    expect(compare({ sources: [orders], stores }).conflicts).toHaveLength(3);
  });
});

describe("metadata entries", () => {
  const topicIds = { [byUser.topic]: "id" };
  const sourceStarts = [{ topic: "orders", topicId: "source", offsets: [0, 7] }];
  const manifest = {
    kind: "manifest",
    revision: 1,
    manifest: recorded,
    topicIds,
    sourceStarts,
  } as const;

  test("keep the first secret, the first manifest of a revision, and all claims and starts", () => {
    const start = initialMetadata({ app: "a", secret: "first" });
    const entries: MetadataEntry[] = [
      { kind: "header", app: "a", secret: "second" },
      { kind: "claim", topics: [totals.changelogTopic] },
      { kind: "claim", topics: [byUser.topic] },
      manifest,
      { ...manifest, manifest: { sources: [], stores: [] }, topicIds: { [byUser.topic]: "other" } },
      { ...manifest, revision: 2, topicIds: {}, sourceStarts: [] },
      { kind: "started", partitions: ["orders-0"] },
      { kind: "started", partitions: ["orders-1", "orders-0"] },
    ];
    expect(entries.map((entry) => decodeEntry("a", encodeEntry(entry)))).toMatchObject(entries);
    expect(entries.reduce(applyEntry, start)).toEqual({
      ...start,
      claimed: new Set([totals.changelogTopic, byUser.topic]),
      revision: 2,
      manifest: recorded,
      topicIds: new Map([[byUser.topic, "id"]]),
      sourceStarts,
      started: new Set(["orders-0", "orders-1"]),
    });
  });

  test.each([
    "",
    "null",
    '{"kind":"header","app":"a","secret":"s"}',
    encodeEntry({ kind: "header", app: "other", secret: "s" }),
    encodeEntry({ kind: "header", app: "a", secret: "" }),
    encodeEntry({ kind: "claim", topics: ["orders"] }),
    encodeEntry({ kind: "claim", topics: ["b-totals-changelog"] }),
    encodeEntry({ ...manifest, revision: 0.5 }),
    encodeEntry(manifest).replace("[0,7]", "[0,-7]"),
    encodeEntry(manifest).replace(totals.changelogTopic, "a-orders"),
    encodeEntry(manifest).replace('"input"', '"repartition"'),
  ])("are rejected if invalid: %s", (text) => {
    expect(decodeEntry("a", text)).toBeNull();
  });

  test("of a newer format are refused, not skipped", () => {
    const text = encodeEntry(manifest).replace('"version":1', '"version":2');
    expect(() => decodeEntry("a", text)).toThrow("A newer version of @sordini/streams");
  });
});
