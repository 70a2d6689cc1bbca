import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { withinDeadline } from "../src/retries/waiting.ts";

const unhandled = vi.fn();

beforeEach(() => void process.on("unhandledRejection", unhandled));
afterEach(() => void process.off("unhandledRejection", unhandled));

// The promise is already running, so an unhandled rejection would crash the application.
test("within handles the promise's rejection even if creating the timer throws", async () => {
  const timers = {
    soon: () => {},
    after: () => {
      throw new Error("no timer");
    },
  };
  const clock = { monotonicMs: () => 0, wallMs: () => 0 };
  const work = Promise.withResolvers<void>();
  await expect(withinDeadline({ clock, timers }, work.promise, 10)).rejects.toThrow("no timer");
  work.reject(new Error("the work has failed"));
  await setImmediate();
  expect(unhandled).not.toHaveBeenCalled();
});
