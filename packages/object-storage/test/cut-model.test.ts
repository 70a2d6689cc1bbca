// An exhaustive model of the cut (docs/design/backup.md#the-cut). Two brokers lead three logs. One
// producer commits a transfer and begins another, while holds expire and one leader changes.

import { expect, test } from "vitest";

/** Each entry commits in its log at any time after the entries that it depends on. */
const entries = [
  { name: "debit 1", log: "debits", after: [] },
  { name: "credit 1", log: "credits", after: [] },
  { name: "decision", log: "coordinator", after: ["debit 1", "credit 1"] },
  { name: "debit marker", log: "debits", after: ["decision"] },
  { name: "credit marker", log: "credits", after: ["decision"] },
  { name: "completion", log: "coordinator", after: ["debit marker", "credit marker"] },
  { name: "credit 2", log: "credits", after: ["completion"] },
];

const protocol = { holds: true, checksExpiry: true, checksLeaders: true, readsDecisions: true };
type Rules = typeof protocol;

interface State {
  readonly committed: readonly string[];
  /** Broker 0 leads the other logs. */
  readonly creditsLeader: number;
  readonly phases: readonly ("idle" | "held" | "expired" | "released")[];
  /** What each broker had committed in the logs that it led, when its hold began. */
  readonly recorded: readonly ({ committed: string[]; leadsCredits: boolean } | null)[];
  /** The truth at the instant at which the metadata was read. */
  readonly instant: Pick<State, "committed" | "creditsLeader"> | null;
}

function* successorsOf(state: State, rules: Rules): Generator<State> {
  const { committed, creditsLeader, phases, recorded, instant } = state;
  const leaderOf = (log: string) => (log === "credits" ? creditsLeader : 0);
  for (const { name, log, after } of entries) {
    const isHeld = rules.holds && phases[leaderOf(log)] === "held";
    const isReady = !committed.includes(name) && after.every((each) => committed.includes(each));
    if (isReady && !isHeld) yield { ...state, committed: [...committed, name].sort() };
  }
  if (creditsLeader === 1) yield { ...state, creditsLeader: 0 };
  if (instant === null && !phases.includes("idle")) {
    yield { ...state, instant: { committed, creditsLeader } };
  }
  for (const [broker, phase] of phases.entries()) {
    if (phase === "idle") {
      const own = entries.filter(({ log }) => leaderOf(log) === broker).map(({ name }) => name);
      const part = {
        committed: committed.filter((name) => own.includes(name)),
        leadsCredits: creditsLeader === broker,
      };
      yield {
        ...state,
        phases: phases.with(broker, "held"),
        recorded: recorded.with(broker, part),
      };
    }
    if (phase === "held") yield { ...state, phases: phases.with(broker, "expired") };
    const hasLasted = phase === "held" || (phase === "expired" && !rules.checksExpiry);
    if (instant !== null && hasLasted) yield { ...state, phases: phases.with(broker, "released") };
  }
}

/** Describes the restore of a valid cut. Returns null for a void or unfinished one. */
function outcomeOf({ phases, recorded, instant }: State, rules: Rules): string | null {
  if (instant === null || phases.some((phase) => phase !== "released")) return null;
  if (rules.checksLeaders && !recorded[instant.creditsLeader]!.leadsCredits) return null;
  const cut = new Set(recorded.flatMap((part) => part!.committed));
  if ([...cut].sort().join() !== instant.committed.join()) return "no instant";
  const isDecided = rules.readsDecisions && cut.has("decision") && !cut.has("completion");
  const restored = [
    cut.has("debit 1") && (cut.has("debit marker") || isDecided),
    cut.has("credit 1") && (cut.has("credit marker") || isDecided),
  ];
  if (cut.has("credit 2") && isDecided) return "torn";
  if (restored.some((isRestored) => isRestored !== cut.has("decision"))) return "torn";
  return cut.has("decision") ? "whole" : "absent";
}

function explore(rules: Rules): string[] {
  const first: State = {
    committed: [],
    creditsLeader: 1,
    phases: ["idle", "idle"],
    recorded: [null, null],
    instant: null,
  };
  const seen = new Map([[JSON.stringify(first), first]]);
  for (const state of seen.values()) {
    for (const next of successorsOf(state, rules)) seen.set(JSON.stringify(next), next);
  }
  return [...new Set([...seen.values()].flatMap((state) => outcomeOf(state, rules) ?? []))].sort();
}

test("in every schedule, a valid cut is one instant, and a transfer is whole or absent", () => {
  expect(explore(protocol)).toEqual(["absent", "whole"]);
});

test.each([
  ["holds", "no instant"],
  ["checksExpiry", "no instant"],
  ["checksLeaders", "no instant"],
  ["readsDecisions", "torn"],
])("without the rule %s, some cut is %s", (rule, outcome) => {
  expect(explore({ ...protocol, [rule]: false })).toContain(outcome);
});
