import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  classicGroupOf,
  consumerGroupOf,
  decodeRecord,
  emptyImage,
  membershipOf,
  replayAll,
  stateOf,
} from "../../src/groups/index.ts";
import * as classic from "./classic-clients.ts";
import { uuidOf } from "./cluster.ts";
import * as consumer from "./consumer-clients.ts";

// Members of both protocols join and leave one group, which is upgraded and downgraded repeatedly.

const { groupId } = classic;
type Event =
  | { readonly side: "classic"; readonly event: classic.Event }
  | { readonly side: "consumer"; readonly event: consumer.Event };

const events: fc.Arbitrary<readonly Event[]> = fc
  .tuple(classic.events, consumer.events, fc.iterator(fc.boolean(), { minLength: Infinity }))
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

  apply({ side, event }: Event): void {
    if (side === "classic") this.classic.apply(event);
    else this.consumers.apply(event);
    this.classic.deliverReplies();
  }

  /** The partitions that the current members of the group are consuming. */
  get read(): readonly string[] {
    const { state } = this.classic.coordinator;
    const assignments = consumerGroupOf(state.image, groupId)?.assignments;
    const { members } = membershipOf(state, groupId);
    const latest = classicGroupOf(state.image, groupId)?.generation;
    const known = this.classic.clients.filter(({ memberId, generation }) => {
      const current = assignments?.get(memberId);
      if (current !== undefined) return current.epoch === generation?.generation;
      return members.has(memberId) && generation?.generation === latest;
    });
    return [
      ...known.flatMap(({ owned }) => [...(owned?.keys() ?? [])].map((p) => `${flights}:${p}`)),
      ...this.consumers.members.flatMap(consumer.readBy),
    ];
  }
}

const flights = uuidOf("flights");

describe("a group with members of both protocols", () => {
  test("never has two owners of a partition (I39), and its log reproduces its image", async () => {
    const property = fc.property(events, (history) => {
      const mixed = new Mixed();
      for (const event of history) {
        mixed.apply(event);
        const { read } = mixed;
        expect(new Set(read).size).toBe(read.length);
      }
      const { log, state } = mixed.classic.coordinator;
      expect(replayAll(emptyImage, log.map(decodeRecord))).toEqual(state.image);
    });
    await fc.assert(property, { numRuns: 10 });
  });

  test("converges once the failures stop, whichever members remain (L5)", async () => {
    const property = fc.property(events, fc.tuple(fc.boolean(), fc.boolean()), (history, stay) => {
      const mixed = new Mixed();
      for (const event of history) mixed.apply(event);
      const sides = ["classic", "consumer"] as const;
      const staying = stay.some(Boolean) ? sides.filter((_, i) => stay[i]) : sides;
      const all = (side: "classic" | "consumer", kind: "restart" | "stop" | "act") => {
        for (let client = 0; client < 5; client += 1) {
          mixed.apply({ side, event: { kind, client } });
        }
      };
      for (const side of sides) all(side, staying.includes(side) ? "restart" : "stop");
      for (let second = 0; second < 120; second += 1) {
        for (const side of staying) all(side, "act");
        mixed.apply({ side: "classic", event: { kind: "pass", seconds: 1 } });
      }
      const { state, cluster } = mixed.classic.coordinator;
      expect(stateOf(state, groupId)).toBe("Stable");
      const ofFlights = mixed.read.filter((key) => key.startsWith(flights));
      const grown = cluster.topics.get(flights)?.partitions.size ?? 0;
      // The classic leaders in this test only know the original four partitions.
      const expected = staying.includes("consumer") ? grown : classic.partitions.length;
      expect(ofFlights.length).toBe(expected);
    });
    await fc.assert(property, { numRuns: 4 });
  });
});
