import { mkdtempSync, rmSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Cluster, createCluster, type NodeProcess } from "@sordini/testing";
import { UsageError } from "@sordini/toolkit/flags";
import { LoopDisk } from "../disks/loop-disk.ts";
import { SystemFaults } from "../disks/system-faults.ts";
import { type FaultKind, type Requirement, startNode } from "../faults/fault.ts";
import { nodeNames } from "../faults/victims.ts";
import { type HistoryFile, openHistory } from "../load/history-file.ts";
import { Network } from "../network/network.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import type { LiveView } from "../support/live-view.ts";
import type { RunOptions } from "./options.ts";
import { type Skipped, supportedFaults } from "./requirements.ts";

const brokers = 3;

export interface EnvironmentOptions {
  readonly options: RunOptions;
  /** The faults for which the nodes need proxies, separate disks or intercepted system calls. */
  readonly faults?: readonly FaultKind[];
  readonly settings?: Readonly<Record<string, string>>;
  /** Gives the cluster a directory as its object store. Default: false. */
  readonly objectStore?: boolean;
}

/**
 * Runs `work` with three nodes that have not been started, and with a history, which `work` closes.
 * The nodes' files are kept unless `work` reports no violation.
 */
export async function inEnvironment<Report extends { readonly violations: readonly string[] }>(
  wanted: EnvironmentOptions,
  view: LiveView,
  work: (environment: Environment, history: HistoryFile) => Promise<Report>,
): Promise<Report> {
  const { options, faults = [] } = wanted;
  const directory = mkdtempSync(join(tmpdir(), "sordini-chaos-"));
  const history = openHistory(options.historyPath ?? join(directory, "history.jsonl"));
  view.log(`Seed ${options.seed}; writing the history to ${history.path}`);
  const { kinds, skipped } = await supportedFaults(faults, { ...options, directory });
  for (const { fault, reason } of skipped) view.log(`SKIPPED ${fault}: ${reason}`);
  if (faults.length > 0 && kinds.length === 0) {
    throw new UsageError("This machine supports none of the requested faults");
  }
  const machines = await createMachines({ ...wanted, faults: kinds }, directory);
  const environment = new Environment({ ...machines, directory, kinds, skipped });
  using _interruption = closeOnInterrupt(environment);
  let hasPassed = false;
  try {
    const report = await work(environment, history);
    hasPassed = report.violations.length === 0;
    return report;
  } finally {
    await environment.close();
    if (hasPassed) environment.discard();
    else view.log(`Data and logs are kept in ${directory}`);
  }
}

type EnvironmentParts = Pick<
  Environment,
  "cluster" | "network" | "disks" | "system" | "directory" | "kinds" | "skipped"
>;

/** The nodes of a run and, if its faults need them, their network and their disks. */
export class Environment {
  readonly cluster: Cluster;
  readonly network: Network;
  /** The disks by node id. Empty unless a fault needs them. */
  readonly disks: ReadonlyMap<number, LoopDisk>;
  readonly system: SystemFaults | null;
  readonly directory: string;
  /** The requested faults that this machine supports. */
  readonly kinds: readonly FaultKind[];
  readonly skipped: readonly Skipped[];
  readonly #retired = new Set<NodeProcess>();

  constructor(parts: EnvironmentParts) {
    this.cluster = parts.cluster;
    this.network = parts.network;
    this.disks = parts.disks;
    this.system = parts.system;
    this.directory = parts.directory;
    this.kinds = parts.kinds;
    this.skipped = parts.skipped;
  }

  /** The nodes that have not been retired. */
  get nodes(): readonly NodeProcess[] {
    return this.cluster.nodes.filter((node) => !this.#retired.has(node));
  }

  /** Throws if a node is not running. Call it only while no fault is active. */
  checkAlive(): void {
    const dead = this.nodes.filter((node) => !node.isRunning);
    const [first] = dead;
    if (first === undefined) return;
    const subject = nodeNames(dead.map(({ nodeId }) => nodeId));
    throw new Error(`Unexpected exit of ${subject}; see ${first.logFile}`);
  }

  /** Shuts a node down for good. Throws unless it exits cleanly. */
  async retire(nodeId: number): Promise<void> {
    const node = this.cluster.node(nodeId);
    this.#retired.add(node);
    const code = await node.stop();
    if (code !== 0) throw new Error(`Node ${nodeId} exited with ${code}; see ${node.logFile}`);
  }

  /** Undoes every possible fault, and starts the nodes that are down. */
  async heal(): Promise<void> {
    this.network.heal();
    for (const node of this.nodes) node.signal("SIGCONT");
    await Promise.all([...this.disks.values()].map((disk) => disk.free()));
    await Promise.all(this.nodes.filter((node) => !node.isRunning).map(startNode));
  }

  /** Stops all processes and unmounts the disks. Data, logs and disk images are kept. */
  async close(): Promise<void> {
    await this.cluster.close();
    await Promise.all([...this.disks.values()].map((disk) => disk.unmount()));
  }

  /** Deletes the data, logs and disk images. Call it after `close`. */
  discard(): void {
    for (const name of ["cluster", "disks", "system"]) {
      rmSync(join(this.directory, name), { recursive: true, force: true });
    }
  }
}

async function createMachines(wanted: EnvironmentOptions, directory: string) {
  const { options, faults = [], settings, objectStore = false } = wanted;
  const { durability, secure = false, refusesDirectIo = false } = options;
  const isNeeded = (need: Requirement) => faults.some(({ needs }) => needs.includes(need));
  const network = new Network();
  const disks = isNeeded("disks") ? await createDisks(join(directory, "disks")) : new Map();
  const system =
    refusesDirectIo || isNeeded("preload")
      ? new SystemFaults(join(directory, "system"), { refusesDirectIo })
      : null;
  const cluster = await createCluster({
    brokers,
    secure,
    objectStore,
    launcher: system?.launcher ?? [],
    dataDirectory: join(directory, "cluster"),
    ...(isNeeded("procfs") ? { proxy: network.createProxy } : {}),
    settings: { "sordini.log.durability": durability, ...settings },
    nodeSettings: (nodeId): Record<string, string> => {
      const disk = disks.get(nodeId);
      return disk === undefined ? {} : { "log.dirs": join(disk.mountPoint, "data") };
    },
  });
  network.serve(cluster);
  return { cluster, network, disks, system };
}

async function createDisks(directory: string): Promise<Map<number, LoopDisk>> {
  await mkdir(directory);
  const disks = new Map<number, LoopDisk>();
  for (let nodeId = 1; nodeId <= brokers; nodeId++) {
    const mountPoint = join(directory, `node-${nodeId}`);
    const disk = new LoopDisk({ image: `${mountPoint}.img`, mountPoint });
    await disk.create();
    disks.set(nodeId, disk);
  }
  return disks;
}
