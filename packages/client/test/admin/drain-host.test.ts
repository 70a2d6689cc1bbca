import { expect, test } from "vitest";
import { bindMethods } from "../../src/admin/calls.ts";
import type { MoveContext } from "../../src/admin/moves/context.ts";
import { moveMethods } from "../../src/admin/moves/move-admin.ts";
import { SordiniError } from "../../src/index.ts";

const wholeHost = true;

/** Brokers 0 and 1 share a host, and the hosts of brokers 2 and 3 are unknown. */
function setUp({ replicationFactor = 2, refusedId = -1 } = {}) {
  const modes = ["maintenance", "active", "active", "active"];
  const after = { replicas: replicationFactor - 2 };
  const admin = bindMethods(moveMethods, {
    calls: {
      run: async () => ({ moves: [] }),
      query: async (_: string, { drain }: { drain: number[] }) => ({
        moves: [],
        brokers: drain.map((nodeId) => ({ nodeId, after })),
      }),
      async command(_: string, change: { brokerId: number; mode: string; validateOnly: boolean }) {
        if (change.validateOnly) return;
        if (change.brokerId === refusedId)
          throw new SordiniError("INVALID_REPLICATION_FACTOR", "no");
        modes[change.brokerId] = change.mode;
      },
    },
    admin: {
      listTopics: async () => [{ name: "orders", replicationFactor }],
      describeCluster: async () => ({
        brokers: modes.map((mode, nodeId) => ({ nodeId, mode, hostId: nodeId < 2 ? "a" : null })),
      }),
    },
  } as unknown as MoveContext);
  return { admin, modes };
}

test("a host is drained with one plan, and its drain is cancelled as a whole", async () => {
  const { admin, modes } = setUp();
  await admin.cancelDrain(1, { wholeHost });
  expect(modes[0]).toBe("maintenance");
  expect((await admin.drainBroker(1, { wholeHost })).brokers).toHaveLength(2);
  expect(modes).toEqual(["draining", "draining", "active", "active"]);
  await admin.cancelDrain(0, { wholeHost });
  await admin.drainBroker(2, { wholeHost });
  expect(modes).toEqual(["active", "active", "draining", "active"]);
});

test("several brokers are drained with one plan, each of them once", async () => {
  const { admin, modes } = setUp();
  expect((await admin.drainBroker([3, 2, 3])).brokers).toHaveLength(2);
  expect(modes).toEqual(["maintenance", "active", "draining", "draining"]);
  await admin.cancelDrain([2, 3]);
  await expect(admin.drainBroker([1, 9])).rejects.toThrow("Broker 9 not found");
  await expect(admin.drainBroker([0, 1, 2, 3])).rejects.toThrow("no other broker would remain");
  expect(modes).toEqual(["maintenance", "active", "active", "active"]);
});

test.each([{ replicationFactor: 3 }, { refusedId: 1 }])(
  "a drain that is refused because of %j leaves every mode as it was",
  async (world) => {
    const { admin, modes } = setUp(world);
    const code = "INVALID_REPLICATION_FACTOR";
    await expect(admin.drainBroker(1, { wholeHost })).rejects.toMatchObject({ code });
    expect(modes).toEqual(["maintenance", "active", "active", "active"]);
  },
);
