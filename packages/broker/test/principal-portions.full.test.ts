import { anonymousPrincipal, crc32c, isFailure, type NodeId } from "@sordini/base";
import { BatchBuilder } from "@sordini/records";
import { expect, test } from "vitest";
import type { Call } from "../src/admission/caller.ts";
import { fetchCursorsMax } from "../src/limits.ts";
import { callerAt } from "./client.ts";
import { commitOf } from "./group-member.ts";
import { RegistryCluster } from "./registry-cluster.ts";

const settings = {
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
  "sordini.group.members.max.bytes": 1 << 20,
  "sordini.group.offsets.max.bytes": 1 << 20,
  "sordini.transactional.ids.max.bytes": 1 << 20,
  "sordini.producer.state.max.entries": 64,
};

async function start() {
  const cluster = await RegistryCluster.withTopic();
  const resource = { type: "cluster", name: "" } as const;
  const changes = Object.entries(settings).map(([key, n]) => ({ resource, key, value: `${n}` }));
  const { results } = cluster.controller.run({
    kind: "alterConfigs",
    changes,
    validateOnly: false,
  });
  expect(results.filter((result) => "error" in result)).toEqual([]);
  return { cluster, ref: await cluster.topic("t", { replicas: [1, 2, 3] }) };
}

function callOf(principal: string, address = "host:1"): Call {
  return { caller: { ...callerAt(address), principal }, timeoutMs: 3_000 };
}

interface Addition {
  readonly at: NodeId;
  readonly name: string;
  readonly call: Call;
}

/** Each function adds state whose size grows with the length of the name. */
const additions = {
  schemaBytes(cluster, { at, name, call }) {
    const [subject, as] = [name.slice(0, 8), call.caller.principal];
    cluster.allowed.add(`${as} write ${subject}`);
    return cluster.register(subject, name, { at, as });
  },
  async transactionalIdBytes(cluster, { at, name, call }) {
    const request = {
      transactionalId: name,
      transactionTimeoutMs: 9_000,
      known: null,
      hasSession: false,
    };
    for (;;) {
      const reply = await cluster.settled(cluster.broker(at).transactions.init(request, call));
      // The coordinator may still be waiting for a block of producer ids.
      if (!isFailure(reply) || reply.error !== "COORDINATOR_LOAD_IN_PROGRESS") return reply;
      await cluster.time.advance(50);
    }
  },
  groupMemberBytes(cluster, { at, name, call }) {
    const request = {
      kind: "consumerHeartbeat",
      groupId: name.slice(0, 8),
      memberId: "me",
      memberEpoch: 0,
      instanceId: null,
      rackId: null,
      serverAssignor: null,
      rebalanceTimeoutMs: 10_000,
      subscribedTopicRegex: null,
      subscribedTopicNames: [name],
      owned: [],
    } as const;
    return cluster.settled(cluster.broker(at).groups.submit(request, call).reply);
  },
  groupOffsetBytes(cluster, { at, name, call }) {
    const offsets = [{ topic: "t", partition: 0, offset: 1, leaderEpoch: -1, metadata: "" }];
    const request = { ...commitOf(name, { memberId: "", generation: -1 }), offsets };
    return cluster.settled(cluster.broker(at).groups.submit(request, call).reply);
  },
} satisfies Record<string, (cluster: RegistryCluster, addition: Addition) => Promise<object>>;

const budgets = Object.keys(additions) as (keyof typeof additions)[];

test.each(budgets)("S49: one principal cannot use up %s, even after a failover", async (budget) => {
  const { cluster } = await start();
  const find = async (via: NodeId): Promise<NodeId> => {
    if (budget === "schemaBytes") return cluster.leader;
    const { groups, transactions } = cluster.broker(via);
    const coordinators = budget === "transactionalIdBytes" ? transactions : groups;
    return (await cluster.settled(coordinators.coordinatorOf("key", callOf("a")))) as NodeId;
  };
  let at = await find(1);
  await cluster.time.advance(200);
  let serial = 0;
  const add = async (principal: string, length = 8, id = serial++) => {
    const name = `${id}`.padEnd(length, "x");
    return !isFailure<object>(
      await additions[budget](cluster, { at, name, call: callOf(principal) }),
    );
  };
  const usage = () => new Map(cluster.broker(at).statistics.budgets[budget]?.usedByPrincipal);
  for (const length of [1_000, 8]) while (await add("a", length));
  expect(usage().get("a")).toBeGreaterThan(1 << 19);
  expect(await add("b")).toBe(true);
  expect(await add("a", 1_000, 0), "what exists keeps working").toBe(true);

  const before = usage();
  cluster.killAndFence(at);
  await cluster.time.advance(500);
  at = await find((at % 3) + 1);
  expect(await add("a")).toBe(false);
  expect(usage()).toEqual(before);
  expect(await add("b")).toBe(true);
});

async function startCommitting() {
  const { cluster } = await start();
  let at = 1;
  const find = async (via: NodeId) => {
    at = (await cluster.settled(
      cluster.broker(via).groups.coordinatorOf("g", callOf("a")),
    )) as NodeId;
    await cluster.time.advance(200);
  };
  await find(1);
  return {
    usedBy: (principal: string) =>
      cluster.broker(at).statistics.budgets.groupOffsetBytes?.usedByPrincipal.get(principal) ?? 0,
    commit: async (principal: string, { group = "g", length = 4_000 } = {}) => {
      const metadata = "x".repeat(length);
      const offsets = [{ topic: "t", partition: 0, offset: 1, leaderEpoch: -1, metadata }];
      const request = { ...commitOf(group, { memberId: "", generation: -1 }), offsets };
      const { reply } = cluster.broker(at).groups.submit(request, callOf(principal));
      return !isFailure(await cluster.settled(reply));
    },
    failOver: async () => {
      cluster.killAndFence(at);
      await cluster.time.advance(500);
      await find((at % 3) + 1);
    },
  };
}

test.each([
  ["a", 0.75 * (1 << 20)],
  [anonymousPrincipal, 1 << 20],
])("no commit takes %s beyond its portion", async (principal, limit) => {
  const { commit, usedBy } = await startCommitting();
  for (let i = 0; i < 40; i++) await commit(principal, { group: `${i}`.padEnd(10_000, "x") });
  expect(usedBy(principal)).toBeGreaterThan(0.9 * limit);
  expect(usedBy(principal)).toBeLessThanOrEqual(limit);
});

test.each(["a", anonymousPrincipal])("b is not charged for what %s adds to a group", async (a) => {
  const { commit, usedBy, failOver } = await startCommitting();
  await commit("b", { length: 0 });
  const own = usedBy("b");
  await commit(a, { length: 4_000 });
  await commit("b", { length: 4_010 });
  expect([usedBy(a), usedBy("b")]).toEqual([8_000, own + 20]);
  await commit(a, { length: 0 });
  expect([usedBy(a), usedBy("b")]).toEqual([0, own]);
  await commit(a, { length: 4_000 });
  await commit("b", { length: 4_010 });
  await failOver();
  expect([usedBy(a), usedBy("b")]).toEqual([own + 8_020, 0]);
});

test("S50: one principal cannot use up the producer state, even after a failover", async () => {
  const { cluster, ref } = await start();
  cluster.allowed.add("a write t").add("b write t");
  let id = 0;
  const add = async (principal: string) => {
    const builder = new BatchBuilder({ bytesMax: 1000 });
    builder.append({ value: "x" }, 1000);
    const batches = builder.build({ crc32c, producer: { id: id++, epoch: 0, baseSequence: 0 } });
    const partitions = [{ ...ref, leaderEpoch: -1, batches }];
    const { promise, resolve } = Promise.withResolvers<object>();
    const { api } = cluster.broker(cluster.state(ref).leader);
    void api.produce(
      { acks: -1, partitions, onResult: (_, result) => resolve(result) },
      callOf(principal),
    );
    return !isFailure(await cluster.settled(promise));
  };
  while (await add("a"));
  expect([id, await add("b")]).toEqual([49, true]);
  cluster.killAndFence(1);
  await cluster.time.advance(500);
  while (await add("a"));
  expect(await add("b")).toBe(true);
});

test("S51: one principal cannot use up the fetch sessions with many connections", async () => {
  const { api } = (await start()).cluster.broker(1);
  let count = 0;
  const open = (principal: string) =>
    !isFailure(api.openCursor(callOf(principal, `host:${count % 100}`).caller));
  while (open("a")) count += 1;
  expect([count, open("b")]).toEqual([0.75 * fetchCursorsMax, true]);
});
