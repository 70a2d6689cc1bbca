import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { decodeRecord, emptyImage, keysOf, replayAll, stateOf } from "../src/index.ts";
import { Clients, events, groupId, readBy } from "./consumer-clients.ts";

describe("whatever members, time and coordinators do", () => {
  test("no partition has two readers, also while it moves (I39), and the log says it all", () => {
    const law = fc.property(events, (history) => {
      const clients = new Clients();
      for (const event of history) {
        clients.happen(event);
        const read = clients.members.flatMap(readBy);
        expect(new Set(read).size).toBe(read.length);
      }
      const { log, state } = clients.coordinator;
      expect(replayAll(emptyImage, log.map(decodeRecord))).toEqual(state.image);
    });
    fc.assert(law, { numRuns: 20 * inject("runsFactor") });
  });

  test("the group converges once it is left in peace: everything is read (L5)", () => {
    const law = fc.property(events, (history) => {
      const clients = new Clients();
      for (const event of history) clients.happen(event);
      for (const [client] of clients.clients.entries()) clients.happen({ kind: "restart", client });
      for (let beat = 0; beat < 30; beat += 1) {
        for (const [client] of clients.clients.entries()) clients.happen({ kind: "act", client });
        clients.happen({ kind: "pass", seconds: 5 });
      }
      const { state, cluster } = clients.coordinator;
      const sizes = clients.clients.map(({ owned }) => keysOf(owned).length);
      const topics = cluster.topics.values().map(({ partitions }) => partitions.size);
      expect(sizes.reduce((a, b) => a + b, 0)).toBe(topics.reduce((a, b) => a + b, 0));
      expect(stateOf(state, groupId)).toBe("Stable");
    });
    fc.assert(law, { numRuns: 12 });
  });

  test("whoever is silent is given up, and what he said is forgotten in the end", () => {
    const law = fc.property(events, (history) => {
      const clients = new Clients();
      for (const event of history) clients.happen(event);
      clients.happen({ kind: "pass", seconds: 46 });
      expect(["Empty", "Dead"]).toContain(stateOf(clients.coordinator.state, groupId));
      clients.happen({ kind: "pass", seconds: 8 * 86_400 });
      const { image, rosters } = clients.coordinator.state;
      expect([image.consumerGroups.size, rosters.size]).toEqual([0, 0]);
    });
    fc.assert(law, { numRuns: 20 });
  });
});
