import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import type { Call } from "../src/admission/caller.ts";
import { callFrom } from "./client.ts";
import { TransactionCluster } from "./transaction-cluster.ts";

const challenge = "CONCURRENT_TRANSACTIONS";

/** Starts a version 1 producer that never retries, like kafkajs. */
async function startProducer() {
  const cluster = await TransactionCluster.create();
  const { identity } = await cluster.producer(1);
  let port = 0;
  const connect = async (): Promise<Call> => {
    await cluster.time.advance(10);
    const { caller, timeoutMs } = callFrom(`worker:${++port}`, 1_000);
    return { caller: { ...caller, connectedAtMs: cluster.time.monotonicMs() }, timeoutMs };
  };
  const add = async (call: Call) => {
    const request = { ...identity, partitions: [cluster.a] };
    expect(await cluster.run(cluster.transactions.addPartitions(request, call))).toBeNull();
  };
  const commit = async (call: Call) => {
    const request = { ...identity, version: 1, result: "commit" } as const;
    const reply = await cluster.run(cluster.transactions.end(request, call));
    return isFailure(reply) ? reply.error : "NONE";
  };
  return { cluster, connect, add, commit };
}

test("a producer that reconnects before every request is never challenged", async () => {
  const { connect, add, commit } = await startProducer();
  for (let round = 0; round < 3; round++) {
    await add(await connect());
    await add(await connect());
    expect(await commit(await connect())).toBe("NONE");
  }
});

test("a new coordinator accepts a commit on a connection that was already open", async () => {
  const { cluster, connect, add, commit } = await startProducer();
  const toNextCoordinator = await connect();
  await add(await connect());
  cluster.killAndFence(1);
  expect(await cluster.transactionState()).toBe("Ongoing");
  expect(await commit(toNextCoordinator)).toBe("NONE");
});

test("I34: every replaced connection is challenged, even behind a delayed add", async () => {
  const { cluster, connect, add, commit } = await startProducer();
  const first = await connect();
  await add(first);
  // The commit is delayed on two connections, of which the coordinator has seen only the first.
  const [second, live] = [await connect(), await connect()];
  expect(await commit(live)).toBe("NONE");
  await add(live);
  await add(first);
  expect([await commit(first), await commit(second)]).toEqual([challenge, challenge]);
  expect(await cluster.transactionState()).toBe("Ongoing");
  expect(await commit(live)).toBe("NONE");
});

test("the strict check also challenges a new connection", async () => {
  const { cluster, connect, add, commit } = await startProducer();
  const key = "sordini.transactions.strict.connection.check";
  const changes = [{ resource: { type: "cluster", name: "" }, key, value: "true" }] as const;
  cluster.controller.run({ kind: "alterConfigs", changes, validateOnly: false });
  await add(await connect());
  const next = await connect();
  expect([await commit(next), await commit(next)]).toEqual([challenge, "NONE"]);
});
