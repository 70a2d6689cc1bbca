import { type Failure, failure, type NodeId } from "@sordini/base";
import type { ListenerSupport } from "@sordini/broker";
import { ClosingError } from "../connections/closing-error.ts";

/** A broker with its endpoint on one listener. */
export interface BrokerNode {
  readonly nodeId: NodeId;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  readonly isFenced: boolean;
}

type Broker = Pick<ListenerSupport, "metadata">;

/**
 * Returns the brokers that have the listener, by default only the unfenced ones. A client must
 * reach every broker through the listener that it first connected to.
 */
export function brokersOn(
  { metadata }: Broker,
  listener: string,
  { withFenced = false }: { readonly withFenced?: boolean } = {},
): readonly BrokerNode[] {
  const brokers: BrokerNode[] = [];
  for (const { nodeId, rack, fenced: isFenced, endpoints } of metadata.brokers()) {
    const endpoint = endpoints.find((candidate) => candidate.listener === listener);
    if (endpoint === undefined || (isFenced && !withFenced)) continue;
    brokers.push({ nodeId, host: endpoint.host, port: endpoint.port, rack, isFenced });
  }
  return brokers;
}

/** Returns the ids of the unfenced brokers that have the listener. */
export function liveBrokersOn(broker: Broker, listener: string): ReadonlySet<NodeId> {
  return new Set(brokersOn(broker, listener).map(({ nodeId }) => nodeId));
}

/**
 * Returns the broker to report as the controller. Clients send their admin requests there, and any
 * unfenced broker can forward them.
 */
export function adminBroker(brokers: readonly BrokerNode[], controllerId: NodeId): NodeId {
  const live = brokers.filter(({ isFenced }) => !isFenced);
  const found = live.find(({ nodeId }) => nodeId === controllerId) ?? live[0];
  return found?.nodeId ?? -1;
}

/** Returns INCONSISTENT_CLUSTER_ID if the request names another cluster. */
export function checkClusterId({ metadata }: Broker, clusterId: string | null): Failure | null {
  if (clusterId === null || clusterId === metadata.clusterId) return null;
  return failure(
    "INCONSISTENT_CLUSTER_ID",
    `The request is for another cluster; this is cluster ${metadata.clusterId}`,
  );
}

/** Closes the connection of a starting broker, whose response would describe an empty cluster. */
export function requireMetadata({ broker }: { readonly broker: Broker }): void {
  if (broker.metadata.isEmpty) throw new ClosingError("This broker has no metadata yet");
}
