import { randomBytes } from "node:crypto";
import type { Timers } from "@sordini/base";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { SlicedTransport } from "../../src/connections/sliced-transport.ts";
import { sliceBytesMin, slicedBytesPerMs, unslicedBytesMax } from "../../src/limits.ts";

const data = randomBytes(16 << 20);

/** A socket and an event loop that advance on demand. Responses are consecutive parts of `data`. */
function connect() {
  const state = { nowMs: 0, queued: 0, written: 0, accepted: 0, reported: 0, endedAt: -1 };
  const callbacks: (() => void)[] = [];
  const tasks: (() => void)[] = [];
  const ignore = () => undefined;
  const socket = {
    write(bytes: Uint8Array, sent: () => void) {
      expect(bytes.byteOffset - data.byteOffset).toBe(state.written);
      const end = (state.written += bytes.length);
      callbacks.push(() => (state.accepted = end), sent);
    },
    end: () => (state.endedAt = state.written),
    cork: ignore,
    uncork: ignore,
    pause: ignore,
    resume: ignore,
    destroy: ignore,
  };
  const timers = { soon: (task: () => void) => void tasks.push(task) } as unknown as Timers;
  const clock = { monotonicMs: () => state.nowMs };
  const transport = new SlicedTransport(socket, { clock, timers }, ignore);
  const respond = (...sizes: number[]) => {
    transport.cork();
    for (const size of sizes) {
      const end = (state.queued += size);
      transport.write(data.subarray(end - size, end), () => {
        // This callback releases the part's memory budget.
        expect(state.accepted).toBeGreaterThanOrEqual(end);
        state.reported += size;
      });
    }
    transport.uncork();
  };
  /** Returns the bytes that one tick writes, after other work has taken `busyMs`. */
  const tick = ({ busyMs = 0, isReading = true } = {}) => {
    const before = state.written;
    if (isReading) for (const callback of callbacks.splice(0)) callback();
    state.nowMs += busyMs;
    for (const task of tasks.splice(0)) task();
    return state.written - before;
  };
  return { state, transport, respond, tick };
}

test("small responses are written at once, however many there are", () => {
  const { state, respond } = connect();
  for (let count = 0; count < 10; count++) respond(100, 1 << 20);
  expect(state.written).toBe(state.queued);
});

test("a slice waits for the client, and grows on a busy broker", () => {
  const { state, respond, tick } = connect();
  respond(data.length);
  expect(state.written).toBe(unslicedBytesMax);
  expect(tick()).toBe(sliceBytesMin);
  expect(tick({ isReading: false })).toBe(0);
  // One request is no load.
  expect(tick({ busyMs: 1 })).toBe(sliceBytesMin);
  const slices = Array.from({ length: 8 }, () => tick({ busyMs: 5 }));
  expect(slices.at(-1)).toBeGreaterThan(2 * slicedBytesPerMs);
});

test("all bytes leave in order, and each part is reported once it has left", async () => {
  const size = fc.constantFrom(0, 1, 9, sliceBytesMin, unslicedBytesMax - 1, unslicedBytesMax);
  const step = fc.tuple(fc.array(size, { maxLength: 3 }), fc.boolean());
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 5 }), (steps) => {
      const { state, respond, tick } = connect();
      for (const [sizes, isReading] of steps) {
        respond(...sizes);
        tick({ isReading });
      }
      while (tick() > 0);
      expect(state).toMatchObject({ written: state.queued, reported: state.queued });
    }),
  );
});

test("an orderly close sends the rest first", () => {
  const { state, transport, respond, tick } = connect();
  respond(data.length);
  transport.end();
  expect([state.endedAt, tick()]).toEqual([data.length, 0]);
});

test.each(["destroy", "discard"] as const)("nothing is written after %s", (method) => {
  const { transport, respond, tick } = connect();
  respond(data.length);
  transport[method]();
  expect(tick()).toBe(0);
});
