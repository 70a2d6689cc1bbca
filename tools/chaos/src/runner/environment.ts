import { rmSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { type Cluster, createCluster } from "@sordini/testing";
import { LoopDisk } from "../disks/loop-disk.ts";
import { SystemFaults } from "../disks/system-faults.ts";
import { type FaultKind, startNode } from "../faults/fault.ts";
import { Network } from "../network/network.ts";
import { hasProcfs } from "./requirements.ts";

const brokers = 3;
/**
 * This is short enough that the longest faults shrink the ISR. It is longer than the recovery
 * deadline, so that an ISR shrink cannot hide a follower that failed to recover.
 */
const replicaLagMs = 12_000;

export interface EnvironmentOptions {
  readonly directory: string;
  readonly kinds: readonly FaultKind[];
  readonly durability: "fsync" | "page-cache";
  readonly secure?: boolean | undefined;
  readonly refusesDirectIo?: boolean | undefined;
}

/** The environment of a timed run: the nodes, their network and, if needed, their disks. */
export class Environment {
  readonly cluster: Cluster;
  readonly network: Network;
  /** The disks by node id. Empty unless a fault needs them. */
  readonly disks: ReadonlyMap<number, LoopDisk>;
  readonly system: SystemFaults | null;
  readonly #directory: string;

  private constructor(
    parts: Pick<Environment, "cluster" | "network" | "disks" | "system"> & { directory: string },
  ) {
    this.cluster = parts.cluster;
    this.network = parts.network;
    this.disks = parts.disks;
    this.system = parts.system;
    this.#directory = parts.directory;
  }

  static async create(options: EnvironmentOptions): Promise<Environment> {
    const { directory, kinds, durability, secure = false, refusesDirectIo = false } = options;
    const network = new Network();
    const needsDisks = kinds.some(({ needs }) => needs.includes("disks"));
    const disks = needsDisks ? await createDisks(join(directory, "disks")) : new Map();
    const needsPreload = refusesDirectIo || kinds.some(({ needs }) => needs.includes("preload"));
    const system = needsPreload
      ? new SystemFaults(join(directory, "system"), { refusesDirectIo })
      : null;
    const cluster = await createCluster({
      brokers,
      secure,
      launcher: system?.launcher ?? [],
      dataDirectory: join(directory, "cluster"),
      ...(hasProcfs() ? { proxy: network.createProxy } : {}),
      settings: {
        "sordini.log.durability": durability,
        "replica.lag.time.max.ms": String(replicaLagMs),
        // A retention check must fall within each clock fault.
        "log.retention.check.interval.ms": "1000",
        // A controller whose disk was emptied must regain its vote before the next fault.
        "controller.quorum.auto.join.enable": "true",
      },
      nodeSettings: (nodeId): Record<string, string> => {
        const disk = disks.get(nodeId);
        return disk === undefined ? {} : { "log.dirs": join(disk.mountPoint, "data") };
      },
    });
    network.serve(cluster);
    return new Environment({ cluster, network, disks, system, directory });
  }

  /** Undoes every possible fault, and starts the nodes that are down. */
  async heal(): Promise<void> {
    this.network.heal();
    for (const node of this.cluster.nodes) node.signal("SIGCONT");
    await Promise.all([...this.disks.values()].map((disk) => disk.free()));
    const down = this.cluster.nodes.filter((node) => !node.isRunning);
    await Promise.all(down.map(startNode));
  }

  /** Stops all processes and unmounts the disks. Data, logs and disk images are kept. */
  async close(): Promise<void> {
    await this.cluster.close();
    await Promise.all([...this.disks.values()].map((disk) => disk.unmount()));
  }

  /** Deletes the data, logs and disk images. Call it after `close`. */
  discard(): void {
    for (const name of ["cluster", "disks", "system"]) {
      rmSync(join(this.#directory, name), { recursive: true, force: true });
    }
  }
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
