import { setTimeout as sleep } from "node:timers/promises";
import type { PartitionDescription } from "@sordini/client";
import type { Cluster, NodeProcess } from "@sordini/testing";
import type { Chance } from "@sordini/toolkit/chance";
import type { ClusterView } from "../cluster/cluster-view.ts";
import type { LoopDisk } from "../disks/loop-disk.ts";
import type { SystemFaults } from "../disks/system-faults.ts";
import type { Network } from "../network/network.ts";

/**
 * What a fault acts on, which decides what it may overlap with. A `node` fault may overlap with a
 * fault on another node. Both it and a `cluster` fault may overlap with `links` faults. An
 * `exclusive` fault overlaps with nothing, because it destroys one of the copies or is itself a
 * combination. A `client` fault acts on a workload's processes, and may overlap with `node`,
 * `cluster` and `links` faults.
 */
export type FaultScope = "node" | "cluster" | "links" | "exclusive" | "client";

/**
 * What a fault requires:
 * - `disks`: a separate disk for each node, which needs root and loop devices.
 * - `procfs`: Linux's /proc, which shows the owner of a connection and the state of a process.
 * - `preload`: a library that intercepts system calls, which needs Linux and a C compiler.
 * - `fsync`: fsync durability, because page-cache durability does not survive the fault.
 */
export type Requirement = "disks" | "procfs" | "preload" | "fsync";

/** A kind of fault that can be injected into a cluster. */
export interface FaultKind {
  readonly name: string;
  /** A description for --help and the report. */
  readonly description: string;
  readonly scope: FaultScope;
  /** The range of the fault's duration. */
  readonly holdMs: { readonly min: number; readonly max: number };
  readonly needs: readonly Requirement[];
  /** Chooses the victims without injecting anything yet. The same seed makes the same choice. */
  prepare(context: FaultContext, chance: Chance): PreparedFault;
}

/** The state of the cluster at the start of an episode. */
export interface FaultContext {
  readonly cluster: Cluster;
  readonly network: Network;
  /** The disks by node id. Empty unless a fault of this run needs them. */
  readonly disks: ReadonlyMap<number, LoopDisk>;
  /** It is null unless a fault of this run needs `preload`. */
  readonly system: SystemFaults | null;
  readonly view: ClusterView;
  readonly partitions: readonly PartitionDescription[];
  readonly controllerId: number;
  /** The nodes that no other fault of the episode targets. */
  readonly freeNodeIds: readonly number[];
}

/** A fault whose victims have been chosen. */
export interface PreparedFault {
  /** A description such as "kill -9 node 2 (a leader)". */
  readonly text: string;
  /** The nodes that the fault targets. Empty for faults on links. */
  readonly nodeIds: readonly number[];
  /** The partitions that may be unavailable for a while. */
  readonly affected: readonly number[];
  /** Whether the fault lasts until the affected partitions accept writes. Default: false. */
  readonly awaitsFailover?: boolean;
  /** Runs just before `inject`, and does not count towards the recovery time. */
  setUp?(): Promise<void>;
  inject(): Promise<void>;
  /** Undoes the fault, and returns evidence that it took effect. Throws FaultMissed if not. */
  heal(): Promise<string>;
}

/** Thrown when a fault had no effect. A run that counted such a fault would prove nothing. */
export class FaultMissed extends Error {
  override readonly name = "FaultMissed";
}

/** This outlasts an overlapping fault that stops all traffic, such as a crash of every node. */
const effectMsMax = 30_000;
const pollMs = 20;

/**
 * Waits up to 30 s for the counter `amount` to exceed `before`, and returns the increase (0 on a
 * timeout). A fault on a link has no effect until traffic crosses that link, so it must stay in
 * place until then.
 */
export async function waitForEffect(before: number, amount: () => number): Promise<number> {
  const deadlineMs = performance.now() + effectMsMax;
  while (amount() === before && performance.now() < deadlineMs) await sleep(pollMs);
  return amount() - before;
}

const startMsMax = 60_000;

/** Starts a node and waits until it is serving. Throws on a timeout. */
export async function startNode(node: NodeProcess): Promise<void> {
  const { promise: late, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    reject(new Error(`Node ${node.nodeId} did not start serving within ${startMsMax} ms`));
  }, startMsMax);
  try {
    await Promise.race([node.start(), late]);
  } finally {
    clearTimeout(timer);
  }
}
