import { defaultControllerConfig } from "@sordini/controller";
import { encodeRecords } from "@sordini/metadata";
import { defaultRaftOptions, type LogId } from "@sordini/raft";
import { Chance } from "@sordini/toolkit/chance";
import { describe, expect, test } from "vitest";
import type { SimNode } from "../../src/cluster/sim-node.ts";
import { copyMetadata } from "../../src/faults/metadata-rollback.ts";
import { starve } from "../../src/faults/overload-faults.ts";
import { defaultNetwork } from "../../src/network/network.ts";
import { ControlPlaneChecks } from "../../src/run/control-plane.ts";
import { SmallCluster } from "./small-cluster.ts";

/** Starts a cluster with the timeouts of a real server. `fenced` collects every fenced broker. */
const { sessionTimeoutMs } = defaultControllerConfig;

async function start(shape: { readonly combined: boolean; readonly controllers?: number }) {
  const small = await SmallCluster.started({
    ...shape,
    minInsync: 2,
    replicaLagMs: 30_000,
    controller: defaultControllerConfig,
    raft: { ...defaultRaftOptions, heartbeatMs: 100, electionTimeoutMs: { min: 500, max: 1_000 } },
    network: { ...defaultNetwork, abortMs: { min: 10_000, max: 15_000 } },
  });
  await small.pass(1_000);
  const { cluster } = small;
  const fenced = new Set<number>();
  cluster.onImage(() => {
    for (const each of cluster.image.brokers.values()) if (each.fenced) fenced.add(each.brokerId);
  });
  const first = cluster.active as SimNode;
  const others = cluster.nodes().filter((node) => node !== first);
  return { small, cluster, first, others, fenced, checks: new ControlPlaneChecks(cluster) };
}

test.each([0, 37, 74, 111])("five slow voters need only one term (after %i ms)", async (ms) => {
  const { small, cluster, first } = await start({ combined: false, controllers: 5 });
  await small.pass(ms);
  const { term } = cluster;
  for (const { disk } of cluster.nodes()) disk.slowDown(2_000);
  cluster.kill(first);
  await small.until(() => cluster.active !== undefined);
  expect(cluster.term).toBe(term + 1);
});

// With a fixed wait, every candidate would give up just before the winning vote arrives.
test.each([0, 37, 74, 111])(
  "five voters elect a leader although a sync outlasts the first wait for votes (after %i ms)",
  async (ms) => {
    const electionTimeoutMs = { min: 80, max: 160 };
    const raft = { ...defaultRaftOptions, heartbeatMs: 20, electionTimeoutMs };
    const small = await SmallCluster.started({ combined: false, controllers: 5, raft });
    const { cluster } = small;
    await small.pass(1_000 + ms);
    const { term } = cluster;
    for (const { disk } of cluster.nodes()) disk.slowDown(2_000);
    cluster.kill(cluster.active as SimNode);
    await cluster.world.run(cluster.nowMs + 40_000, () => cluster.active !== undefined);
    expect(cluster.active).toBeDefined();
    expect(cluster.term).toBeLessThanOrEqual(term + 3);
  },
);

describe.each([true, false])("the control plane (I76), combined roles: %s", (combined) => {
  test.each([700, 2_000])("fails over when all syncs take %i ms", async (syncMs) => {
    const { checks } = await start({ combined });
    await expect(checks.slowDisks(syncMs)).resolves.toBeUndefined();
  });

  test.each([500, 5_000])("fences no broker when all nodes pause for %i ms", async (ms) => {
    const { checks } = await start({ combined });
    await expect(checks.starvation(new Chance(ms), ms)).resolves.toBeUndefined();
  });

  test.each([2_000, "hung"] as const)(
    "replaces a leader with a degraded disk (%s)",
    async (syncMs) => {
      const { checks } = await start({ combined });
      await expect(checks.degradedDisk(syncMs)).resolves.toBeUndefined();
    },
  );

  test.each(["send", "receive"])("replaces a leader that cannot %s within 8 s", async (what) => {
    const { small, cluster, first, others, fenced } = await start({ combined });
    for (const { nodeId } of others) {
      if (what === "send") cluster.network.block(first.nodeId, nodeId);
      else cluster.network.block(nodeId, first.nodeId);
    }
    for (const forMs of [sessionTimeoutMs + 1_500, 5_000]) {
      await small.pass(forMs);
      expect(others).toContain(cluster.active);
      expect([...fenced]).toEqual(combined ? [first.nodeId] : []);
    }
  });

  test("keeps working when every message takes up to a second", async () => {
    const { small, cluster, first, fenced } = await start({ combined });
    cluster.network.config = { ...cluster.network.config, latencyMs: { min: 600, max: 900 } };
    await small.pass(5_000);
    cluster.kill(first);
    await small.pass(30_000);
    expect(cluster.active).toBeDefined();
    expect([...fenced]).toEqual(combined ? [first.nodeId] : []);
  });
});

test.each([3, 5])("%i voters elect a leader although a slow one is needed", async (controllers) => {
  const { small, cluster, first, others } = await start({ combined: false, controllers });
  const voters = others.filter(({ roles }) => roles.controller);
  voters.at(-1)?.disk.slowDown(2_000);
  cluster.kill(first);
  if (controllers === 5) cluster.kill(voters[0] as SimNode);
  await small.until(() => cluster.active !== undefined);
  expect(cluster.nowMs).toBeLessThan(40_000);
});

test("a starved leader stays, even if its time slices outlast the election timeout", async () => {
  const { small, cluster, others } = await start({ combined: true });
  cluster.kill(others[0] as SimNode);
  starve(cluster, new Chance(1), { pauseMs: 20_000, forMs: Number.POSITIVE_INFINITY });
  await small.pass(200_000);
  const resignations = () => cluster.counts.toObject()["controller.resigned"];
  const before = resignations();
  await small.pass(400_000);
  expect(cluster.active).toBeDefined();
  expect(resignations()).toBe(before);
});

test("a controller that no broker reaches resigns instead of fencing them", async () => {
  const { small, cluster, first, others, fenced } = await start({ combined: false });
  for (const brokerId of cluster.brokerIds) cluster.network.block(brokerId, first.nodeId);
  await small.pass(sessionTimeoutMs + 500);
  expect(others).toContain(cluster.active);
  await small.pass(5 * sessionTimeoutMs);
  expect([...fenced]).toEqual([]);
});

test("a broker that does not receive the controller's responses is fenced", async () => {
  const { small, cluster, first, fenced } = await start({ combined: false });
  cluster.network.block(first.nodeId, 1);
  await small.pass(2 * sessionTimeoutMs + 1_000);
  expect([...fenced]).toEqual([1]);
});

describe("a controller whose directory is rolled back", () => {
  /** Commits entries on two of three voters, and then rolls back one of those two. */
  async function rollBack(which: "leader" | "follower") {
    const { small, cluster, first, others } = await start({ combined: true });
    const [second, lagging] = others as [SimNode, SimNode];
    const [restored, intact] = which === "leader" ? [first, second] : [second, first];
    const restore = copyMetadata(cluster, restored);
    cluster.kill(lagging);
    first.controller?.raft.propose(encodeRecords([]), () => undefined);
    await small.pass(500);
    const committed = first.controller?.raft.core.log.last as LogId;
    cluster.kill(restored);
    restore();
    const holdsAll = ({ controller }: SimNode) =>
      controller?.raft.core.log.holds(committed) === true;
    return { small, cluster, restored, intact, lagging, holdsAll };
  }

  test("catches up with a running leader", async () => {
    const { small, restored, holdsAll } = await rollBack("follower");
    restored.start();
    await small.pass(500);
    expect(holdsAll(restored)).toBe(true);
  });

  test.each(["leader", "follower"] as const)("waits for the intact copy (%s)", async (which) => {
    const { small, cluster, restored, intact, lagging, holdsAll } = await rollBack(which);
    intact.losePower("silent");
    restored.start();
    lagging.start();
    await small.pass(2_500);
    intact.start();
    await small.pass(1_500);
    expect(cluster.nodes().map(holdsAll)).toEqual([true, true, true]);
  });

  test("continues without a voter that stays away", async () => {
    const { small, cluster, restored, intact, holdsAll } = await rollBack("follower");
    intact.losePower("silent");
    restored.start();
    intact.start();
    await small.pass(5_000);
    expect(cluster.active).toBe(intact);
    expect(holdsAll(restored)).toBe(true);
  });
});

test("the findings that a broker exports show a voter that has lost its disk", async () => {
  const { small, cluster, first, others } = await start({ combined: true });
  const check = async () => {
    const findings = first.broker?.checkHealth();
    await small.pass(1_000);
    return (await findings)?.map(({ code }) => code);
  };
  expect(await check()).toEqual([]);
  const emptied = others[0] as SimNode;
  cluster.kill(emptied);
  emptied.disk.replace();
  emptied.start();
  await small.pass(3_000);
  expect(await check()).toContain("voters-missing");
});
