import { expect, inject, test } from "vitest";
import { mostCompleteLog, uncleanCandidates } from "../src/log-comparison.ts";
import { explore } from "./election-model.ts";

const bounds =
  inject("runsFactor") > 1 ? { epochsMax: 5, recordsMax: 2 } : { epochsMax: 4, recordsMax: 1 };

test.each(["replaced", "shortened", "rolledBack"] as const)(
  "no election loses a committed record if one disk is %s",
  (fault) => {
    const { states, loss } = explore({ ...bounds, fault, unclean: uncleanCandidates });
    expect(loss).toBeNull();
    expect(states).toBeGreaterThan(5_000);
  },
);

test("the model finds a loss if any eligible replica wins without a comparison", () => {
  const choose: typeof mostCompleteLog = (logs, eligible) =>
    logs.find(({ brokerId }) => eligible?.includes(brokerId));
  expect(explore({ ...bounds, fault: "shortened", choose }).loss).not.toBeNull();
});

test("the model finds a loss if the latest epoch wins without extending an eligible log", () => {
  const choose: typeof mostCompleteLog = (logs, eligible) =>
    logs.some(({ brokerId }) => eligible?.includes(brokerId)) ? mostCompleteLog(logs) : undefined;
  expect(explore({ ...bounds, fault: "none", choose }).loss).not.toBeNull();
});

test("the model finds a loss if an unclean election may choose any live log", () => {
  expect(explore({ ...bounds, fault: "replaced", unclean: (logs) => logs }).loss).not.toBeNull();
});
