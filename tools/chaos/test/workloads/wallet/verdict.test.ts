import { expect, test } from "vitest";
import type { BankEntry, Call, EventValue } from "../../../src/workloads/wallet/history.ts";
import {
  checkCounts,
  checkWallet,
  countsOf,
  minimums,
} from "../../../src/workloads/wallet/verdict.ts";

const deposit = { id: "d", type: "deposit", cents: 100, reference: "rd", isBooked: true } as const;
const paid = { id: "p", type: "payout", cents: 30, reference: "rp", isBooked: true } as const;
const slow = { id: "s", type: "payout", cents: 50, reference: "rs", isBooked: true } as const;
const large = { id: "l", type: "payout", cents: 21, reference: "rl", isBooked: false } as const;

type Step = [isAnswer: boolean, value: EventValue];

const steps: readonly Step[] = [
  [true, { ...deposit, balance: 100 }],
  [true, { ...paid, payout: "pending", balance: 70 }],
  [true, { ...slow, payout: "pending", balance: 20 }],
  [true, { ...large, balance: 20 }],
  [false, { ...paid, payout: "paid", balance: 20 }],
  [false, { ...slow, payout: "overdue", balance: 20 }],
  [false, { ...slow, payout: "cancelled", balance: 70 }],
  [true, { ...large, balance: 70 }],
  [true, { ...slow, payout: "cancelled", balance: 70 }],
  [true, { ...deposit, balance: 70 }],
];

/** Returns the history in which the callers got exactly the answers among these events. */
function historyOf(all = steps) {
  const events = all.map(([isAnswer, value], offset) => {
    return { account: "ada", partition: 0, offset, isAnswer, value };
  });
  const calls = [deposit, paid, slow, large].map(({ id, type, cents }): Call => {
    const answers = events
      .filter(({ isAnswer, value }) => isAnswer && value.id === id)
      .map(({ partition, offset, value }) => {
        return { partition, offset, value, status: value.isBooked ? 200 : 409 };
      });
    return { account: "ada", id, type, cents, attempts: answers.length, answers };
  });
  const bank = new Map<string, BankEntry>([
    ["rp", { result: "paid", cents: 30, isContested: false }],
    ["rs", { result: "cancelled", cents: 50, isContested: true }],
  ]);
  return { calls, events, bank };
}

function changed(index: number, change: Partial<EventValue>): Step[] {
  const [isAnswer, value] = steps[index]!;
  return steps.with(index, [isAnswer, { ...value, ...change }]);
}

test("a right history has no violation", () => {
  expect(checkWallet(historyOf()).flat()).toEqual([]);
});

test.for<[string, readonly Step[]]>([
  ["ada has 170 after d, but must have 70", changed(9, { balance: 170 })],
  ["ada has 20 after s, but must have 70", changed(6, { balance: 20 })],
  ["ada has 120 after s, but must have 70", changed(8, { balance: 120 })],
  ["ada is overdrawn after l: -1", changed(3, { isBooked: true, balance: -1 })],
  ["p was refused, but must be booked", changed(1, { isBooked: false })],
  ["A repeat of l has another outcome: 409, 200", changed(7, { isBooked: true })],
  ["ada has an event for d that no caller has sent", changed(0, { cents: 101 })],
  ["Payout p has ended 0 times", steps.toSpliced(4, 1)],
  ["Payout p has ended 2 times", steps.toSpliced(4, 0, steps[4]!)],
  ["Payout s is pending, but at the bank cancelled", changed(8, { payout: "pending" })],
])("wrong events are found: %s", ([violation, wrong]) => {
  expect(checkWallet(historyOf(wrong)).flat()).toContain(violation);
});

const entry = (result: BankEntry["result"], cents: number) => ({
  result,
  cents,
  isContested: false,
});
const notOwn = "d got an answer that is not its own committed event";

test.for<[string, (history: ReturnType<typeof historyOf>) => unknown]>([
  ["Payout s is cancelled, but at the bank paid", ({ bank }) => bank.set("rs", entry("paid", 50))],
  ["Payout s is cancelled, but at the bank unknown", ({ bank }) => bank.delete("rs")],
  ["Payout p has 30 cents, but at the bank 31", ({ bank }) => bank.set("rp", entry("paid", 31))],
  ["The bank has rl, which was never booked", ({ bank }) => bank.set("rl", entry("paid", 21))],
  ["p has no answer", ({ calls }) => calls[1]!.answers.pop()],
  ["d has 2 answers for 1 requests", ({ calls }) => calls[0]!.attempts--],
  [notOwn, ({ calls }) => calls[0]!.answers.push(calls[1]!.answers[0]!)],
  [notOwn, ({ calls }) => calls[0]!.answers.push(calls[0]!.answers[0]!)],
  [notOwn, ({ events }) => events.pop()],
  [
    "p was booked, but got the status 422",
    ({ calls }) => Object.assign(calls[1]!.answers[0]!, { status: 422 }),
  ],
])("wrong answers and ledgers are found: %s", ([violation, change]) => {
  const history = historyOf();
  change(history);
  expect(checkWallet(history).flat()).toContainEqual(expect.stringContaining(violation));
});

test("a run in which too little has happened fails", () => {
  const counts = countsOf(historyOf());
  const payouts = { timeouts: 1, refunds: 1, overtaken: 1, tooLate: 0 };
  expect(counts).toEqual({ commands: 4, refusals: 1, repeats: 3, ...payouts });
  expect(checkCounts(minimums)).toEqual([]);
  for (const [name, minimum] of Object.entries(minimums)) {
    expect(checkCounts({ ...minimums, [name]: minimum - 1 })).toEqual([
      `Too few ${name}: ${minimum - 1}, but a run needs ${minimum}`,
    ]);
  }
});
