import { expect, test } from "vitest";
import {
  decodeRecord,
  memberBytesOf,
  membershipOf,
  type Protocol,
} from "../../src/groups/index.ts";
import { newWorld, play } from "./play.ts";
import type { World } from "./world.ts";

const long = "x".repeat(9_000);

function join({ coordinator }: World, protocols: readonly Protocol[], memberId = "") {
  return coordinator.submit({
    kind: "joinGroup",
    groupId: "g",
    memberId,
    instanceId: null,
    clientId: "anna",
    clientHost: "",
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 10_000,
    protocolType: "connect",
    protocols,
    supportsMemberIdRequired: false,
    canSkipAssignment: false,
  }).plan;
}

test.each([
  ["classic members", (i: number) => `join g m${i} old topics=${long}`],
  ["classic groups", (i: number) => `join g${i} m${i} old topics=${long}`],
  ["member ids that are never used", (i: number) => `join g${i} m${i}`],
  ["members of a consumer group", (i: number) => `enter g m${i} topics=${long}`],
])("%s use bounded memory and release all of it", (_, command) => {
  const world = newWorld();
  const { coordinator } = world;
  play(world, "settings memberBytesMax=50000");
  const commands = Array.from({ length: 50 }, (__, i) => command(i));
  expect(play(world, ...commands)).toContain("sordini.group.members.max.bytes");
  expect(coordinator.context.memberPortion.used).toBeGreaterThan(15_000);
  expect(coordinator.context.memberPortion.used).toBeLessThanOrEqual(50_000);
  play(world, "wait 600");
  expect(coordinator.context.memberPortion.used).toBe(0);
  expect(play(world, command(50))).not.toContain("COORDINATOR_NOT_AVAILABLE");
});

test("existing members can proceed when new ones are rejected, but only up to the limit", () => {
  const world = newWorld();
  play(world, "settings memberBytesMax=50000", "join g anna old");
  play(world, ...Array.from({ length: 50 }, (_, i) => `join other m${i}`));
  expect(play(world, `sync g anna anna=${long.repeat(3)}`)).toContain("COORDINATOR_NOT_AVAILABLE");
  expect(play(world, `sync g anna anna=${long}`)).toContain("g Stable");
  const bytes = memberBytesOf(world.coordinator.state, "g");
  play(world, "failover");
  expect(memberBytesOf(world.coordinator.state, "g")).toBe(bytes);
});

// `Buffer.slice` returns a view, whereas `Uint8Array.slice` returns a copy.
test("stored member metadata does not retain the request buffer or the loaded batch", () => {
  const world = newWorld();
  const { state } = join(world, [{ name: "p", metadata: Buffer.alloc(1 << 16).subarray(0, 4) }]);
  const [member] = membershipOf(state, "g").members.values();
  expect(member?.protocols[0]?.metadata.buffer.byteLength).toBe(4);
  const { key, value } = world.coordinator.log[0]!;
  const batch = Buffer.from(value!);
  const loaded = decodeRecord({ key, value: batch });
  batch.fill(7);
  expect(loaded).toEqual(decodeRecord({ key, value }));
});

test("a member that lists a thousand protocols is rejected", () => {
  const metadata = new Uint8Array(0);
  const protocols = Array.from({ length: 1_000 }, (_, i) => ({ name: `${i}`, metadata }));
  expect(join(newWorld(), protocols).reply).toMatchObject({ error: "INVALID_REQUEST" });
});

test("a join that repeats one protocol many times does not take quadratic time", () => {
  const world = newWorld();
  let reads = 0;
  const protocols = Array.from({ length: 64 }, (_, i) => ({
    name: "range",
    get metadata() {
      reads += 1;
      return Uint8Array.of(i);
    },
  }));
  const [memberId] = membershipOf(join(world, protocols).state, "g").members.keys();
  reads = 0;
  join(world, protocols, memberId);
  expect(reads).toBeLessThan(10 * protocols.length);
});
