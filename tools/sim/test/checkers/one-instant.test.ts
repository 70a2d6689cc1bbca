import { expect, test } from "vitest";
import { checkOneInstant, type Operation } from "../../src/checkers/one-instant.ts";

function at(startedMs: number, writes: Record<string, string | null>, tookMs = 5): Operation {
  return { writes: new Map(Object.entries(writes)), startedMs, acknowledgedMs: startedMs + tookMs };
}

const history = [
  at(0, { offset: "1" }),
  at(10, { job: "a" }),
  at(20, { debit: "t", credit: "t", offset: "2" }),
  at(22, { concurrent: "c" }),
  at(30, { unacknowledged: "u" }, Infinity),
  at(Infinity, { aborted: "x" }),
  at(40, { job: null }),
  at(50, { offset: "3" }),
  at(200, { late: "l" }),
];
const transfer = { debit: "t", credit: "t", offset: "2" };

function check(state: Record<string, string>): void {
  checkOneInstant(history, new Map(Object.entries(state)), { beganMs: 8, endedMs: 100 });
}

test.each<Record<string, string>>([
  { offset: "1" },
  { offset: "1", job: "a", concurrent: "c" },
  { ...transfer, job: "a" },
  { ...transfer, concurrent: "c", unacknowledged: "u" },
  { ...transfer, concurrent: "c", offset: "3" },
])("accepts %j", (state) => {
  expect(() => check(state)).not.toThrow();
});

test.each<[string, Record<string, string>, string]>([
  ["an old state", {}, "before the backup began"],
  ["a torn transaction", { job: "a", debit: "t", offset: "2" }, "credit = null, and so only"],
  ["a transaction without its offset", { ...transfer, job: "a", offset: "1" }, "only a part"],
  ["an aborted record", { offset: "1", aborted: "x" }, "never committed"],
  ["an invented value", { offset: "7" }, "no client wrote"],
  ["a later record", { late: "l" }, "from after the backup"],
  ["a job that returns", { ...transfer, concurrent: "c", offset: "3", job: "a" }, "has job = a"],
  ["a job that has finished too early", transfer, "before the restored {job = null}"],
])("rejects %s", (_, state, message) => {
  expect(() => check(state)).toThrow(message);
});
