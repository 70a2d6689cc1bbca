import {
  bounded,
  type BrokerEpoch,
  type DirectoryId,
  type Failure,
  failure,
  type NodeId,
  type Uuid,
} from "@sordini/base";
import type { Image } from "@sordini/metadata";

/** The identity that a broker declares when it opens a stream to another one. */
export interface BrokerHello {
  readonly clusterId: Uuid;
  readonly brokerId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** The sender's log directories. Only the nodes of the cluster know their ids. */
  readonly directoryIds: readonly DirectoryId[];
  /** The broker that the sender expects to reach. */
  readonly toBrokerId: NodeId;
}

/** The broker that receives a hello. */
export interface HelloRecipient {
  readonly nodeId: NodeId;
  readonly view: { readonly clusterId: Uuid; readonly image: Image };
}

/**
 * Compares a hello with the sender's registration in the metadata (docs/design/requests.md#nodes).
 * Returns "ahead" if the recipient may not have replayed that registration yet.
 */
export function checkBrokerHello(
  hello: BrokerHello,
  { view, nodeId }: HelloRecipient,
): "known" | "ahead" | Failure {
  if (hello.clusterId !== view.clusterId) {
    const message = `Expected cluster id ${view.clusterId}, but got ${bounded(hello.clusterId)}`;
    return failure("INCONSISTENT_CLUSTER_ID", message);
  }
  if (hello.toBrokerId !== nodeId) {
    const message = `This is broker ${nodeId}, not the requested broker ${hello.toBrokerId}`;
    return failure("NOT_LEADER_OR_FOLLOWER", message);
  }
  const known = view.image.brokers.get(hello.brokerId);
  if (known === undefined || hello.brokerEpoch > known.brokerEpoch) return "ahead";
  if (hello.brokerEpoch < known.brokerEpoch) return staleEpoch(hello, known.brokerEpoch);
  if (isSameSet(hello.directoryIds, known.directoryIds)) return "known";
  return failure(
    "INELIGIBLE_REPLICA",
    `Broker ${hello.brokerId} registered different log directories ` +
      `in broker epoch ${known.brokerEpoch}`,
  );
}

/** The controller rejects registrations with duplicate directory ids, so `known` has none. */
function isSameSet(sent: readonly DirectoryId[], known: readonly DirectoryId[]): boolean {
  return sent.length === known.length && known.every((each) => sent.includes(each));
}

function staleEpoch({ brokerId, brokerEpoch }: BrokerHello, known: number): Failure {
  const message = `Broker ${brokerId} sent stale broker epoch ${brokerEpoch}, not ${known}`;
  return failure("STALE_BROKER_EPOCH", message);
}
