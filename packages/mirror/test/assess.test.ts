import { expect, test } from "vitest";
import { describeManualCopy, describeRanges, reportGroup, reportTopic } from "../src/advice.ts";
import { assessGroup, assessTopic } from "../src/assess.ts";
import { copyGroups, type Group } from "../src/groups.ts";
import type { Clusters } from "../src/side.ts";

const at = { topic: "t", partition: 0 };
const level = { ...at, start: 0, end: 5, goal: 5, sourceEnd: 5, stableEnd: 5, differs: false };
const topic = { isMirror: true, returned: "yes", groupsToReturn: [] } as const;

test.for([
  ["current", {}],
  ["current", { sourceEnd: 9, stableEnd: 7 }],
  ["behind", { end: 4 }],
  ["behind", { end: 0, start: 5 }],
  ["blocked", { goal: 9, sourceEnd: 9 }],
  ["stopped", { end: 6 }],
  ["stopped", { differs: true }],
] as const)("a mirror is %s with %o", ([state, facts]) => {
  const partitions = [{ ...level, ...facts }];
  const result = reportTopic("t", assessTopic({ ...topic, partitions }));
  expect([result.state, result.problem === null]).toEqual([state, state === "current"]);
});

test("only a partition with an open transaction is blamed for one", () => {
  const emptied = { ...level, end: 0, start: 5 };
  const partitions = [emptied, { ...level, partition: 1, goal: 9, sourceEnd: 9 }];
  const finding = assessTopic({ ...topic, partitions });
  expect(reportTopic("t", finding).problem).toMatch("t-1 has an open transaction");
});

function groupOf({ offset = 3, ...facts }: Partial<Group> & { offset?: number }): Group {
  const offsets = new Map([["t-0", { ...at, offset, metadata: "" }]]);
  const listed = { group: "g", isQueue: false, isStreams: false, hasMembers: false };
  return { ...listed, offsets, otherTopics: [], denial: null, ...facts };
}

const mirrored = { ends: new Map([["t-0", 5]]), cuts: new Map(), starts: [] };
const since = (partition: number) => ({ ...mirrored, starts: [{ ...at, partition, offset: 5 }] });
const promoted = { ...mirrored, cuts: mirrored.ends };
const running = { hasMembers: true };

test.for([
  ["ready", "can start", {}, {}, mirrored],
  ["ready", "group.protocol=classic", { isStreams: true }, {}, mirrored],
  ["ready", "can start", { isQueue: true }, {}, promoted],
  ["queue", "after the promotion", { isQueue: true }, {}, mirrored],
  ["behind", "not copied yet", {}, { offset: 2 }, mirrored],
  ["stale", "repeat t-0 from 2 to 3", {}, { offset: 2 }, promoted],
  ["ahead", "skip t-0 from 3 to 5", {}, { offset: 5 }, promoted],
  ["ahead", "do not reset it", {}, { offset: 5 }, mirrored],
  ["stale", "group lag g -b k:1 -o json | sordini group reset g", {}, { offset: 2 }, promoted],
  ["too-old", "skip t-0 from 3 to 5", {}, {}, since(0)],
  ["too-old", "skip t-1 from 0 to 5", {}, {}, since(1)],
  ["partial", "delete-offsets g --topic u -b k:1", { otherTopics: ["u"] }, {}, mirrored],
  ["moved", "also has offsets in u", { otherTopics: ["u"] }, running, mirrored],
  ["moved", "since the promotion", {}, { offset: 6 }, promoted],
  ["running", "members on the source", running, { offset: 6 }, promoted],
  ["early", "Stop it on Sordini", { offset: 4 }, running, mirrored],
  ["split", "both clusters", running, running, mirrored],
] as const)("a group is %s: %s", ([state, advice, original, copy, bounds]) => {
  const result = reportGroup(assessGroup(groupOf(original), groupOf(copy), bounds), { b: "k:1" });
  expect(result).toMatchObject({ state, advice: expect.stringContaining(advice) });
});

test("a group has every finding that applies, and its report keeps their order", () => {
  const original = groupOf({ ...running, otherTopics: ["u"] });
  const assessment = assessGroup(original, groupOf({ offset: 2 }), promoted);
  expect(assessment.findings).toEqual([
    { state: "running" },
    { state: "stale", repeated: [{ ...at, from: 2, to: 3 }] },
    { state: "partial" },
  ]);
  expect(reportGroup(assessment, {})).toEqual({
    name: "g",
    state: "running",
    findings: ["running", "stale", "partial"],
    advice: expect.stringMatching(/^It has members.* It may repeat.* It also has offsets in u/),
    otherTopics: ["u"],
  });
});

test("a group's many partitions fit on one line", () => {
  const range = { ...at, from: 1, to: 2 };
  const ranges = Array.from({ length: 2000 }, (_, partition) => ({ ...range, partition }));
  expect(describeRanges(ranges)).toMatch(/t-2 from 1 to 2 and 1997 more$/);
});

test("schemas are not to be copied as records", () => {
  expect(describeManualCopy("_schemas")).not.toMatch("produce");
  expect(describeManualCopy("_schemas")).toMatch("--set IMPORT");
});

test("the groups of other topics take turns, unless they start or stop", async () => {
  const groups = Array.from({ length: 300 }, (_, id) => groupOf({ group: `g${id}` }));
  const read: string[] = [];
  const calls = {
    listGroups: () => groups,
    readOffsets({ group }: Group) {
      read.push(group);
      return group.endsWith("0") ? [] : [{ ...at, topic: "other" }];
    },
  };
  const source = { call: async (send: (all: typeof calls) => unknown) => send(calls) };
  const clusters = { source, target: { call: async () => [] } } as unknown as Clusters;
  const unrelated = new Map<string, boolean>();
  const scope = { ...mirrored, isPolling: true };
  const poll = () => copyGroups(clusters, scope, unrelated).then(() => read.splice(0));
  const all = await poll();
  expect(all).toHaveLength(300);
  expect([...(await poll()), ...(await poll()), ...(await poll())]).toEqual(all);
  groups[299] = groupOf({ group: "g299", ...running });
  expect(await poll()).toEqual([...all.slice(0, 100), "g299"]);
});
