import type { Endpoint } from "./raw-client.ts";

/** The target of an attack: one node of a healthy cluster, and a topic with partitions on it. */
export interface Target {
  /** The address of the client listener. */
  readonly client: Endpoint;
  readonly controller: Endpoint;
  /** The CA's certificate and the HTTPS listener of a secure cluster. */
  readonly secure?: { readonly ca: string; readonly http: Endpoint } | undefined;
  readonly nodeId: number;
  readonly clusterId: string;
  readonly topic: string;
  readonly topicId: string;
  /** The partitions of `topic` that the attacked node leads. */
  readonly partitions: readonly number[];
  /** The Unix time in milliseconds at which the attack must end. */
  readonly endsAtMs: number;
}

export interface Attack {
  readonly name: string;
  /** A description of what the attacker does. */
  readonly description: string;
  /** The number of partitions of the attacked topic. Defaults to 6. */
  readonly partitions?: number;
  /** The replication factor of the attacked topic. Defaults to 3. */
  readonly replicationFactor?: number;
  /** The records to store in the topic beforehand, one per gzip-compressed batch. */
  readonly values?: { readonly count: number; readonly bytes: number };
  /** If true, those records are stored uncompressed. */
  readonly incompressible?: boolean;
  /**
   * If set, the well-behaved producer sends zstd-compressed random values of this size, so that its
   * batches compete with the attacker's for decompression. By default it sends small, uncompressed
   * values.
   */
  readonly goodValueBytes?: number;
  /** The file descriptor limit of each node, for attacks that exhaust descriptors. */
  readonly descriptorsMax?: number;
  /** If true, the cluster uses TLS and SASL, and the attacker has no credentials. */
  readonly isSecure?: boolean;
  /** The attack does harm if the node's memory grows by more than this. Default: no limit. */
  readonly growthMiBMax?: number;
  /** Runs the attack, bounded in size and time, and returns a short summary. */
  readonly run: (target: Target) => Promise<string>;
}

/** Returns true once the attack's time is up. */
export function isOver({ endsAtMs }: Target): boolean {
  return Date.now() >= endsAtMs;
}

export function leftMs({ endsAtMs }: Target): number {
  return Math.max(0, endsAtMs - Date.now());
}

/** Counts the occurrences of each gRPC status, and formats them as "8: 40, 0: 2". */
export function tally(statuses: readonly (string | null)[]): string {
  const counts = new Map<string, number>();
  for (const status of statuses) {
    const name = status ?? "no response";
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts].map(([name, count]) => `${name}: ${count}`).join(", ");
}
