import type { ClusterTime } from "@sordini/metadata";
import type { StoredTime } from "@sordini/storage";
import { expect, test } from "vitest";
import { ClusterClock } from "../src/controller/cluster-clock.ts";

const stoppedAtMs = 1_800_000_000_000;
const hourMs = 3_600_000;
const ignore = () => undefined;
const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** Restarts a broker without a second clock. Its own shows that `downtimeMs` have passed. */
function restartAlone(before: ClusterTime["agreement"], downtimeMs: number) {
  const now = { elapsedMs: 0, startMs: stoppedAtMs };
  const local = { monotonicMs: () => now.elapsedMs, wallMs: () => now.startMs + now.elapsedMs };
  const store = {
    clusterTime: { wallMs: 0, isConfirmed: false } as StoredTime,
    recordClusterTime: (time: StoredTime) => void (store.clusterTime = time),
  };
  const heartbeat = (clock: ClusterClock, agreement: ClusterTime["agreement"]) => {
    const wallMs = local.wallMs();
    clock.onClusterTime({ agreement, wallMs, controllerId: 1, controllerWallMs: wallMs });
  };
  const start = (agreement: ClusterTime["agreement"]) => {
    const clock = new ClusterClock({ nodeId: 1, local, log });
    clock.load(store);
    heartbeat(clock, agreement);
    return clock;
  };
  start(before);
  now.startMs += downtimeMs;
  const clock = start("unverified");
  return { clock, now, heartbeat, paused: () => clock.pauses.map(({ kind }) => kind) };
}

test("a lone broker schedules by its clock, and deletes only by a time that is proven", () => {
  const { clock, now, heartbeat, paused } = restartAlone("majority", hourMs);
  expect([clock.schedulingTime(), paused()]).toEqual([null, []]);
  now.elapsedMs = 6_000;
  expect(clock.schedulingTime()?.earliestMs).toBe(stoppedAtMs + hourMs + 6_000);
  expect([clock.retentionTimeMs, paused()]).toEqual([stoppedAtMs + 6_000, ["expiry"]]);
  heartbeat(clock, "majority");
  expect([clock.retentionTimeMs, paused()]).toEqual([clock.wallMs(), []]);
});

test.each([720, -720])("I81: no wait makes it trust a clock that is %i hours off", (hours) => {
  const { clock, now, heartbeat, paused } = restartAlone("majority", hours * hourMs);
  now.elapsedMs = 100 * hourMs;
  heartbeat(clock, "unverified");
  expect(clock.retentionTimeMs).toBe(Math.min(stoppedAtMs, now.startMs) + now.elapsedMs);
  expect([clock.schedulingTime(), paused()]).toEqual([null, ["expiry", "scheduler"]]);
});

test("I81: a stored time that was disputed proves nothing", () => {
  const { clock, now, paused } = restartAlone("disputed", 0);
  now.elapsedMs = hourMs;
  expect([clock.retentionTimeMs, paused()]).toEqual([-Infinity, ["expiry", "scheduler"]]);
});
