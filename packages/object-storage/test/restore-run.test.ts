import { sleep } from "@sordini/base";
import { encodeRecord, type StoredJob } from "@sordini/coordinators/scheduler";
import { restoreTimeKey, streamsEntryFormat as format } from "@sordini/model";
import { expect, test, vi } from "vitest";
import { listPins, pinLifetimeMs } from "../src/format/index.ts";
import { RestoreFixture } from "./restore-fixture.ts";

async function fixtureWith(...topics: string[]): Promise<RestoreFixture> {
  const fixture = new RestoreFixture();
  for (const name of topics) await fixture.addTopic(name, ["0", "1", "2"]);
  return fixture;
}

test("access, offsets and schemas precede a topic, which waits for no other topic", async () => {
  const f = await fixtureWith("slow", "a", "_schemas");
  const resource = { resourceType: "topic", resourceName: "a", patternType: "literal" };
  const entry = { principal: "User:eve", host: "*", operation: "read", permission: "deny" };
  f.backup.acls.push({ ...resource, ...entry });
  const offsets = [{ topicId: "a", partition: 0, offset: 1, metadata: "" }];
  f.backup.groups.push({ groupId: "g", offsets, shares: [] });
  f.store.onCall = async ({ name }) => {
    if (/slow|_schemas/.test(name)) await sleep(f.time, 10);
  };
  await f.restore();
  expect(f.steps).toEqual(["ACLs", "group g", "open _schemas", "open a", "open slow"]);
});

test("an ACL that denies nothing is restored, with a note", async () => {
  const f = await fixtureWith("a");
  const resource = { resourceType: "group", resourceName: "hr-*", patternType: "literal" } as const;
  const entry = { principal: "User:*", host: "*", operation: "read", permission: "deny" } as const;
  f.backup.acls.push({ ...resource, ...entry });
  await f.restore();
  expect(f.steps).toContain("ACLs");
  expect(f.notes).toEqual([expect.stringContaining('"hr-*" is no wildcard')]);
});

test("a lost object keeps only its topic closed, until it is repaired or accepted", async () => {
  const f = await fixtureWith("debug", "audit", "orders");
  f.backup.users.push({ user: "shop", credentials: [] });
  f.lose("debug", 0);
  const repair = f.lose("audit", 1);
  await expect(f.restore()).rejects.toThrow(/2 gaps.*--accept-gaps( debug| audit){2}$/);
  expect(f.steps.splice(0)).toEqual(["user shop", "open orders"]);
  await expect(f.restore({ acceptGaps: ["typo"] })).rejects.toThrow('"typo" is not one');
  await expect(f.restore({ acceptGaps: ["debug"] })).rejects.toThrow("audit-0: offsets 1 to 1");
  expect(f.notes).toContainEqual(expect.stringMatching(/^Accepted gap: debug-0: offsets 0 to 0/));
  repair();
  await f.restore();
  expect(f.steps).toEqual(["open debug", "open audit"]);
  expect(f.values.get("debug")).toEqual(["1", "2"]);
  expect(f.values.get("audit")).toEqual(["0", "1", "2"]);
});

test("an object that the store refuses is no gap, and stops no other topic", async () => {
  const f = await fixtureWith("a", "b");
  f.store.onCall = ({ name }) => (name.includes("/a/") ? "misconfigured" : undefined);
  await expect(f.restore({ acceptGaps: true })).rejects.toMatchObject({ kind: "misconfigured" });
  expect(f.steps).toEqual(["open b"]);
});

test("a batch that was uploaded with a wrong offset is a gap", async () => {
  const f = new RestoreFixture();
  await f.addTopic("a", ["0", { key: null, value: null, baseOffset: 1025 }, "2"]);
  await expect(f.restore()).rejects.toThrow(/offsets 1 to 1 are lost.*has a wrong offset/);
});

test("a topic stays closed without its offsets", async () => {
  const f = await fixtureWith("a", "b");
  const offsets = [{ topicId: "a", partition: 0, offset: 1, metadata: "" }];
  f.backup.groups.push({ groupId: "g", offsets, shares: [] });
  f.target.restoreGroup = () => Promise.reject(Object.assign(new Error("down"), { code: "X" }));
  await expect(f.restore()).rejects.toThrow("down");
  expect(f.steps).toEqual(["open b"]);
});

test("a topic stays closed without the schemas", async () => {
  const f = await fixtureWith("a", "_schemas");
  f.lose("_schemas", 2);
  await expect(f.restore()).rejects.toThrow(/--accept-gaps _schemas$/);
  expect(f.steps).toEqual([]);
  await f.restore({ acceptGaps: ["_schemas"] });
  expect(f.steps).toEqual(["open _schemas", "open a"]);
});

const jobsTopicId = "AAAAAAAAAAAAAAAAAAAAAg";
const keyOf = (id: string, offset = -1) => ({ topicId: jobsTopicId, id, offset });

function jobRecord(id: string, offset: number, more: Partial<StoredJob> = {}) {
  const timing = { dueMs: 1, deduplicateMs: 0, cron: "", timeZone: "" };
  const value = { ...timing, partition: 0, key: null, value: null, headers: [], ...more };
  return encodeRecord({ kind: "job", ...keyOf(id, offset), value });
}

function intentRecord(offsets: number[]) {
  const jobs = offsets.map((offset) => ({ dueMs: 1, offset }));
  const value = { partition: 0, producerId: 7, producerEpoch: 1, fromOffset: 0, jobs };
  return encodeRecord({ kind: "intent", ...keyOf("0"), value });
}

test.each([
  { epoch: 1, expected: ["schedule r@20 @daily", "schedule a@5 "] },
  {
    epoch: 0,
    expected: ["schedule sordini.restored.1.0@1 ", "schedule r@1 @daily", "schedule a@5 "],
  },
])("an intent is restored only if the backup lacks its batch ($epoch)", async (each) => {
  const f = new RestoreFixture();
  const producer = { id: 7, epoch: each.epoch, baseSequence: 0 };
  await f.addTopic(jobsTopicId, [{ key: null, value: new Uint8Array(1), producer }]);
  await f.addTopic("__scheduled_records", [
    jobRecord("a", 0),
    jobRecord("r", 1, { cron: "@daily" }),
    encodeRecord({ kind: "timing", ...keyOf("r", 1), value: { dueMs: 1, nextDueMs: 20 } }),
    encodeRecord({ kind: "remembered", ...keyOf("a"), value: { untilMs: 99 } }),
    intentRecord([0, 1]),
    jobRecord("a", 5, { dueMs: 5 }),
  ]);
  const changes: string[] = [];
  f.target.schedule = async (_, jobs) => {
    for (const { action, id, atMs, cron = "" } of jobs)
      changes.push(`${action} ${id}@${atMs} ${cron}`);
  };
  const repair = f.lose(jobsTopicId, 0);
  await expect(f.restore()).rejects.toThrow("1 gap");
  repair();
  await f.restore();
  expect(changes).toEqual(["remember a@99 ", ...each.expected]);
});

test("a lost cancellation revives no job, and an intent's job is scheduled again", async () => {
  const f = await fixtureWith("a");
  const topicId = jobsTopicId;
  await f.addTopic(topicId, []);
  await f.addTopic("__scheduled_records", [
    jobRecord("begun", 0),
    intentRecord([0]),
    jobRecord("cancelled", 2),
    encodeRecord({ kind: "job", ...keyOf("cancelled", 2), value: null }),
  ]);
  const repair = f.lose("__scheduled_records", 3);
  await expect(f.restore({ topic: topicId })).rejects.toThrow("1 gap (__scheduled_records-0");
  repair();
  await f.restore({ topic: topicId });
  expect(f.steps).toEqual(["job sordini.restored.1.0", `open ${topicId}`]);
});

test("an incomplete backup restores the topics that its gaps do not name", async () => {
  const f = await fixtureWith("a", "b");
  const gap = { kind: "records", problem: "a-0 is offline" } as const;
  f.backup.gaps = [{ ...gap, topics: ["a"], groups: [], transactions: [] }];
  await expect(f.restore({ topic: "a" })).rejects.toThrow("a-0 is offline");
  await expect(f.restore()).rejects.toThrow("a-0 is offline");
  await f.restore({ topic: "b", as: "copy" });
  await f.restore({ acceptGaps: true });
  expect(f.steps).toEqual(["open b", "open copy", "open a"]);
});

test("a backup stays pinned through a long restore and an interruption", async () => {
  const f = await fixtureWith("a");
  const isPinned = async () =>
    (await listPins(f, "old")).some((pin) => pin.expiresAtMs > f.time.wallMs());
  await f.restore({ topic: "a", as: "copy" });
  expect(await listPins(f, "old")).toEqual([]);
  f.target.append = async () => {
    await sleep(f.time, 2 * pinLifetimeMs);
    throw new Error("interrupted");
  };
  await expect(f.restore({ topic: "a" }, 3_600_000)).rejects.toThrow("interrupted");
  expect(await isPinned()).toBe(true);
  await f.time.advance(pinLifetimeMs);
  expect(await isPinned()).toBe(false);
});

test("a read-only store can be restored from", async () => {
  const f = await fixtureWith("a");
  f.store.onCall = ({ name }) => (name.includes("/pins/") ? "misconfigured" : undefined);
  await f.restore();
  expect(f.notes).toEqual([expect.stringContaining("cannot be pinned")]);
});

test("topic ids are replaced only in a topic that an app has marked as its own", async () => {
  const f = await fixtureWith("a");
  const entries = (id: string) => [
    JSON.stringify({ format, kind: "header", app: "shop" }),
    JSON.stringify({ format, topicIds: { a: id }, sourceStarts: [] }),
  ];
  for (const name of ["shop-metadata", "copy-metadata"]) await f.addTopic(name, entries("a"));
  await f.addTopic("copy-streams-status", []);
  await f.restore();
  expect(f.values.get("shop-metadata")).toEqual(entries("new-a"));
  expect(f.values.get("copy-metadata")).toEqual(entries("a"));
});

test.each([
  { partitions: 1, objects: 300 },
  { partitions: 40, objects: 40 },
])("small objects are fetched ahead: %o", async ({ partitions, objects }) => {
  const f = new RestoreFixture();
  await f.addTopic(
    "a",
    Array.from({ length: objects }, (_, index) => `${index}`),
    partitions,
  );
  f.store.onCall = () => sleep(f.time, 25);
  const startMs = f.time.monotonicMs();
  await f.restore();
  const oneByOneMs = Math.ceil(partitions / 8) * objects * 2 * 25;
  expect(f.time.monotonicMs() - startMs).toBeLessThan(oneByOneMs / 10);
  expect(f.values.get("a")).toHaveLength(partitions * objects);
});

test("no topic opens without the groups of a missing coordinator, unless accepted", async () => {
  const f = await fixtureWith("a", "b", "_schemas");
  const names = { topics: [], groups: [], transactions: [] };
  f.backup.gaps = [{ kind: "groups", problem: "Groups are missing", ...names }];
  await expect(f.restore({ topic: "a" })).rejects.toThrow("Groups are missing");
  await expect(f.restore({ acceptGaps: ["a"] })).rejects.toThrow(/--accept-gaps b$/);
  expect(f.steps).toEqual(["open _schemas", "open a"]);
  await f.restore({ acceptGaps: ["b"] });
  await f.restore();
});

test("with --as, gaps are accepted by the new name", async () => {
  const f = await fixtureWith("a");
  const restoring = f.restore({ topic: "a", as: "copy", acceptGaps: ["a"] });
  await expect(restoring).rejects.toThrow("Use the new name: --accept-gaps copy");
});

test("retention counts from the run that opens a topic", async () => {
  const f = await fixtureWith("a");
  // The original had been restored too.
  for (const topic of f.backup.topics) topic.configs = { [restoreTimeKey]: "1" };
  f.store.onCall = ({ name }) => (name.endsWith(".data") ? "unavailable" : undefined);
  await expect(f.restore()).rejects.toThrow("unavailable");
  f.store.onCall = null;
  const resumedAtMs = f.time.wallMs();
  await f.restore();
  const [described] = await f.target.admin.describeConfigs([{ type: "topic", name: "a" }]);
  const opened = described?.entries.find(({ key }) => key === restoreTimeKey);
  expect(Number(opened?.value)).toBeGreaterThanOrEqual(resumedAtMs);
});

test.each([
  { size: "large", extra: `"${"x".repeat(1 << 20)}"`, id: "a" },
  { size: "deep", extra: "[".repeat(100_000) + "]".repeat(100_000), id: "new-a" },
])("a very $size entry of an app is restored whole", async ({ extra, id }) => {
  const f = await fixtureWith("a");
  const header = JSON.stringify({ format, kind: "header", app: "shop" });
  const entry = (id: string, more = "0") =>
    `{"format":"${format}","topicIds":{"a":"${id}"},"sourceStarts":[],"more":${more}}`;
  await f.addTopic("shop-metadata", [header, entry("a", extra), "{", entry("a")]);
  await f.restore();
  expect(f.values.get("shop-metadata")).toEqual([header, entry(id, extra), "{", entry("new-a")]);
  expect(f.steps.toSorted()).toEqual(["open a", "open shop-metadata"]);
  const note = expect.stringMatching("offset 1 of shop-metadata .* is too large to parse");
  expect(f.notes).toEqual(id === "a" ? [note] : []);
});

test("records that the cluster cannot parse keep only their own topics closed", async () => {
  const f = await fixtureWith(...Array.from({ length: 40 }, (_, index) => `bad-${index}`), "good");
  const append = f.target.append.bind(f.target);
  const error = Object.assign(new Error("malformed"), { code: "INVALID_RECORD" });
  f.target.append = (topic, records) =>
    topic === "good" ? append(topic, records) : Promise.reject(error);
  await expect(f.restore()).rejects.toThrow("malformed");
  expect(f.steps).toEqual(["open good"]);
});

const unlimited = "9223372036854775807";
const week = "604800000";
const deadline = "max.compaction.lag.ms";

test.each([
  { key: deadline, inherited: "86400000", isChosen: undefined, expected: ["86400000"] },
  { key: deadline, inherited: unlimited, isChosen: undefined, expected: [] },
  { key: deadline, inherited: unlimited, isChosen: true, expected: [unlimited] },
  { key: "retention.ms", inherited: week, isChosen: undefined, expected: [] },
  { key: "retention.ms", inherited: week, isChosen: false, expected: [] },
  { key: "retention.ms", inherited: week, isChosen: true, expected: [week] },
  { key: "retention.ms", inherited: week, isChosen: true, target: "cluster", expected: [] },
  // A tiered topic is created with its inherited settings.
  { key: "retention.ms", inherited: week, isChosen: false, target: "topic", expected: [null] },
  { key: "retention.ms", inherited: week, isChosen: true, target: "topic", expected: [] },
])(
  "an inherited $key of $inherited, chosen: $isChosen, on $target, sets $expected",
  async ({ key, inherited, isChosen, target = "default", expected }) => {
    const f = await fixtureWith("a");
    const topic = f.backup.topics[0]!;
    Object.assign(topic.inheritedConfigs, { [key]: inherited });
    if (isChosen !== undefined) topic.chosenKeys = isChosen ? [key] : [];
    const { admin } = f.target;
    const describeConfigs = admin.describeConfigs.bind(admin);
    const entry = { key, value: week, source: target, overriddenValue: week };
    vi.spyOn(admin, "describeConfigs").mockImplementation(async (resources) =>
      (await describeConfigs(resources)).map(({ entries }) => ({ entries: [...entries, entry] })),
    );
    const altered = vi.spyOn(admin, "alterConfigs");
    await f.restore();
    const changes = altered.mock.calls.flatMap(([each]) => each).filter((each) => each.key === key);
    expect(changes.map(({ value }) => value)).toEqual(expected);
  },
);
