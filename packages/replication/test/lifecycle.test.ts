import { describe, expect, test } from "vitest";
import {
  decideReplica,
  decideUnassignedLog,
  type LifecycleRow,
  lifecycleRows,
  type ReplicaFacts,
  type ReplicaRow,
  replicaRows,
  type UnassignedLogFacts,
  unassignedLogRows,
} from "../src/lifecycle.ts";

/** The values are keys, so that the compiler notices a fact or a value that is left out. */
type Domains<Facts> = {
  [Name in keyof Facts]: Facts[Name] extends string ? Record<Facts[Name], 1> : "boolean";
};

function enumerate<Facts>(domains: Domains<Facts>): Facts[] {
  let all: object[] = [{}];
  for (const [name, domain] of Object.entries<object | "boolean">(domains)) {
    const values = domain === "boolean" ? [false, true] : Object.keys(domain);
    all = all.flatMap((facts) => values.map((value) => ({ ...facts, [name]: value })));
  }
  return all as Facts[];
}

const replicas = enumerate<ReplicaFacts>({
  log: {
    absent: 1,
    unlisted: 1,
    unopened: 1,
    superseded: 1,
    salvaged: 1,
    corrupt: 1,
    full: 1,
    failed: 1,
    intact: 1,
  },
  leader: { self: 1, other: 1, none: 1 },
  membership: { complete: 1, sole: 1, attached: 1, outside: 1 },
  mayHaveLostMove: "boolean",
  store: { agrees: 1, unread: 1, unconfigured: 1, diverged: 1 },
  isLoaded: "boolean",
  isEpochStale: "boolean",
}).map((facts) => ({ facts, row: decideReplica(facts) }));

const unassigned = enumerate<UnassignedLogFacts>({
  metadata: { topicDeleted: 1, removed: 1, complete: 1, nothing: 1 },
  log: { empty: 1, records: 1, corrupt: 1 },
  mayBeOnlyCopy: "boolean",
  isIsrVerified: "boolean",
  isCompared: "boolean",
}).map((facts) => ({ facts, row: decideUnassignedLog(facts) }));

function matchingLabels<Facts>(rows: readonly LifecycleRow<Facts, string, string>[], facts: Facts) {
  const isMet = ([name, wanted]: [string, unknown]) =>
    [wanted].flat().includes(facts[name as keyof Facts]);
  return rows.filter(({ when }) => Object.entries(when).every(isMet)).map(({ label }) => label);
}

/** Checks that the table has the outcome if, and only if, the facts meet the rule. */
function expectExactly(outcome: Partial<ReplicaRow>, rule: (facts: ReplicaFacts) => boolean): void {
  const hasOutcome = ({ state, action }: ReplicaRow) =>
    state === (outcome.state ?? state) && action === (outcome.action ?? action);
  expect(replicas.find(({ facts, row }) => hasOutcome(row) !== rule(facts))).toBeUndefined();
}

const isComplete = ({ membership }: ReplicaFacts) => ["complete", "sole"].includes(membership);
const isMissing = ({ log }: ReplicaFacts) => log === "absent" || log === "unlisted";
const isUnusable = ({ log }: ReplicaFacts) => log === "corrupt" || log === "superseded";
const isElected = ({ log, leader }: ReplicaFacts) =>
  leader === "self" && (log === "intact" || log === "full");

test("exactly one row matches each combination of facts", () => {
  const wrong = [
    ...replicas.filter(({ facts, row }) => matchingLabels(replicaRows, facts).join() !== row.label),
    ...unassigned.filter(
      ({ facts, row }) => matchingLabels(unassignedLogRows, facts).join() !== row.label,
    ),
  ];
  expect(wrong[0]).toBeUndefined();
});

test("every row is used, and has a label of its own", () => {
  const used = new Set([...replicas, ...unassigned].map(({ row }) => row.label));
  expect([...used].sort()).toEqual(lifecycleRows.map(({ label }) => label).sort());
});

describe("an assigned replica", () => {
  test("leads once it is elected, agrees with the store and has its producer state", () => {
    const agrees = (facts: ReplicaFacts) => isElected(facts) && facts.store === "agrees";
    const mayLead = (facts: ReplicaFacts) => agrees(facts) && facts.isLoaded && !facts.isEpochStale;
    expectExactly({ action: "load" }, (facts) => agrees(facts) && !facts.isLoaded);
    expectExactly({ state: "leader" }, (facts) => mayLead(facts) && facts.log === "intact");
    expectExactly({ state: "readOnly" }, (facts) => mayLead(facts) && facts.log === "full");
  });

  test("follows only with an intact log, and never a stale leader", () => {
    expectExactly(
      { state: "follower" },
      ({ log, leader, isEpochStale }) => log === "intact" && leader === "other" && !isEpochStale,
    );
  });

  test("is given a role in no other state", () => {
    const withRole = ["leader", "readOnly", "follower", "idle"];
    for (const { state, action, label } of replicaRows) {
      expect([label, action === "applyAssignment"]).toEqual([label, withRole.includes(state)]);
    }
  });

  test("gets no empty log while it is complete and may have lost one (I16)", () => {
    const mayHaveLostLog = (facts: ReplicaFacts) =>
      isComplete(facts) && (facts.log === "unlisted" || facts.mayHaveLostMove);
    expectExactly({ action: "create" }, (facts) => isMissing(facts) && !mayHaveLostLog(facts));
  });

  test("gives up a corrupt log only if another broker leads and does not count on it", () => {
    expectExactly(
      { action: "quarantine" },
      (facts) => isUnusable(facts) && facts.leader === "other" && facts.membership === "outside",
    );
  });

  test("leaves the ISR only if its log is corrupt or lost", () => {
    expectExactly({ action: "leaveIsr" }, (facts) => {
      if (isMissing(facts)) return isComplete(facts) && facts.mayHaveLostMove;
      const isJoining = facts.membership === "attached" && facts.leader === "other";
      return isUnusable(facts) && (facts.membership === "complete" || isJoining);
    });
  });

  test("fills the holes of a salvaged log before it leads", () => {
    expectExactly(
      { action: "fillHoles" },
      ({ log, leader }) => log === "salvaged" && leader === "self",
    );
  });

  test("restarts its log only as a leader that has diverged from the store (I95)", () => {
    expectExactly({ action: "readStore" }, (facts) => isElected(facts) && facts.store === "unread");
    expectExactly(
      { action: "quarantineAndRestart" },
      (facts) => isElected(facts) && facts.log === "intact" && facts.store === "diverged",
    );
  });
});

describe("an unassigned log", () => {
  test("is deleted if, and only if, there is proof that no record is lost (I78, I80)", () => {
    for (const { facts, row } of unassigned) {
      const isOnOthers = facts.log === "records" && facts.isIsrVerified && facts.isCompared;
      const isRemoved = facts.metadata === "removed" && !facts.mayBeOnlyCopy;
      const isRedundant = isRemoved && (facts.log === "empty" || isOnOthers);
      const hasProof = facts.metadata === "topicDeleted" || isRedundant;
      expect([facts, row.action === "delete"]).toEqual([facts, hasProof]);
    }
  });

  test("stays in place if the controller counts on it", () => {
    for (const { facts, row } of unassigned) {
      expect(row.action === "keep").toBe(facts.metadata === "complete");
    }
  });

  test("is quarantined if the metadata says nothing about it", () => {
    const strays = unassigned.filter(({ facts }) => facts.metadata === "nothing");
    expect(new Set(strays.map(({ row }) => row.action))).toEqual(new Set(["quarantine"]));
  });

  test("is verified, compared and deleted after an ordinary move", () => {
    const moved = { metadata: "removed", log: "records", mayBeOnlyCopy: false } as const;
    const steps = [
      { isIsrVerified: false, isCompared: false },
      { isIsrVerified: true, isCompared: false },
      { isIsrVerified: true, isCompared: true },
    ];
    const actions = steps.map((step) => decideUnassignedLog({ ...moved, ...step }).action);
    expect(actions).toEqual(["verifyIsr", "compare", "delete"]);
  });
});
