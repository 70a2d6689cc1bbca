import { ConnectError } from "@sordini/security";
import { expect, test } from "vitest";
import { SecurityFailures } from "../../src/cluster/security-failures.ts";
import { AuthenticationError } from "../../src/index.ts";

const refusal = new ConnectError("loginFailed", "it failed");

/** Returns the times of the failures that are final. "response" is a successful call. */
function finalAmong(toleranceMs: number, events: readonly (number | "response")[]): number[] {
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs, wallMs: () => nowMs };
  const failures = new SecurityFailures({ clock, target: "a:1", toleranceMs: () => toleranceMs });
  const final: number[] = [];
  for (const event of events) {
    if (event === "response") {
      failures.clear();
      continue;
    }
    nowMs = event;
    if (failures.record(refusal) instanceof AuthenticationError) final.push(event);
  }
  return final;
}

test("the first failure of a client that has never worked is final", () => {
  expect(finalAmong(0, [5])).toEqual([5]);
});

test("failures are final once they have continued for the whole timeout", () => {
  expect(finalAmong(30, [0, 10, 20, 29, 30, 31])).toEqual([30, 31]);
});

test("a response or a long pause starts the timeout again", () => {
  expect(finalAmong(30, [0, 10, 20, "response", 30, 40, 50])).toEqual([]);
  expect(finalAmong(30, [0, 100, 110, 120])).toEqual([]);
});
