import type { ShareCounts } from "@sordini/model";
import { expect, test } from "vitest";
import { checkDeliveries } from "../../src/checkers/share/deliveries.ts";
import type {
  Delivery,
  GroupRules,
  LoggedJob,
  SentAcknowledgement,
  ShareTruth,
} from "../../src/checkers/share/history.ts";
import { checkOutcomes, longDelayMs } from "../../src/checkers/share/outcomes.ts";

/** How a history differs from one in which offset 0 was delivered at time 100 and is active. */
interface Case {
  readonly job?: Partial<LoggedJob>;
  readonly got?: Partial<Delivery>;
  readonly sent?: Partial<SentAcknowledgement>;
  readonly rules?: Partial<GroupRules>;
  readonly truth?: Partial<ShareTruth>;
  readonly start?: number;
  readonly counts?: Partial<ShareCounts>;
}

function check(given: Case): string | null {
  const { start = 0, counts = { active: 1 - start } } = given;
  const base = { offset: 0, stateEpoch: 1 };
  const got = { ...base, value: "a", sentAtMs: 99, receivedAtMs: 100, clockFault: "none" } as const;
  const sent = { ...base, type: "accept", delayMs: 0, sentAtMs: 0, outcome: 10 } as const;
  const history = {
    name: "g",
    rules: { readsCommitted: true, deliveryCountLimit: 2, hasDeadLetters: true, ...given.rules },
    deliveries: [{ ...got, clockRateMax: 1.5, ...given.got }],
    acknowledgements: given.sent ? [{ ...sent, ...given.sent }] : [],
    unansweredFetches: 0,
  };
  const jobs = new Map([[0, { value: "a", isCommitted: true, isSuperseded: false, ...given.job }]]);
  const truth = { jobs, firstOffset: 0, deadLetters: [], ...given.truth };
  const none = { ready: 0, active: 0, retrying: 0, deadLettering: 0, dead: 0, expired: 0 };
  checkDeliveries(history, truth);
  return checkOutcomes(history, truth, {
    start,
    next: 1,
    lastEpoch: 0,
    counts: { ...none, ...counts },
  });
}

const rejected = { start: 1, sent: { type: "reject", outcome: 200 } } as const;
const archived = { start: 1, rules: { hasDeadLetters: false }, counts: { dead: 1 } };
const letter = (value: string) => ({ truth: { deadLetters: [{ offset: 0, value }] } });
const released = (delayMs: number, got: Partial<Delivery> = {}): Case => ({
  sent: { type: "release", delayMs },
  got,
});

test.each<[string, string, Case]>([
  ["I86", "a skipped record", { start: 1 }],
  ["I86", "a record that is missing from the window", { counts: {} }],
  ["I86", "a refused accept that took effect", { start: 1, sent: { outcome: "refused" } }],
  ["I86", "a record archived before the limit", archived],
  ["I86", "a dead letter without a failure", letter("a")],
  ["I87", "an undone accept", { sent: {} }],
  ["I87", "an undone reject", { sent: { type: "reject" } }],
  ["I88", "an early retry", released(101)],
  ["I88", "a retry that no fast clock explains", released(151, { clockFault: "undetectable" })],
  [
    "I88",
    "a trusted wrong clock",
    released(longDelayMs, { stateEpoch: 2, clockFault: "detectable" }),
  ],
  ["I89", "an aborted record", { job: { isCommitted: false } }],
  ["I89", "wrong bytes", { got: { value: "b" } }],
  ["I89", "missing bytes", { got: { value: null } }],
  ["I89", "a dropped dead letter", rejected],
  ["I89", "a wrong dead letter", { ...rejected, ...letter("b") }],
])("%s reports %s", (invariant, _, given) => {
  expect(() => check(given)).toThrow(invariant);
});

test.each<[string, Case]>([
  ["an accept without a response", { start: 1, sent: { outcome: "unknown" } }],
  ["a dead letter", { ...rejected, ...letter("a") }],
  ["an archived reject", { ...rejected, ...archived }],
  ["retention", { start: 1, truth: { firstOffset: 1 } }],
  ["compaction", { start: 1, job: { isSuperseded: true }, got: { value: null } }],
])("a group has drained after %s", (_, given) => {
  expect(check(given)).toBeNull();
});

test("a retry that is on time is legal, and L17 waits for its outcome", () => {
  expect(check(released(100))).toContain("waits for [0]");
});
