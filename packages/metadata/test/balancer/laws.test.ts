import * as fc from "fast-check";
import { expect, inject, test } from "vitest";
import {
  applied,
  brokers,
  isUp,
  planFor,
  roundRobin,
  type TestBroker,
  type TestCluster,
  type TestPartition,
  usedOn,
} from "./clusters.ts";

const runs = { numRuns: 35 * inject("runsFactor") };

/** Topics of mixed sizes and replication factors, placed at random on the first brokers. */
function topicsOn(brokerCount: number): fc.Arbitrary<TestPartition[][]> {
  const ids = Array.from({ length: brokerCount }, (_, index) => index + 1);
  const topic = fc
    .record({
      factor: fc.integer({ min: 1, max: Math.min(3, brokerCount) }),
      count: fc.oneof(fc.constant(1), fc.integer({ min: 2, max: 12 })),
    })
    .chain(({ factor, count }) => {
      const replicas = fc.shuffledSubarray(ids, { minLength: factor, maxLength: factor });
      const partition = fc.record({ replicas, size: fc.nat(6) });
      return fc.array(partition, { minLength: count, maxLength: count });
    });
  return fc.array(topic, { maxLength: 20, size: "max" });
}

function clustersOf(broker: fc.Arbitrary<TestBroker>): fc.Arbitrary<TestCluster> {
  return fc
    .array(broker, { minLength: 2, maxLength: 8 })
    .chain((all) =>
      fc
        .integer({ min: 1, max: all.length })
        .chain((used) => fc.record({ brokers: fc.constant(all), topics: topicsOn(used) })),
    );
}

const mostly = <const T>(usual: T, ...rare: readonly T[]) =>
  fc.oneof({ weight: 8, arbitrary: fc.constant(usual) }, fc.constantFrom(...rare));
const hardware = {
  rack: fc.constantFrom("a", "b", "c"),
  capacity: fc.integer({ min: 50, max: 400 }),
};
const plainClusters = clustersOf(fc.constant({}));
const healthyClusters = clustersOf(fc.record(hardware));
const anyClusters = clustersOf(
  fc.record(
    {
      ...hardware,
      hostId: fc.constantFrom("h1", "h2", "h3"),
      state: mostly("up", "down", "lost", "unregistered"),
      mode: mostly("active", "maintenance", "draining"),
    },
    { requiredKeys: ["rack", "capacity", "state", "mode"] },
  ),
);
/** Each host is in one rack. */
const hostedClusters = fc
  .integer({ min: 1, max: 3 })
  .chain((racks) =>
    clustersOf(fc.nat(4).map((host) => ({ hostId: `h${host}`, rack: `r${host % racks}` }))),
  );
const scopes = fc.constantFrom("drain", "repair", "balance");

function spread(counts: readonly number[]): number {
  return Math.max(...counts) - Math.min(...counts);
}

function replicaCounts({ brokers: all }: TestCluster, partitions: readonly TestPartition[]) {
  return all.map((_, i) => partitions.filter(({ replicas }) => replicas.includes(i + 1)).length);
}

function leaderCounts({ brokers: all, topics }: TestCluster) {
  return all.map((_, i) => topics.flat().filter(({ replicas }) => replicas[0] === i + 1).length);
}

test("a balanced cluster gets no move", async () => {
  const sizes = { brokerCount: fc.integer({ min: 3, max: 9 }), rounds: fc.array(fc.nat(3)) };
  await fc.assert(
    fc.property(fc.record(sizes), fc.integer({ min: 1, max: 3 }), (size, factor) => {
      const { brokerCount, rounds } = size;
      const topics = rounds.map((n) =>
        roundRobin(n * brokerCount, { brokerCount, factor, size: 1 }),
      );
      const plan = planFor({ brokers: brokers(brokerCount, { capacity: 1_000 }), topics });
      expect(plan).toMatchObject({ moves: [], obstacles: [] });
    }),
  );
});

test("a plan that is applied gets no second plan", async () => {
  await fc.assert(
    fc.property(anyClusters, scopes, (cluster, scope) => {
      const after = applied(cluster, planFor(cluster, { scope }));
      expect(planFor(after, { scope }).moves).toEqual([]);
    }),
    runs,
  );
});

test("without constraints, topics, replicas and leaders end within one of even", async () => {
  await fc.assert(
    fc.property(plainClusters, (cluster) => {
      const after = applied(cluster, planFor(cluster));
      for (const topic of after.topics) expect(spread(replicaCounts(after, topic))).toBeLessThan(2);
      expect(spread(replicaCounts(after, after.topics.flat()))).toBeLessThan(2);
      expect(spread(leaderCounts(after))).toBeLessThan(2);
    }),
    runs,
  );
});

test("a fourth broker gets a quarter of the replicas, and nothing else is copied", async () => {
  const partitionCounts = fc.array(fc.integer({ min: 1, max: 20 }), { minLength: 1 });
  await fc.assert(
    fc.property(partitionCounts, (counts) => {
      const { moves } = planFor({ brokers: brokers(4), topics: counts.map((n) => roundRobin(n)) });
      const added = moves.flatMap(({ from, to }) => to.filter((id) => !from.includes(id)));
      const quarter = (3 * counts.reduce((sum, count) => sum + count)) / 4;
      expect(added.filter((id) => id !== 4)).toEqual([]);
      expect(Math.abs(added.length - quarter)).toBeLessThan(1);
    }),
  );
});

test("replicas move only to available brokers with space, and none is given up", async () => {
  await fc.assert(
    fc.property(anyClusters, scopes, (cluster, scope) => {
      const plan = planFor(cluster, { scope });
      const after = applied(cluster, plan);
      for (const { from, to } of plan.moves) {
        expect(new Set(to).size).toBe(from.length);
        for (const id of to.filter((each) => !from.includes(each))) {
          const { mode, capacity = 0, state } = cluster.brokers[id - 1] as TestBroker;
          expect({ mode, state }).toEqual({ mode: "active", state: "up" });
          expect(usedOn(after, id)).toBeLessThan(capacity);
        }
      }
    }),
    runs,
  );
});

test("a replica stays on a lost or draining broker only with an obstacle", async () => {
  await fc.assert(
    fc.property(anyClusters, (cluster) => {
      const plan = planFor(cluster);
      const stuck = plan.brokers.filter(
        ({ status, after }) => (status === "lost" || status === "draining") && after.replicas > 0,
      );
      expect(plan.obstacles.some((each) => each.includes("cannot leave"))).toBe(stuck.length > 0);
    }),
    runs,
  );
});

test("no move worsens the racks, and none but a move for racks overfills a disk", async () => {
  await fc.assert(
    fc.property(healthyClusters, (cluster) => {
      const racksOf = (ids: readonly number[]) =>
        new Set(ids.map((id) => cluster.brokers[id - 1]?.rack)).size;
      const { moves } = planFor(cluster);
      for (const { from, to } of moves) expect(racksOf(to)).toBeGreaterThanOrEqual(racksOf(from));

      const oneRack = { ...cluster, brokers: cluster.brokers.map((b) => ({ ...b, rack: null })) };
      const after = applied(oneRack, planFor(oneRack));
      const total = (amountOf: (id: number) => number) =>
        cluster.brokers.reduce((sum, _, index) => sum + amountOf(index + 1), 0);
      const capacityOf = (id: number) => cluster.brokers[id - 1]?.capacity ?? 0;
      const limit = Math.max(0.8, total((id) => usedOn(cluster, id)) / total(capacityOf) + 0.1);
      for (let id = 1; id <= cluster.brokers.length; id++) {
        const allowed = Math.max(usedOn(cluster, id), limit * capacityOf(id));
        expect(usedOn(after, id)).toBeLessThanOrEqual(allowed);
      }
    }),
    runs,
  );
});

test("a drain moves only the replicas of draining brokers", async () => {
  await fc.assert(
    fc.property(anyClusters, (cluster) => {
      for (const { from, to } of planFor(cluster, { scope: "drain" }).moves) {
        const removed = from.filter((id) => !to.includes(id));
        expect(from.some((id) => isUp(cluster.brokers[id - 1]))).toBe(true);
        expect(new Set(removed.map((id) => cluster.brokers[id - 1]?.mode))).toEqual(
          new Set(["draining"]),
        );
      }
    }),
    runs,
  );
});

/** Counts the different hosts or racks of these brokers. */
function span(cluster: TestCluster, ids: readonly number[], field: "hostId" | "rack"): number {
  return new Set(ids.map((id) => cluster.brokers[id - 1]?.[field])).size;
}

test("after a run, every partition spans as many hosts and racks as it can", async () => {
  await fc.assert(
    fc.property(hostedClusters, (cluster) => {
      const plan = planFor(cluster);
      const after = applied(cluster, plan);
      const all = cluster.brokers.map((_, index) => index + 1);
      for (const { replicas } of after.topics.flat()) {
        for (const field of ["hostId", "rack"] as const) {
          const possible = Math.min(replicas.length, span(cluster, all, field));
          expect(span(cluster, replicas, field)).toBe(possible);
        }
      }
      expect(plan.obstacles).toEqual([]);
      expect(planFor(after).moves).toEqual([]);
    }),
    runs,
  );
});

test("a drain puts two replicas on one host only if too few hosts remain", async () => {
  await fc.assert(
    fc.property(hostedClusters, (hosted) => {
      const cluster = applied(hosted, planFor(hosted));
      const remaining = cluster.brokers.map((_, index) => index + 1).slice(1);
      for (const { to } of planFor(cluster, { scope: "drain", drain: [1] }).moves) {
        const possible = Math.min(to.length, span(cluster, remaining, "hostId"));
        expect(span(cluster, to, "hostId")).toBe(possible);
      }
    }),
    runs,
  );
});

test("a second broker on every host gets half of the replicas of that host", async () => {
  const hosts = ["a", "b", "c"].map((hostId) => ({ hostId }));
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), (rounds) => {
      const cluster = { brokers: [...hosts, ...hosts], topics: [roundRobin(6 * rounds)] };
      const after = applied(cluster, planFor(cluster));
      expect(spread(replicaCounts(after, after.topics.flat()))).toBe(0);
      expect(spread(leaderCounts(after))).toBe(0);
    }),
    { numRuns: 5 * inject("runsFactor") },
  );
});
