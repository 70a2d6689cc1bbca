import type { Clock, Timers } from "@sordini/base";
import { expect, test } from "vitest";
import { Alarm } from "../src/raft-node/alarm.ts";

/** A fake event loop whose timers fire only when the test advances it. */
class Loop implements Clock, Timers {
  nowMs = 1_000;
  readonly #timers = new Set<{ readonly at: number; readonly callback: () => void }>();

  monotonicMs(): number {
    return this.nowMs;
  }

  wallMs(): number {
    return this.nowMs;
  }

  after(delayMs: number, callback: () => void) {
    const timer = { at: this.nowMs + delayMs, callback };
    this.#timers.add(timer);
    return { cancel: () => void this.#timers.delete(timer) };
  }

  soon(callback: () => void): void {
    this.after(0, callback);
  }

  /** Advances the clock in one jump, and only then fires the timers that are due. */
  stall(ms: number): void {
    this.nowMs += ms;
    for (const timer of [...this.#timers].sort((a, b) => a.at - b.at)) {
      if (timer.at > this.nowMs || !this.#timers.delete(timer)) continue;
      timer.callback();
    }
  }

  run(ms: number): void {
    for (let i = 0; i < ms; i++) this.stall(1);
  }
}

function newAlarm() {
  const loop = new Loop();
  const rung: number[] = [];
  const alarm: Alarm = new Alarm({
    clock: loop,
    timers: loop,
    intervalMs: 50,
    ring: () => {
      rung.push(alarm.now());
      alarm.ringAt(Number.POSITIVE_INFINITY);
    },
  });
  return { loop, alarm, rung };
}

test("rings once at the requested time, regardless of the check interval", () => {
  const { loop, alarm, rung } = newAlarm();
  for (const at of [1_020, 1_300, 1_100]) {
    alarm.ringAt(at);
    loop.run(200);
  }
  expect(rung).toEqual([1_020, 1_300, 1_401]); // A time in the past is not a stall.
});

test("rings at the most recently requested time", () => {
  const { loop, alarm, rung } = newAlarm();
  for (const at of [1_010, 1_170, 1_130]) alarm.ringAt(at);
  loop.run(200);
  expect(rung).toEqual([1_130]);
});

test("an earlier time replaces a later one", () => {
  const { loop, alarm, rung } = newAlarm();
  alarm.ringAt(1_040);
  alarm.ringAt(1_010);
  loop.run(30);
  expect(rung).toEqual([1_010]);
});

test("does not count the time during which the process was stalled", () => {
  const { loop, alarm, rung } = newAlarm();
  alarm.ringAt(1_300); // An election timeout.
  loop.run(10);
  loop.stall(5_000);
  expect(alarm.now()).toBe(1_050); // The time of the next scheduled check.
  loop.run(20);
  expect(alarm.now()).toBe(1_070);
  expect(rung).toEqual([]);
  loop.run(230);
  expect(rung).toEqual([1_300]);
});

test("detects a stall even if the clock is read before the timer fires", () => {
  const { loop, alarm } = newAlarm();
  alarm.ringAt(1_300);
  loop.nowMs += 5_000;
  expect(alarm.now()).toBe(1_050);
  expect(alarm.now()).toBe(1_050);
});

test("does not treat a small delay as a stall", () => {
  const { loop, alarm } = newAlarm();
  alarm.ringAt(1_010);
  loop.nowMs += 25;
  expect(alarm.now()).toBe(1_025);
});
