import { expect, test } from "vitest";
import { firstOf, hasStopped, rank, type Subject } from "../src/ui/pages/overview/ranking.ts";

const hourMs = 3_600_000;

function group(name: string, fields: object, problem?: string) {
  const healthy = { members: 1, lag: 3, lagMs: 0, commitAgeMs: 0, isChecked: true };
  const problems = problem ? [{ kind: problem, count: 5, ageMs: hourMs }] : [];
  return { kind: "Group", group: name, ...healthy, problems, ...fields } as unknown as Subject;
}

function queue(name: string, fields: object) {
  const healthy = { workers: 1, unfinished: 5, oldestAgeMs: 0, pausedTopics: [] };
  return { kind: "Queue", group: name, ...healthy, ...fields } as unknown as Subject;
}

const stoppedFor = (ms: number) => ({ members: 0, lag: 10_000, lagMs: ms, commitAgeMs: ms });

/** Ranks the subjects in both directions, and marks the alerts. */
function order(...subjects: Subject[]): string[] {
  const [forwards, backwards] = [subjects, subjects.toReversed()].map((each) =>
    rank(each).map(
      (entry) => `${"group" in entry ? entry.group : entry.kind}${entry.isAlert ? "!" : ""}`,
    ),
  );
  expect(backwards).toEqual(forwards);
  return forwards!;
}

test("live problems come first, then stopped groups, the latest first, then healthy ones", () => {
  expect(
    order(
      group("caught up", { lag: 0 }),
      group("busy", { lag: 50_000 }),
      group("abandoned", stoppedFor(2_000 * hourMs)),
      group("nightly", stoppedFor(20 * hourMs)),
      group("crashed", stoppedFor(hourMs), "noConsumer"),
      group("just crashed", stoppedFor(20_000)),
      group("slow", { lagMs: 70_000 }),
      group("hanging", { lag: null, lagMs: hourMs }, "neverCommitted"),
      group("stalled", { lagMs: 70_000 }, "stalled"),
    ),
  ).toEqual([
    "stalled!",
    "hanging!",
    "slow",
    "just crashed",
    "crashed",
    "nightly",
    "abandoned",
    "busy",
    "caught up",
  ]);
});

test("a group that crashed before it committed in one partition counts as stopped", () => {
  const stopped = (ageMs: number) =>
    hasStopped(group("g", { ...stoppedFor(ageMs), lag: 0 }, "uncommitted") as never);
  expect([1_000, hourMs, 20 * hourMs].map(stopped)).toEqual([false, true, false]);
});

test("an unknown lag is never ranked as zero", () => {
  expect(
    order(
      group("busy", { lagMs: 900 }),
      group("slow", { lagMs: hourMs }),
      group("no age", { lagMs: null }),
      group("partial", { lag: 0, lagMs: null }, "uncommitted"),
      group("unreadable", { lag: null, lagMs: null, isChecked: false }),
    ),
  ).toEqual(["unreadable", "slow", "no age", "partial", "busy"]);
  expect(order(queue("known", {}), queue("unknown", { unfinished: null }))[0]).toBe("unknown");
});

test("a group with only markers left, or with no offsets and no records, is not behind", () => {
  const groups = [group("a", { hasNoRecords: true }), group("b", { lag: null, lagMs: null })];
  expect(rank(groups).map(({ level }) => level)).toEqual(["done", "done"]);
});

test("all kinds share one order, of which each list shows its own kind", () => {
  const subjects = [
    queue("retired", { workers: 0, oldestAgeMs: 2_000 * hourMs }),
    group("crashed", stoppedFor(hourMs), "noConsumer"),
    { kind: "Transaction", ageMs: 20_000 } as Subject,
    queue("slow", { oldestAgeMs: hourMs }),
    { kind: "App", state: "crashed", problems: [], lag: 0 } as unknown as Subject,
  ];
  expect(order(...subjects)).toEqual(["App!", "slow!", "Transaction!", "retired!", "crashed"]);
  expect(firstOf(rank(subjects), "Queue").map((each) => each.group)).toEqual(["slow", "retired"]);
});
