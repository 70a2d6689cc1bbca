import { expect, test } from "vitest";
import { DeadlineWheel } from "../src/admission/deadlines.ts";
import { KeyTimers } from "../src/coordinator/key-timers.ts";
import { VirtualTime } from "./virtual-time.ts";

function newTimers() {
  const time = new VirtualTime();
  const wheel = new DeadlineWheel({ clock: time, timers: time });
  const fired: string[] = [];
  const timers = new KeyTimers({ clock: time, wheel, onDue: (key) => void fired.push(key) });
  return { time, timers, fired };
}

test("a timer that is already due cannot be postponed", async () => {
  const { time, timers, fired } = newTimers();
  timers.set("a", time.monotonicMs());
  timers.set("a", time.monotonicMs() + 60_000);
  await time.advance(20);
  expect(fired).toEqual(["a"]);
});

test("a backoff is neither shortened by later plans nor extended by later failures", async () => {
  const { time, timers, fired } = newTimers();
  timers.setWithBackoff("a", { atMs: 0, delayMs: 100 });
  timers.set("a", 0);
  await time.advance(80);
  expect(fired).toEqual([]);
  timers.setWithBackoff("a", { atMs: 0, delayMs: 100 });
  await time.advance(40);
  expect(fired).toEqual(["a"]);
});
