/**
 * A broker in `maintenance` keeps its replicas in sync, but leads only the partitions that no
 * active broker can lead. A `draining` broker also receives no new replicas, and the controller
 * moves its replicas away.
 */
export type BrokerMode = "active" | "maintenance" | "draining";

export const brokerModes: readonly BrokerMode[] = ["active", "maintenance", "draining"];
