import { expect, test } from "vitest";
import { CallerBudget } from "../src/admission/caller-budget.ts";

function waitFor(budget: CallerBudget, caller: string): string[] {
  const calls: string[] = [];
  budget.onceRoom(caller, () => calls.push(caller));
  return calls;
}

test("who waits for room is called once, when there is some", () => {
  const budget = new CallerBudget({ totalMax: 100, callerMax: 10 });
  expect(waitFor(budget, "a")).toEqual(["a"]); // at once
  budget.take("a", 12);
  const later = waitFor(budget, "a");
  budget.release("a", 1);
  expect([budget.hasRoom("a"), later]).toEqual([false, []]);
  budget.release("a", 2);
  budget.release("a", 2);
  expect([budget.hasRoom("a"), later]).toEqual([true, ["a"]]);
  expect(() => budget.release("a", 8)).toThrow("released 8 more");
  expect(() => budget.take("a", 0.1)).toThrow("takes 0.1");
});

test("a caller that has taken its share leaves the others theirs", () => {
  const budget = new CallerBudget({ totalMax: 100, callerMax: 10 });
  budget.take("greedy", 50);
  budget.take("modest", 5);
  expect([budget.hasRoom("greedy"), budget.hasRoom("modest")]).toEqual([false, true]);
});

test("when all is taken, only those who hold nothing have room", () => {
  const budget = new CallerBudget({ totalMax: 20, callerMax: 10 });
  budget.take("a", 9);
  budget.take("b", 11);
  expect(["a", "b", "new"].map((caller) => budget.hasRoom(caller))).toEqual([false, false, true]);
});

test("what one caller gives back wakes those who waited because of it", () => {
  const budget = new CallerBudget({ totalMax: 20, callerMax: 20 });
  budget.take("a", 18);
  budget.take("b", 4);
  const waiting = waitFor(budget, "b");
  budget.release("a", 4);
  expect([budget.hasRoom("b"), waiting]).toEqual([true, []]); // not around the bound ...
  budget.release("a", 4);
  expect(waiting).toEqual(["b"]); // ... but with room for some
});
