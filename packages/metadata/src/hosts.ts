import type { NodeId } from "@sordini/base";

// Brokers with the same host id run on one machine, and so fail together.

export interface HostedBroker {
  readonly brokerId: NodeId;
  /** A broker without a host id is treated as the only broker on its host. */
  readonly hostId?: string | undefined;
}

/** Returns a value that is equal for two brokers if and only if they are on the same host. */
export function hostOf({ brokerId, hostId }: HostedBroker): string | NodeId {
  return hostId ?? brokerId;
}

/** Returns the number of hosts that these brokers are on. */
export function countHosts(brokers: readonly HostedBroker[]): number {
  return new Set(brokers.map(hostOf)).size;
}
