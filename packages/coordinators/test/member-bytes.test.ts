import { expect, test } from "vitest";
import { decodeRecord, memberBytesOf, type Protocol } from "../src/index.ts";
import { newWorld, play } from "./story.ts";
import type { World } from "./world.ts";

const long = "x".repeat(9_000);

function join({ coordinator }: World, protocols: readonly Protocol[], memberId = "") {
  return coordinator.submit({
    ...{ kind: "joinGroup", groupId: "g", memberId, instanceId: null },
    ...{ clientId: "anna", clientHost: "", sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 10_000 },
    ...{ protocolType: "connect", protocols, takesMemberId: false, canSkipAssignment: false },
  }).plan;
}

test.each([
  ["classic members", (i: number) => `join g m${i} old topics=${long}`],
  ["classic groups", (i: number) => `join g${i} m${i} old topics=${long}`],
  ["member ids that are never used", (i: number) => `join g${i} m${i}`],
  ["members of a consumer group", (i: number) => `enter g m${i} topics=${long}`],
])("%s take bounded memory, and give all of it back", (_, command) => {
  const world = newWorld();
  const { coordinator } = world;
  play(world, "settings memberBytesMax=50000");
  const commands = Array.from({ length: 50 }, (__, i) => command(i));
  expect(play(world, ...commands)).toContain("sordini.group.members.max.bytes");
  expect(coordinator.context.memberBytes).toBeGreaterThan(15_000);
  expect(coordinator.context.memberBytes).toBeLessThanOrEqual(50_000);
  play(world, "wait 600");
  expect(coordinator.context.memberBytes).toBe(0);
  expect(play(world, command(50))).not.toContain("COORDINATOR_NOT_AVAILABLE");
});

test("where newcomers find no room, members go on, and cannot grow without bound", () => {
  const world = newWorld();
  play(world, "settings memberBytesMax=50000", "join g anna old");
  play(world, ...Array.from({ length: 50 }, (_, i) => `join other m${i}`));
  expect(play(world, `sync g anna anna=${long.repeat(3)}`)).toContain("COORDINATOR_NOT_AVAILABLE");
  expect(play(world, `sync g anna anna=${long}`)).toContain("g Stable");
  const bytes = memberBytesOf(world.coordinator.state, "g");
  play(world, "failover");
  expect(memberBytesOf(world.coordinator.state, "g")).toBe(bytes);
});

// `slice` of Node's Buffer is a view, where that of any other Uint8Array is a copy.
test("what is kept of a member holds neither its request nor the batch that was loaded", () => {
  const world = newWorld();
  const { state } = join(world, [{ name: "p", metadata: Buffer.alloc(1 << 16).subarray(0, 4) }]);
  const [member] = state.rosters.get("g")?.members.values() ?? [];
  expect(member?.protocols[0]?.metadata.buffer.byteLength).toBe(4);
  const { key, value } = world.coordinator.log[0]!;
  const batch = Buffer.from(value!);
  const loaded = decodeRecord({ key, value: batch });
  batch.fill(7);
  expect(loaded).toEqual(decodeRecord({ key, value }));
});

test("a member may not name protocols by the thousand", () => {
  const metadata = new Uint8Array(0);
  const protocols = Array.from({ length: 1_000 }, (_, i) => ({ name: `${i}`, metadata }));
  expect(join(newWorld(), protocols).reply).toMatchObject({ error: "INVALID_REQUEST" });
});

test("a join that names one protocol many times is not compared in all pairs", () => {
  const world = newWorld();
  let looks = 0;
  const protocols = Array.from({ length: 64 }, (_, i) => ({
    name: "range",
    get metadata() {
      looks += 1;
      return Uint8Array.of(i);
    },
  }));
  const [memberId] = join(world, protocols).state.rosters.get("g")?.members.keys() ?? [];
  looks = 0;
  join(world, protocols, memberId);
  expect(looks).toBeLessThan(10 * protocols.length);
});
