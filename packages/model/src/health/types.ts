// The types of health checks that the SDK also exports.

/** Options for `checkHealth`. */
export interface HealthOptions {
  /** A disk that is fuller than this is reported. Default: 90. */
  readonly maxDiskUsedPercent?: number | undefined;
  /** How many voters the quorum should have. By default this is inferred from the settings. */
  readonly voters?: number | undefined;
}

/** The health checks that were skipped or left incomplete because of one cause, `reason`. */
export interface SkippedHealthChecks {
  readonly checks: readonly HealthCheck[];
  readonly reason: string;
}

/** One of the things that `checkHealth` checks. */
export type HealthCheck =
  "brokers" | "quorum" | "partitions" | "disks" | "logs" | "transactions" | "queues" | "apps";

/** A reason not to stop a node now. */
export interface StopObstacle {
  readonly code: "stale-metadata" | "quorum" | "partitions-offline" | "partitions-under-min-isr";
  /** True if there are too few replicas or voters altogether, so that waiting does not help. */
  readonly unavoidable: boolean;
  readonly message: string;
  /** How many partitions would be affected, or how many other voters are missing. */
  readonly count: number;
  /** Up to five of them. */
  readonly examples: readonly string[];
}

/** Something that a finding names. The name of a broker is its id. */
export interface FindingSubject {
  readonly kind: "broker" | "topic" | "queue" | "app";
  readonly name: string;
}
