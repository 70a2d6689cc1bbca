import * as fc from "fast-check";
import { describe, expect, inject, test } from "vitest";
import { decodeRecord, emptyImage, keysOf, replayAll, stateOf } from "../../src/groups/index.ts";
import { Clients, events, groupId, readBy } from "./consumer-clients.ts";

describe("a consumer group under any sequence of client actions and failures", () => {
  test("never has two owners of a partition (I39), and its log reproduces its image", async () => {
    const property = fc.property(events, (history) => {
      const clients = new Clients();
      for (const event of history) {
        clients.apply(event);
        const read = clients.members.flatMap(readBy);
        expect(new Set(read).size).toBe(read.length);
      }
      const { log, state } = clients.coordinator;
      expect(replayAll(emptyImage, log.map(decodeRecord))).toEqual(state.image);
    });
    await fc.assert(property, { numRuns: 20 * inject("runsFactor") });
  });

  test("converges to a stable, complete assignment once the failures stop (L5)", async () => {
    const property = fc.property(events, (history) => {
      const clients = new Clients();
      for (const event of history) clients.apply(event);
      for (const [client] of clients.clients.entries()) clients.apply({ kind: "restart", client });
      for (let round = 0; round < 30; round += 1) {
        for (const [client] of clients.clients.entries()) clients.apply({ kind: "act", client });
        clients.apply({ kind: "pass", seconds: 5 });
      }
      const { state, cluster } = clients.coordinator;
      const sizes = clients.clients.map(({ owned }) => keysOf(owned).length);
      const topics = cluster.topics.values().map(({ partitions }) => partitions.size);
      expect(sizes.reduce((a, b) => a + b, 0)).toBe(topics.reduce((a, b) => a + b, 0));
      expect(stateOf(state, groupId)).toBe("Stable");
    });
    await fc.assert(property, { numRuns: 12 });
  });

  test("removes silent members and eventually deletes the group", async () => {
    const property = fc.property(events, (history) => {
      const clients = new Clients();
      for (const event of history) clients.apply(event);
      clients.apply({ kind: "pass", seconds: 46 });
      expect(["Empty", "Dead"]).toContain(stateOf(clients.coordinator.state, groupId));
      clients.apply({ kind: "pass", seconds: 8 * 86_400 });
      const { image, liveGroups } = clients.coordinator.state;
      expect([image.groups.size, liveGroups.size]).toEqual([0, 0]);
    });
    await fc.assert(property, { numRuns: 20 });
  });
});
