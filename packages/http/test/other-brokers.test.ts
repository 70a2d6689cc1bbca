import type { Image } from "@sordini/metadata";
import { expect, test } from "vitest";
import { OtherBrokers } from "../src/other-brokers.ts";

/** A mode of null means that broker 1001 is not registered. */
function imageWith(mode: string | null, { hasReplicas = false } = {}): Image {
  return {
    brokers: new Map(mode === null ? [] : [[1001, { mode }]]),
    replicasByBroker: new Map(hasReplicas ? [[1001, []]] : []),
  } as unknown as Image;
}

test("a server waits for each of its brokers, unless that is drained or removed", () => {
  let nowMs = 0;
  const others = new OtherBrokers([1001], { monotonicMs: () => nowMs });
  expect(others.check(imageWith(null))).toMatch(/^Broker 1001 .* not responded yet/);
  others.onReport({ nodeId: 1001, reason: "1 replica is not in sync yet" });
  expect(others.check(imageWith("active"))).toContain("not in sync");
  others.onReport({ nodeId: 1001, reason: null });
  expect(others.check(imageWith("active"))).toBeNull();
  nowMs += 3_001;
  expect(others.check(imageWith("active"))).toContain("does not respond");
  for (const mode of ["draining", null]) {
    expect(others.check(imageWith(mode, { hasReplicas: true }))).toContain("does not respond");
    expect(others.check(imageWith(mode))).toBeNull();
  }
});
