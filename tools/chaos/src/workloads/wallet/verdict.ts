import { isDeepStrictEqual } from "node:util";
import type { Call, EventValue, Position, WalletEvent, WalletHistory } from "./history.ts";

/** A run proves too little unless each of these has happened so often. */
export const minimums = {
  commands: 200,
  refusals: 10,
  /** Commands that the wallet has answered more than once. */
  repeats: 20,
  timeouts: 10,
  refunds: 5,
  /** Payments that reached the bank after their cancel. */
  overtaken: 1,
  /** Cancels that reached the bank after their payment. */
  tooLate: 1,
};

export type Counts = typeof minimums;

/** Returns the violations of a finished run: one list for each checker. */
export function checkWallet(history: WalletHistory): string[][] {
  const checkers = [checkBalances, checkAnswers, checkPayouts];
  return checkers.map((check) => Array.from(check(history)));
}

export function countsOf({ calls, events, bank }: WalletHistory): Counts {
  const commandsWith = (holds: (value: EventValue) => boolean): number =>
    new Set(events.filter(({ value }) => holds(value)).map(({ value }) => value.id)).size;
  const answers = eventsById(events.filter(({ isAnswer }) => isAnswer));
  const contested = [...bank.values()].filter(({ isContested }) => isContested);
  return {
    commands: calls.filter((call) => call.answers.length > 0).length,
    refusals: commandsWith(({ isBooked }) => !isBooked),
    repeats: [...answers.values()].filter(({ length }) => length > 1).length,
    timeouts: commandsWith(({ payout }) => payout === "overdue"),
    refunds: commandsWith(({ payout }) => payout === "cancelled"),
    overtaken: contested.filter(({ result }) => result === "cancelled").length,
    tooLate: contested.filter(({ result }) => result === "paid").length,
  };
}

export function checkCounts(counts: Counts): string[] {
  return (Object.keys(minimums) as (keyof Counts)[])
    .filter((name) => counts[name] < minimums[name])
    .map((name) => `Too few ${name}: ${counts[name]}, but a run needs ${minimums[name]}`);
}

/**
 * Computes each balance from the callers' amounts. The events contribute only their order: a
 * command counts at its first event, and a refund at the first that says "cancelled".
 */
function* checkBalances({ calls, events }: WalletHistory): Generator<string> {
  const callsById = new Map(calls.map((call) => [call.id, call]));
  const balances = new Map<string, number>();
  const outcomes = new Map<string, boolean>();
  const refunded = new Set<string>();
  for (const { account, value } of events) {
    const { id } = value;
    const call = callsById.get(id);
    if (call?.account !== account || call.type !== value.type || call.cents !== value.cents) {
      yield `${account} has an event for ${id} that no caller has sent`;
      continue;
    }
    let balance = balances.get(account) ?? 0;
    if (!outcomes.has(id)) {
      const change = call.type === "deposit" ? call.cents : -call.cents;
      outcomes.set(id, balance + change >= 0);
      if (balance + change >= 0) balance += change;
    }
    if (value.payout === "cancelled" && !refunded.has(id)) {
      refunded.add(id);
      balance += call.cents;
    }
    if (value.isBooked !== outcomes.get(id)) {
      yield `${id} was ${outcomeOf(value)}, but must be ${value.isBooked ? "refused" : "booked"}`;
    }
    if (value.balance < 0) yield `${account} is overdrawn after ${id}: ${value.balance}`;
    if (value.balance !== balance) {
      yield `${account} has ${value.balance} after ${id}, but must have ${balance}`;
    }
    balances.set(account, balance);
  }
}

/** Each answer must be a committed event of its command, and no two requests may share one. */
function* checkAnswers({ calls, events }: WalletHistory): Generator<string> {
  const unused = new Map(events.map((event) => [positionOf(event), event]));
  const eventsOf = eventsById(events.filter(({ isAnswer }) => isAnswer));
  for (const call of calls) {
    const { id, answers, attempts } = call;
    if (answers.length === 0) yield `${id} has no answer`;
    const statuses = answers.map(({ status }) => status);
    if (new Set(statuses).size > 1) {
      yield `A repeat of ${id} has another outcome: ${statuses.join(", ")}`;
    }
    const written = eventsOf.get(id)?.length ?? 0;
    if (written > attempts) yield `${id} has ${written} answers for ${attempts} requests`;
    for (const answer of answers) {
      const { status, value } = answer;
      const event = unused.get(positionOf(answer));
      unused.delete(positionOf(answer));
      if (!isAnswerTo(call, event) || !isDeepStrictEqual(event?.value, value)) {
        yield `${id} got an answer that is not its own committed event: ${JSON.stringify(answer)}`;
      } else if (status !== (value.isBooked ? 200 : 409)) {
        yield `${id} was ${outcomeOf(value)}, but got the status ${status}`;
      }
    }
  }
}

/** Each booked payout must end once, as the bank's ledger says, and the bank must have no other. */
function* checkPayouts({ events, bank }: WalletHistory): Generator<string> {
  const unmatched = new Set(bank.keys());
  for (const [id, own] of eventsById(events)) {
    const { type, isBooked, reference, cents } = (own[0] as WalletEvent).value;
    if (type !== "payout" || !isBooked) continue;
    unmatched.delete(reference);
    const ends = own.filter(({ isAnswer, value }) => !isAnswer && hasEnded(value));
    if (ends.length !== 1) {
      yield `Payout ${id} has ended ${ends.length} times`;
      continue;
    }
    const entry = bank.get(reference);
    const since = own.slice(own.findIndex(({ value }) => hasEnded(value)));
    const wrong = since.find(({ value }) => value.payout !== entry?.result);
    if (wrong !== undefined) {
      yield `Payout ${id} is ${wrong.value.payout}, but at the bank ${entry?.result ?? "unknown"}`;
    } else if (entry?.cents !== cents) {
      yield `Payout ${id} has ${cents} cents, but at the bank ${entry?.cents}`;
    }
  }
  for (const reference of unmatched) yield `The bank has ${reference}, which was never booked`;
}

export function hasEnded({ payout }: EventValue): boolean {
  return payout === "paid" || payout === "cancelled";
}

function isAnswerTo({ account, id }: Call, event: WalletEvent | undefined): boolean {
  return event?.isAnswer === true && event.account === account && event.value.id === id;
}

function eventsById(events: readonly WalletEvent[]): Map<string, WalletEvent[]> {
  return Map.groupBy(events, ({ value }) => value.id);
}

function positionOf({ partition, offset }: Position): string {
  return `${partition}:${offset}`;
}

function outcomeOf({ isBooked }: EventValue): string {
  return isBooked ? "booked" : "refused";
}
