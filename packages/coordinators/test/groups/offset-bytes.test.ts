import * as fc from "fast-check";
import { expect, test } from "vitest";
import { emptyState, offsetBytesOf, plan, replayMarker } from "../../src/groups/index.ts";
import { Coordinator } from "./coordinator.ts";

const groupIds = ["g", "h"];
const producerIds = [1, 2, 3];
const commits = fc.record({
  groupId: fc.constantFrom(...groupIds),
  producerId: fc.constantFrom(null, ...producerIds),
  partition: fc.nat(1),
  length: fc.nat(1_000),
});
const markers = fc.record({
  producerId: fc.constantFrom(...producerIds),
  result: fc.constantFrom("commit", "abort"),
});
type ValueOf<A> = A extends fc.Arbitrary<infer T> ? T : never;

/** Returns a function that applies one step and returns the bytes that are then in use. */
function start(limit: number) {
  const { context } = new Coordinator();
  let state = emptyState;
  const used = () => groupIds.reduce((sum, id) => sum + offsetBytesOf(state.image, id), 0);
  return (step: ValueOf<typeof commits | typeof markers>) => {
    if ("result" in step) {
      state = { ...state, image: replayMarker(state.image, step) };
      return used();
    }
    const { groupId, producerId, partition, length } = step;
    const metadata = "x".repeat(length);
    const command = {
      kind: "commitOffsets",
      groupId,
      memberId: "",
      instanceId: null,
      generation: -1,
      retentionMs: -1,
      offsets: [{ topic: "flights", partition, offset: 1, leaderEpoch: -1, metadata }],
      transaction:
        producerId === null
          ? undefined
          : { producerId, producerEpoch: 0, version: 2 as const, transactionalId: "t" },
    } as const;
    state = plan(state, command, { ...context, offsetPortion: { used: used(), limit } }).state;
    return used();
  };
}

test("no order of commits and markers exceeds the portion", async () => {
  const property = fc.property(fc.array(fc.oneof(commits, markers), { minLength: 15 }), (steps) => {
    const apply = start(5_000);
    for (const step of steps) expect(apply(step)).toBeLessThanOrEqual(5_000);
  });
  await fc.assert(property);
});

test("a reservation ends with its transaction, and an update needs none", () => {
  const commit = { groupId: "g", producerId: 1, partition: 0, length: 10 };
  const bytes = start(5_000)({ ...commit, producerId: null });
  expect(bytes).toBeGreaterThan(0);
  const apply = start(5_000);
  expect(apply(commit)).toBe(bytes);
  expect(apply({ producerId: 1, result: "abort" })).toBe(0);
  apply(commit);
  expect(apply({ producerId: 1, result: "commit" })).toBe(bytes);
  expect(apply(commit)).toBe(bytes);
  expect(apply({ ...commit, length: 20 })).toBe(bytes + 20);
  expect(apply({ ...commit, producerId: null })).toBe(bytes);
});
