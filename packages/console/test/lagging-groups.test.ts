import type { GroupSummary } from "@sordini/client";
import type { GroupProblem } from "@sordini/model/group-progress";
import { expect, test } from "vitest";
import { rankGroups } from "../src/api/lagging-groups.ts";

function summary(group: string, fields: Partial<GroupSummary>): GroupSummary {
  const listing = { group, type: "classic", state: "Stable", protocolType: "consumer" } as const;
  const progress = { members: 1, lag: 1, lagMs: 70_000, commitAgeMs: 70_000 };
  return { ...listing, ...progress, problems: [], isChecked: true, ...fields };
}

function withProblem(group: string, kind: GroupProblem["kind"], ageMs: number): GroupSummary {
  const place = { topic: "orders", partition: 0, offset: 0, recordOffset: 0 };
  return summary(group, { problems: [{ ...place, kind, count: 5, ageMs }] });
}

test("stalled groups come first, however old the records of idle groups are", () => {
  const idle = [1, 2, 3, 4, 5].map((n) => summary(`idle-${n}`, { members: 0, lagMs: 1e9 }));
  const groups = [
    ...idle,
    withProblem("new", "neverCommitted", 1_000),
    withProblem("hanging", "neverCommitted", 1e9),
    withProblem("stalled", "stalled", 70_000),
  ];
  const { stuck, worst } = rankGroups({ groups, complete: true, warnings: [] });
  expect(stuck.map(({ group }) => group)).toEqual(["stalled", "hanging"]);
  expect(worst.slice(0, 3).map(({ members }) => members)).toEqual([1, 1, 1]);
});

test("a group that has only transaction markers left is not behind", () => {
  const groups = [summary("done", { lagMs: 0, hasNoRecords: true }), summary("new", { lagMs: 0 })];
  const { worst } = rankGroups({ groups, complete: true, warnings: [] });
  expect(worst.map(({ group }) => group)).toEqual(["new"]);
});

test("the number of groups is unknown if the list is incomplete", () => {
  expect(rankGroups({ groups: [], complete: false, warnings: ["x"] }).groups).toBeNull();
});

test("a group that could not be checked is named, unless it is listed as stuck", () => {
  const groups = [
    summary("well", {}),
    summary("unknown", { lagMs: null, isChecked: false }),
    { ...withProblem("stalled", "stalled", 70_000), isChecked: false },
  ];
  expect(rankGroups({ groups, complete: true, warnings: [] })).toMatchObject({
    unchecked: ["unknown"],
    uncheckedCount: 1,
  });
});
