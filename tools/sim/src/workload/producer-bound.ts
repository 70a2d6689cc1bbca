import type { Millis } from "@sordini/base";
import { serverConfigValue } from "@sordini/metadata";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { ClusterClient } from "./cluster-client.ts";

const key = "sordini.producer.state.max.entries";
const liftedBound = 1_000_000;
const submitMs = 500;

/**
 * Simulates an operator whose brokers start with a tiny limit on producer state entries. The
 * operator raises it in small steps for `faultsMs`, so that leaders keep refusing and then
 * admitting producers, and finally lifts it. No producer may be dropped before it expires. The
 * promise never resolves unless the run uses the default limit.
 */
export async function raiseProducerBound(cluster: SimCluster, faultsMs: Millis): Promise<void> {
  const { shape, world } = cluster;
  if (shape.producerEntriesMax === 0) return;
  const client = new ClusterClient(cluster);
  const liftAtMs = world.nowMs + faultsMs;
  const staticConfigs = new Map([[key, `${shape.producerEntriesMax}`]]);
  // The loop continues after the lift, because an earlier request may still arrive.
  for (let step = shape.producerEntriesMax; ; step++) {
    await client.process.sleep(client.chance.within(100, 1_000));
    const bound = world.nowMs < liftAtMs ? step : liftedBound;
    if (serverConfigValue(cluster.image, key, { brokerId: -1, staticConfigs }) === bound) continue;
    const changes = [{ resource: { type: "cluster", name: "" } as const, key, value: `${bound}` }];
    await client.submit({ kind: "alterConfigs", changes, validateOnly: false }, submitMs);
  }
}
