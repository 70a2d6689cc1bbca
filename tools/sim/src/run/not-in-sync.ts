import type { Millis, NodeId } from "@sordini/base";
import {
  brokersOf,
  type Image,
  type PartitionState,
  partitionsOf,
  topicsOf,
} from "@sordini/metadata";
import { isLive } from "../checkers/definitions.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import type { Nemesis } from "../faults/nemesis.ts";
import type { Exemptions } from "./exemptions.ts";

/** Why the cluster is not fully in sync. */
interface NotInSync {
  readonly text: string;
  /** True if every missing replica, or the metadata log, is only waiting for a disk to sync. */
  readonly waitsForDisk: boolean;
  /** A partition without a leader whose last replica waits for a broker that cannot register. */
  readonly stranded?: { readonly topic: string; readonly partition: number };
}

interface RunParts {
  readonly cluster: SimCluster;
  readonly nemesis: Nemesis;
  readonly exemptions: Exemptions;
}

/** Returns null if every broker is unfenced and in all of its ISRs, or else the reason. */
export function notInSync({ cluster, nemesis, exemptions }: RunParts): NotInSync | null {
  const because = (text: string): NotInSync => ({ text, waitsForDisk: false });
  // A controlled shutdown shrinks ISRs, which may make it unsafe to retire a node.
  const stopping = cluster.nodes().find(({ isStopping }) => isStopping);
  if (stopping !== undefined) return because(`node ${stopping.nodeId} has not stopped yet`);
  const { image, brokerIds, active } = cluster;
  const live = new Set(brokerIds.filter((id) => exemptions.isUnfenced(id)));
  const isExempt = (id: NodeId) => exemptions.isLockedOut(id) || nemesis.isRetired(id);
  const fenced = brokerIds.find((id) => !live.has(id) && !isExempt(id));
  if (fenced !== undefined) return because(`broker ${fenced} is fenced`);
  // A broker that has lost its disk looks healthy until its previous session expires.
  const stale = brokersOf(image).find(
    (each) => isLive(each) && !live.has(each.brokerId) && exemptions.isLockedOut(each.brokerId),
  );
  if (stale !== undefined) return because(`broker ${stale.brokerId} still has its old session`);
  for (const state of incompletePartitions(image)) {
    const { topicId, partition, replicas, isr, leader } = state;
    if (exemptions.isLost(state)) continue;
    const topic = image.topics.get(topicId)?.name ?? "";
    const name = `${topic}-${partition}`;
    if (leader < 0) {
      const reason = because(`${name} has no leader, its ISR is ${isr.join(" ")}`);
      return exemptions.isStranded(state) ? { ...reason, stranded: { topic, partition } } : reason;
    }
    const missing = replicas.filter((id) => !isr.includes(id) && live.has(id));
    if (missing.length === 0) continue;
    const waitsForDisk = missing.every((id) => exemptions.waitsForDisk(state, id));
    return { text: `the ISR of ${name} lacks ${missing.join(" ")}`, waitsForDisk };
  }
  // The uncommitted entries may fence brokers that the image still shows as live.
  // This reason comes last, or constant ISR changes would hide an overloaded disk.
  const core = active?.controller?.raft.core;
  if (core !== undefined && core.log.last.index > core.commit) {
    // On slow disks, the workloads can keep an entry uncommitted at all times.
    const waitsForDisk = isAdvancing(core, cluster.world.nowMs);
    return { text: `controller ${active?.nodeId} has uncommitted entries`, waitsForDisk };
  }
  return null;
}

const commitPauseMsMax = 1000;
const lastCommits = new WeakMap<object, { readonly commit: number; readonly atMs: Millis }>();

/**
 * Returns true if the commit index has risen recently. Only then may the simulator stop the
 * workloads, because that would hide a quorum that commits nothing under load.
 */
function isAdvancing(core: { readonly commit: number }, nowMs: Millis): boolean {
  const last = lastCommits.get(core);
  if (last?.commit === core.commit) return nowMs - last.atMs < commitPauseMsMax;
  lastCommits.set(core, { commit: core.commit, atMs: nowMs });
  return true;
}

const incompleteByImage = new WeakMap<Image, readonly PartitionState[]>();

/** Returns the partitions that lack a leader or an ISR member. Most events keep the same image. */
function incompletePartitions(image: Image): readonly PartitionState[] {
  const known = incompleteByImage.get(image);
  if (known !== undefined) return known;
  const states = topicsOf(image)
    .flatMap((topic) => partitionsOf(topic))
    .filter(({ leader, replicas, isr }) => leader < 0 || replicas.some((id) => !isr.includes(id)));
  incompleteByImage.set(image, states);
  return states;
}
