import { Prng } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type PlacementBroker, placeReplicas, ReplicaResizer } from "../src/index.ts";

interface Shape {
  readonly racks: number;
  readonly brokersPerRack: number;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly seed: number;
}

const shape: fc.Arbitrary<Shape> = fc.record({
  racks: fc.integer({ min: 1, max: 5 }),
  brokersPerRack: fc.integer({ min: 1, max: 5 }),
  partitions: fc.integer({ min: 1, max: 60 }),
  replicationFactor: fc.integer({ min: 1, max: 5 }),
  seed: fc.nat(),
});

function brokersOf({ racks, brokersPerRack }: Shape): readonly PlacementBroker[] {
  return Array.from({ length: racks * brokersPerRack }, (_, i) => ({
    brokerId: i + 1,
    rack: `rack-${i % racks}`,
    live: true,
  }));
}

function place(shape: Shape, brokers = brokersOf(shape)) {
  const replicationFactor = Math.min(shape.replicationFactor, brokers.length);
  const { partitions, seed } = shape;
  return placeReplicas(brokers, { partitions, replicationFactor, rng: new Prng(seed) });
}

/** Returns the difference between the most and the least frequently listed broker. */
function spread(named: readonly number[], brokers: readonly PlacementBroker[]): number {
  const counts = brokers.map(
    ({ brokerId }) => named.filter((candidate) => candidate === brokerId).length,
  );
  return Math.max(...counts) - Math.min(...counts);
}

describe("placement", () => {
  test("never places two replicas of a partition on one broker", async () => {
    await fc.assert(
      fc.property(shape, (shape) => {
        for (const replicas of place(shape)) {
          expect(new Set(replicas).size).toBe(replicas.length);
        }
      }),
    );
  });

  test("balances leaders within one and replicas within two if racks have equal size", async () => {
    await fc.assert(
      fc.property(shape, (shape) => {
        const brokers = brokersOf(shape);
        const placed = place(shape);
        expect(
          spread(
            placed.map((replicas) => replicas[0] as number),
            brokers,
          ),
        ).toBeLessThanOrEqual(1);
        expect(spread(placed.flat(), brokers)).toBeLessThanOrEqual(2);
      }),
    );
  });

  test("spreads each partition evenly over as many racks as possible", async () => {
    await fc.assert(
      fc.property(shape, (shape) => {
        const rackOf = new Map(brokersOf(shape).map(({ brokerId, rack }) => [brokerId, rack]));
        for (const replicas of place(shape)) {
          const perRack = Map.groupBy(replicas, (id) => rackOf.get(id));
          const most = Math.max(...[...perRack.values()].map((ids) => ids.length));
          expect(most).toBe(Math.ceil(replicas.length / shape.racks));
        }
      }),
    );
  });

  test("prefers live brokers and always selects a live leader", async () => {
    await fc.assert(
      fc.property(shape, fc.nat(), (shape, mask) => {
        const brokers = brokersOf(shape).map((broker, i) => ({
          ...broker,
          live: i === 0 || ((mask >>> i) & 1) === 0,
        }));
        const live = new Set(brokers.filter((each) => each.live).map((each) => each.brokerId));
        for (const replicas of place(shape, brokers)) {
          expect(live.has(replicas[0] as number)).toBe(true);
          const taken = replicas.filter((id) => live.has(id)).length;
          expect(taken).toBe(Math.min(live.size, replicas.length));
        }
      }),
    );
  });

  test("is deterministic for a seed", async () => {
    await fc.assert(
      fc.property(shape, (shape) => {
        expect(place(shape)).toEqual(place(shape));
      }),
    );
  });
});

describe("placement on shared hosts", () => {
  /** Hosts of different sizes, each in one rack. The first broker is live. */
  const hostedBrokers = fc
    .tuple(
      fc.array(fc.record({ host: fc.nat(4), live: fc.boolean() }), { minLength: 1, maxLength: 12 }),
      fc.integer({ min: 1, max: 3 }),
    )
    .map(([all, racks]): PlacementBroker[] =>
      all.map(({ host, live }, brokerId) => ({
        brokerId,
        hostId: `host-${host}`,
        rack: `rack-${host % racks}`,
        live: live || brokerId === 0,
      })),
    );

  function expectWidestSpan(
    replicas: readonly number[],
    brokers: readonly PlacementBroker[],
    field: "hostId" | "rack",
  ): void {
    const possible = Math.min(replicas.length, new Set(brokers.map((each) => each[field])).size);
    expect(new Set(replicas.map((id) => brokers[id]?.[field])).size).toBe(possible);
  }

  test("reuses a host only if there are too few hosts, even while some are down", async () => {
    await fc.assert(
      fc.property(shape, hostedBrokers, (shape, brokers) => {
        for (const replicas of place(shape, brokers)) {
          expect(brokers[replicas[0] as number]?.live).toBe(true);
          expectWidestSpan(replicas, brokers, "hostId");
        }
      }),
    );
  });

  test("also spans as many racks as possible", async () => {
    await fc.assert(
      fc.property(shape, hostedBrokers, (shape, some) => {
        const brokers = some.map((broker) => ({ ...broker, live: true }));
        for (const replicas of place(shape, brokers)) expectWidestSpan(replicas, brokers, "rack");
      }),
    );
  });

  test("balances hosts of equal size as evenly as it balances racks", async () => {
    await fc.assert(
      fc.property(shape, (shape) => {
        const brokers = brokersOf(shape).map((each) => ({
          ...each,
          hostId: `${each.rack}`,
          rack: null,
        }));
        expect(place(shape, brokers)).toEqual(place(shape));
      }),
    );
  });

  test("is the same whether all brokers share a host or each has its own", async () => {
    await fc.assert(
      fc.property(shape, (shape) => {
        const brokers = brokersOf(shape).map((broker) => ({ ...broker, hostId: "laptop" }));
        expect(place(shape, brokers)).toEqual(place(shape));
      }),
    );
  });

  test("spans as many hosts as possible after the replication factor changes", async () => {
    await fc.assert(
      fc.property(hostedBrokers, fc.nat(), (some, number) => {
        const brokers = some.map((broker) => ({ ...broker, live: true }));
        const factor = 1 + (number % brokers.length);
        const resizer = new ReplicaResizer(brokers, { replicaCountOf: () => 0 });
        for (const replicas of [[0], brokers.map(({ brokerId }) => brokerId)]) {
          const resized = resizer.resize({ replicas, isr: replicas, leader: 0 }, factor);
          expectWidestSpan(resized, brokers, "hostId");
        }
      }),
    );
  });
});
