import { json, string } from "@sordini/client";
import { type App, topology } from "@sordini/streams";
import {
  type InstanceOptions,
  MemoryStoreProvider,
  type Plan,
  planOf,
  startInstance,
} from "@sordini/streams/internal";
import { expect } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders } from "../sdk-groups/fixture.ts";

export const counts = { name: "counts", key: string, value: json<number>() } as const;
const counter = topology("counter", ({ stream }) => {
  stream(orders)
    .keyBy("by-digit", (value) => value.slice(-1))
    .count("digits")
    .changes()
    .to(counts);
});

/** Starts an instance in its own process. By default, it counts the last digits of `orders`. */
export async function start(
  { small: { cluster } }: GroupFixture,
  instanceId: string,
  { plan = planOf(counter), ...options }: Partial<InstanceOptions> & { readonly plan?: Plan } = {},
) {
  const process = cluster.newClient();
  const unused = (): never => expect.unreachable("The topology has no table to query");
  const access = { partitionCountOf: unused, get: unused, scan: unused };
  const app = await startInstance(plan, {
    client: createSdk(cluster, process),
    clock: process,
    timers: process,
    rng: { uint32: () => 0 },
    stores: new MemoryStoreProvider(instanceId),
    standby: true,
    // The simulated brokers accept very few unwritten bytes from one connection.
    producer: { batchBytes: 256, bufferBytes: 1_024 },
    replicationFactor: 3,
    newSecret: () => "secret",
    startQueries: async () => ({ address: `${instanceId}:1`, access, close: async () => {} }),
    ...options,
  });
  return { app, process };
}

export function runs(app: App<unknown>, count: number): boolean {
  return app.tasks.filter(({ state }) => state === "running").length === count;
}
