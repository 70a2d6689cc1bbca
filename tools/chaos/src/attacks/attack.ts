import type { Place } from "./raw-client.ts";

/** What a strike is aimed at: one node of a healthy cluster, and a topic that it leads. */
export interface Target {
  /** The clients' listener. */
  readonly client: Place;
  readonly controller: Place;
  readonly nodeId: number;
  readonly clusterId: string;
  readonly topic: string;
  readonly topicId: string;
  /** The partitions of `topic` that the attacked node leads. */
  readonly partitions: readonly number[];
  /** A strike ends by then, by `Date.now()`. */
  readonly endsAtMs: number;
}

export interface Attack {
  readonly name: string;
  /** What the stranger does. */
  readonly what: string;
  /** Partitions of the attacked topic. Default 6. */
  readonly partitions?: number;
  /** Its replicas. Default 3. */
  readonly replicationFactor?: number;
  /** Values that are stored in it before, one a batch, compressed by gzip. */
  readonly values?: { readonly count: number; readonly bytes: number };
  /** The same, not compressed. */
  readonly incompressible?: boolean;
  /**
   * The good producer's values have this many bytes that do not repeat, compressed by zstd: so its
   * batches, too, have to be unpacked elsewhere. Default: small values, not compressed.
   */
  readonly goodValueBytes?: number;
  /** Descriptors that a node may have open, where the attack is on them. */
  readonly descriptorsMax?: number;
  /** Does it, bounded in count and time; tells in few words what came of it. */
  readonly strike: (target: Target) => Promise<string>;
}

/** Asks `condition` until it holds or the strike is to end. */
export function isOver({ endsAtMs }: Target): boolean {
  return Date.now() >= endsAtMs;
}

export function leftMs({ endsAtMs }: Target): number {
  return Math.max(0, endsAtMs - Date.now());
}

/** How often each status came, for the table: "8: 40, 0: 2". */
export function tally(statuses: readonly (string | null)[]): string {
  const counts = new Map<string, number>();
  for (const status of statuses) {
    const name = status ?? "no answer";
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts].map(([name, count]) => `${name}: ${count}`).join(", ");
}
