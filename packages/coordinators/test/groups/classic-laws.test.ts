import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { decodeRecord, emptyImage, replayAll, stateOf } from "../../src/groups/index.ts";
import { Clients, type Event, events, groupId, partitions } from "./classic-clients.ts";

const runs = { numRuns: 20 * inject("runsFactor") };

/** Applies the events. Every plan is also checked against invariants.ts. */
function clientsAfter(history: readonly Event[]): Clients {
  const clients = new Clients();
  for (const event of history) clients.apply(event);
  return clients;
}

describe("a classic group under any sequence of client actions and failures", () => {
  test("gives a partition one owner per generation (I39), and loses no offset (I41)", async () => {
    const property = fc.property(events, (history) => {
      const clients = new Clients();
      let before = partitions.map(() => 0);
      for (const event of history) {
        clients.apply(event);
        const owned = clients.clients.flatMap(({ generation, owned: positions }) =>
          [...(positions?.keys() ?? [])].map(
            (partition) => `${generation?.generation}:${partition}`,
          ),
        );
        expect(new Set(owned).size).toBe(owned.length);
        const now = partitions.map((partition) => clients.committed(partition));
        expect(now.every((offset, partition) => offset >= (before[partition] ?? 0))).toBe(true);
        before = now;
      }
      const { log, state } = clients.coordinator;
      expect(replayAll(emptyImage, log.map(decodeRecord))).toEqual(state.image);
    });
    await fc.assert(property, runs);
  });

  test("completes every waiting request, even if all clients fall silent", async () => {
    const property = fc.property(events, (history) => {
      const clients = clientsAfter(history);
      clients.apply({ kind: "pass", seconds: 301 });
      expect(clients.coordinator.waiting.size).toBe(0);
      clients.apply({ kind: "pass", seconds: 30 });
      expect(["Empty", "Dead"]).toContain(stateOf(clients.coordinator.state, groupId));
      clients.apply({ kind: "pass", seconds: 8 * 86_400 });
      const { image, liveGroups } = clients.coordinator.state;
      expect([image.groups.size, image.offsets.size, liveGroups.size]).toEqual([0, 0, 0]);
    });
    await fc.assert(property, runs);
  });

  test("converges to a stable, complete assignment once the failures stop (L5)", async () => {
    const property = fc.property(events, (history) => {
      const clients = clientsAfter(history);
      for (const [client] of clients.clients.entries()) clients.apply({ kind: "restart", client });
      for (let second = 0; second < 90; second += 1) {
        for (const [client] of clients.clients.entries()) clients.apply({ kind: "act", client });
        clients.apply({ kind: "pass", seconds: 1 });
      }
      const owned = clients.clients.flatMap((client) => [...(client.owned?.keys() ?? [])]);
      expect(owned.toSorted((a, b) => a - b)).toEqual(partitions);
      expect(stateOf(clients.coordinator.state, groupId)).toBe("Stable");
    });
    await fc.assert(property, { numRuns: 10 });
  });
});
