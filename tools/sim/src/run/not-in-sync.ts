import type { NodeId } from "@sordini/base";
import { partitionsOf, topicsOf } from "@sordini/metadata";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Nemesis } from "../faults/nemesis.ts";
import type { Excuses } from "./exemptions.ts";

/** Somebody who is not in sync. */
interface NotInSync {
  readonly text: string;
  /** Each replica that is missing has yet to sync what it was sent. */
  readonly waitsForDisk: boolean;
}

interface Judged {
  readonly cluster: SimCluster;
  readonly nemesis: Nemesis;
  readonly excuses: Excuses;
}

/** Whoever is not unfenced, or not in the ISR of its partitions; null: nobody. */
export function notInSync({ cluster, nemesis, excuses }: Judged): NotInSync | null {
  const because = (text: string): NotInSync => ({ text, waitsForDisk: false });
  // What it gives away may leave too few in sync for somebody else to be retired (seed 882).
  const stopping = cluster.nodes().find(({ isStopping }) => isStopping);
  if (stopping !== undefined) return because(`node ${stopping.nodeId} has not stopped yet`);
  const { image, brokerIds, active } = cluster;
  // It may be about to fence brokers that were silent, and so may the image (seed 13266).
  const core = active?.controller?.raft.core;
  if (core !== undefined && core.log.last.index > core.commit) {
    return because(`controller ${active?.nodeId} has not committed all that it decided`);
  }
  const live = new Set(brokerIds.filter((id) => excuses.isUnfenced(id)));
  const isExcused = (id: NodeId) => excuses.isKeptOut(id) || nemesis.isRetired(id);
  const fenced = brokerIds.find((id) => !live.has(id) && !isExcused(id));
  if (fenced !== undefined) return because(`broker ${fenced} is fenced`);
  for (const topic of topicsOf(image)) {
    for (const state of partitionsOf(topic)) {
      const { partition, replicas, isr, leader } = state;
      if (excuses.isLost(state)) continue;
      const name = `${topic.name}-${partition}`;
      if (leader < 0) return because(`${name} has no leader, its ISR is ${isr.join(" ")}`);
      const missing = replicas.filter((id) => !isr.includes(id) && live.has(id));
      if (missing.length === 0) continue;
      const waitsForDisk = missing.every((id) => excuses.waitsForDisk(state, id));
      return { text: `${missing.join(" ")} not in the ISR of ${name}`, waitsForDisk };
    }
  }
  return null;
}
