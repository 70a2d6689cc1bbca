import { expect, test } from "vitest";
import { anonymousPrincipal, Budget } from "../src/index.ts";

const createBudget = () =>
  new Budget({ total: 1024, principalOf: (client: string) => client.split("/")[0] as string });

/** Takes one unit on each of many connections, and returns how many the principal got. */
function fill(budget: Budget, principal: string): number {
  let count = 0;
  while (budget.isWithinPortion(principal)) budget.acquire(`${principal}/${count++}`, 1);
  return count;
}

test("each principal leaves something for the next, however many connections it has", () => {
  const budget = createBudget();
  expect(["a", "b", "c", "d"].map((each) => fill(budget, each))).toEqual([768, 192, 48, 16]);
  expect(budget.hasCapacity("a/0")).toBe(false);
});

test("anonymous clients may use everything, but cannot lock out a user", () => {
  const budget = createBudget();
  expect([fill(budget, anonymousPrincipal), fill(budget, "a")]).toEqual([1024, 16]);
});

test("any number of principals uses at most twice the total", () => {
  const budget = createBudget();
  for (let i = 0; i < 200; i++) fill(budget, `user${i}`);
  expect(budget.used).toBeLessThanOrEqual(2048);
});

test("a connection resumes when another one of its principal releases the portion", () => {
  const budget = createBudget();
  fill(budget, "a");
  let hasResumed = false;
  budget.onceAvailable("a/0", () => (hasResumed = true));
  expect(hasResumed).toBe(false);
  budget.release("a/1", 1);
  expect(hasResumed).toBe(true);
});
