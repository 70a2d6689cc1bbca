import { expect, test } from "vitest";
import { FetchWindow } from "../../src/consumer/fetch-window.ts";

const mib = 1 << 20;

/** Reads a backlog in virtual time. Returns how long that took, and the most that was unread. */
function read(window: FetchWindow, { roundTripMs = 1, msPerMib = 4, totalMib = 400, atMs = 0 }) {
  const chunks: { bytes: number; readAtMs: number }[] = [];
  let nowMs = atMs;
  let busyUntilMs = atMs;
  const unread: number[] = [];
  const releaseNext = () => {
    const { bytes, readAtMs } = chunks.shift()!;
    window.release(bytes, readAtMs);
    nowMs = Math.max(nowMs, readAtMs);
  };
  for (let left = totalMib * mib; left > 0;) {
    while (window.isFull) releaseNext();
    const bytes = Math.min(window.responseBytes, left);
    window.onRequest(nowMs);
    nowMs += roundTripMs;
    while (chunks[0] && chunks[0].readAtMs <= nowMs) releaseNext();
    window.onResponse(bytes, nowMs);
    window.add(bytes);
    left -= bytes;
    busyUntilMs = Math.max(busyUntilMs, nowMs) + (bytes / mib) * msPerMib;
    chunks.push({ bytes, readAtMs: busyUntilMs });
    unread.push(chunks.reduce((sum, each) => sum + each.bytes, 0) / mib);
  }
  while (chunks.length > 0) releaseNext();
  return { endMs: nowMs, mostMib: Math.max(...unread), lateMib: Math.max(...unread.slice(-20)) };
}

test("on a quick network, 2 MiB are read ahead, and the application does not wait", () => {
  const { endMs, lateMib } = read(new FetchWindow(16 * mib), {});
  expect(lateMib).toBeLessThanOrEqual(2);
  expect(endMs).toBeLessThan(400 * 4 + 5);
});

test.each([2, 20, 400])("%i MiB over a slow link take at most a round trip per 2 MiB", (size) => {
  const options = { roundTripMs: 50, msPerMib: 1, totalMib: size };
  const { endMs, mostMib } = read(new FetchWindow(16 * mib), options);
  expect(endMs).toBeLessThanOrEqual((size / 2) * 50 + 2);
  expect(mostMib).toBeLessThanOrEqual(16);
});

test("an application that is slower than the link waits only for the first response", () => {
  const { endMs, mostMib } = read(new FetchWindow(64 * mib), { roundTripMs: 100, msPerMib: 40 });
  expect(endMs).toBeLessThan(400 * 40 + 200);
  expect(mostMib).toBeLessThanOrEqual(16);
});

test.each([1, 3, 5])("the window stays within a limit of %i MiB", (limit) => {
  const { mostMib } = read(new FetchWindow(limit * mib), { roundTripMs: 50, msPerMib: 30 });
  expect(mostMib).toBeLessThanOrEqual(limit);
});

test("the window shrinks again when the link has become quick", () => {
  const window = new FetchWindow(16 * mib);
  const { endMs } = read(window, { roundTripMs: 50 });
  expect(window.canGrow).toBe(false);
  expect(read(window, { atMs: endMs, totalMib: 1_000 }).lateMib).toBeLessThanOrEqual(2);
});

test("waiting for producers does not grow the window", () => {
  const window = new FetchWindow(16 * mib);
  window.onRequest(0);
  window.onResponse(1_000, 500);
  expect(window.responseBytes).toBe(2 * mib);
});
