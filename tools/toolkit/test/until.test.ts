import { expect, test } from "vitest";
import { until, untilWithRetries } from "../src/until.ts";

const failover = Object.assign(new Error("no leader"), { retriable: true });

test("until polls as long as the condition is false", async () => {
  let polls = 0;
  await until("the third poll", () => ++polls === 3);
  expect(polls).toBe(3);
});

test("a timeout describes the state at its end", async () => {
  let state = "starting";
  const waiting = until({ what: () => `it runs, not ${state}`, maxMs: 0 }, () => {
    state = "stuck";
    return false;
  });
  await expect(waiting).rejects.toThrow("Timed out after 0 ms waiting until it runs, not stuck");
});

test("until passes on every error", async () => {
  await expect(until("it runs", () => Promise.reject(failover))).rejects.toBe(failover);
});

test("untilWithRetries passes on only the errors that are not retriable", async () => {
  const fatal = new Error("not authorized");
  const errors = [failover, failover];
  const waiting = untilWithRetries({ what: "it runs" }, () =>
    Promise.reject(errors.shift() ?? fatal),
  );
  await expect(waiting).rejects.toBe(fatal);
});

test("untilWithRetries names the last retriable error at the timeout", async () => {
  const waiting = untilWithRetries({ what: "it runs", maxMs: 0 }, () => Promise.reject(failover));
  await expect(waiting).rejects.toThrow("until it runs; the last error was: no leader");
});
