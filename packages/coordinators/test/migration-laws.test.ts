import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { decodeRecord, emptyImage, replayAll, stateOf } from "../src/index.ts";
import * as classic from "./classic-clients.ts";
import { uuidOf } from "./cluster.ts";
import * as consumer from "./consumer-clients.ts";

// Members that speak either protocol in one group: it becomes one whose coordinator assigns, and a
// classic one again, while they come and go.

const { groupId } = classic;
type Event =
  | { readonly side: "classic"; readonly event: classic.Event }
  | { readonly side: "consumer"; readonly event: consumer.Event };

const events: fc.Arbitrary<readonly Event[]> = fc
  .tuple(classic.events, consumer.events, fc.infiniteStream(fc.boolean()))
  .map(([ofClassic, ofConsumer, coins]) => {
    const left: Event[][] = [
      ofClassic.map((event) => ({ side: "classic", event })),
      ofConsumer.map((event) => ({ side: "consumer", event })),
    ];
    const shuffled: Event[] = [];
    for (const coin of coins) {
      const [next, other] = coin ? left : left.toReversed();
      const event = next?.shift() ?? other?.shift();
      if (event === undefined) break;
      shuffled.push(event);
    }
    return shuffled;
  });

class Mixed {
  readonly classic = new classic.Clients();
  readonly consumers = new consumer.Clients(this.classic.coordinator);

  happen({ side, event }: Event): void {
    if (side === "classic") this.classic.happen(event);
    else this.consumers.happen(event);
    this.classic.listen();
  }

  /** By all whom the coordinator counts among the members. */
  get read(): readonly string[] {
    const { image, rosters } = this.classic.coordinator.state;
    const parts = image.consumerGroups.get(groupId)?.parts;
    const roster = rosters.get(groupId)?.members;
    const present = image.groups.get(groupId)?.generation;
    const known = this.classic.clients.filter(({ memberId, generation }) => {
      const part = parts?.get(memberId);
      if (part !== undefined) return part.epoch === generation?.generation;
      return roster?.has(memberId) === true && generation?.generation === present;
    });
    return [
      ...known.flatMap(({ owned }) => [...(owned?.keys() ?? [])].map((p) => `${flights}:${p}`)),
      ...this.consumers.members.flatMap(consumer.readBy),
    ];
  }
}

const flights = uuidOf("flights");

describe("whatever members of both kinds do", () => {
  test("no partition has two readers (I39), and the log says it all", () => {
    const law = fc.property(events, (history) => {
      const mixed = new Mixed();
      for (const event of history) {
        mixed.happen(event);
        const { read } = mixed;
        expect(new Set(read).size).toBe(read.length);
      }
      const { log, state } = mixed.classic.coordinator;
      expect(replayAll(emptyImage, log.map(decodeRecord))).toEqual(state.image);
    });
    fc.assert(law, { numRuns: 10 });
  });

  test("the group converges once it is left in peace, whoever has stayed (L5)", () => {
    const law = fc.property(events, fc.boolean(), fc.boolean(), (history, ...stay) => {
      const mixed = new Mixed();
      for (const event of history) mixed.happen(event);
      const sides = ["classic", "consumer"] as const;
      const staying = stay.some(Boolean) ? sides.filter((_, i) => stay[i]) : sides;
      const all = (side: "classic" | "consumer", kind: "restart" | "stop" | "act") => {
        for (let client = 0; client < 5; client += 1)
          mixed.happen({ side, event: { kind, client } });
      };
      for (const side of sides) all(side, staying.includes(side) ? "restart" : "stop");
      for (let second = 0; second < 120; second += 1) {
        for (const side of staying) all(side, "act");
        mixed.happen({ side: "classic", event: { kind: "pass", seconds: 1 } });
      }
      const { state, cluster } = mixed.classic.coordinator;
      expect(stateOf(state, groupId)).toBe("Stable");
      const ofFlights = mixed.read.filter((key) => key.startsWith(flights));
      const grown = cluster.topics.get(flights)?.partitions.size ?? 0;
      // Classic leaders of this test know of four partitions.
      const expected = staying.includes("consumer") ? grown : classic.partitions.length;
      expect(ofFlights.length).toBe(expected);
    });
    fc.assert(law, { numRuns: 4 });
  });
});
