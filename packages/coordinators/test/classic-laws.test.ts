import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { decodeRecord, emptyImage, replayAll, stateOf } from "../src/index.ts";
import { Clients, type Event, events, groupId, partitions } from "./classic-clients.ts";

const runs = { numRuns: 20 * inject("runsFactor") };

/** Every plan on the way is checked, too (invariants.ts). */
function clientsAfter(history: readonly Event[]): Clients {
  const clients = new Clients();
  for (const event of history) clients.happen(event);
  return clients;
}

describe("whatever clients, time and coordinators do", () => {
  test("no partition has two readers in a generation (I39), and no offset goes back (I41)", () => {
    const law = fc.property(events, (history) => {
      const clients = new Clients();
      let before = partitions.map(() => 0);
      for (const event of history) {
        clients.happen(event);
        const owned = clients.clients.flatMap(({ generation, owned: part }) =>
          [...(part?.keys() ?? [])].map((partition) => `${generation?.generation}:${partition}`),
        );
        expect(new Set(owned).size).toBe(owned.length);
        const now = partitions.map((partition) => clients.committed(partition));
        expect(now.every((offset, partition) => offset >= (before[partition] ?? 0))).toBe(true);
        before = now;
      }
      const { log, state } = clients.coordinator;
      expect(replayAll(emptyImage, log.map(decodeRecord))).toEqual(state.image);
    });
    fc.assert(law, runs);
  });

  test("every wait ends, also when nobody says anything any more", () => {
    const law = fc.property(events, (history) => {
      const clients = clientsAfter(history);
      clients.happen({ kind: "pass", seconds: 301 });
      expect(clients.coordinator.waiting.size).toBe(0);
      clients.happen({ kind: "pass", seconds: 30 });
      expect(["Empty", "Dead"]).toContain(stateOf(clients.coordinator.state, groupId));
      clients.happen({ kind: "pass", seconds: 8 * 86_400 });
      const { image, rosters } = clients.coordinator.state;
      expect([image.groups.size, image.offsets.size, rosters.size]).toEqual([0, 0, 0]);
    });
    fc.assert(law, runs);
  });

  test("the group converges once it is left in peace: everybody reads something (L5)", () => {
    const law = fc.property(events, (history) => {
      const clients = clientsAfter(history);
      for (const [client] of clients.clients.entries()) clients.happen({ kind: "restart", client });
      for (let second = 0; second < 90; second += 1) {
        for (const [client] of clients.clients.entries()) clients.happen({ kind: "act", client });
        clients.happen({ kind: "pass", seconds: 1 });
      }
      const owned = clients.clients.flatMap((client) => [...(client.owned?.keys() ?? [])]);
      expect(owned.toSorted((a, b) => a - b)).toEqual(partitions);
      expect(stateOf(clients.coordinator.state, groupId)).toBe("Stable");
    });
    fc.assert(law, { numRuns: 10 });
  });
});
