import { expect, test } from "vitest";
import { partitionPushBytesMax as bytes } from "../src/limits.ts";
import { backlogLimits } from "../src/push/backlog-queue.ts";
import { PushWindow } from "../src/push/push-window.ts";

/** Sends a backlog over a link. Returns its portion of the link, and the longest queue. */
function copy(link: { bytesPerMs: number; roundTripMs: number }, isUrgent = false) {
  const { bytesPerMs, roundTripMs } = link;
  let nowMs = 0;
  const window = new PushWindow({ monotonicMs: () => nowMs }, backlogLimits);
  const acknowledgeAtMs: number[] = [];
  let linkFreeAtMs = 0;
  let longestQueueMs = 0;
  const pushCount = 5_000;
  for (let index = 0; index < pushCount; index++) {
    while (window.freeBytes > 0) {
      linkFreeAtMs = Math.max(linkFreeAtMs, nowMs) + bytes / bytesPerMs;
      longestQueueMs = Math.max(longestQueueMs, linkFreeAtMs - nowMs);
      acknowledgeAtMs.push(linkFreeAtMs + roundTripMs);
      window.onSent("orders-0", { end: acknowledgeAtMs.length, bytes, isUrgent });
    }
    nowMs = acknowledgeAtMs[index] as number;
    window.onAcknowledged("orders-0", index + 1);
  }
  return { fraction: (pushCount * bytes) / nowMs / bytesPerMs, longestQueueMs };
}

test.each([
  { bytesPerMs: 4_000, roundTripMs: 1 },
  { bytesPerMs: 12_500, roundTripMs: 80 },
  { bytesPerMs: 100_000, roundTripMs: 80 },
  { bytesPerMs: 1_000_000, roundTripMs: 5 },
])("a backlog fills a link without a long queue: %o", (link) => {
  for (const { fraction, longestQueueMs } of [copy(link), copy(link, true)]) {
    expect(fraction).toBeGreaterThan(0.9);
    expect(longestQueueMs).toBeLessThan(600);
  }
});

test("on a local network, only a backlog that competes with producers queues megabytes", () => {
  const link = { bytesPerMs: 200_000, roundTripMs: 1 };
  expect(copy(link).fraction).toBeGreaterThan(0.9);
  expect(copy(link).longestQueueMs).toBeLessThan(15);
  expect(copy(link, true).longestQueueMs).toBeGreaterThan(50);
});

test("a detached partition frees its part of the window", () => {
  const window = new PushWindow({ monotonicMs: () => 0 }, backlogLimits);
  const { freeBytes } = window;
  window.onSent("orders-0", { end: 1, bytes });
  window.remove("orders-0");
  expect(window.freeBytes).toBe(freeBytes);
});
