import type { NodeId } from "@sordini/base";
import type { AuditSink } from "@sordini/model";
import type { Caller } from "@sordini/broker";
import type { ClientApi } from "@sordini/client";
import type { NodeMetadata } from "@sordini/listeners/node-metadata";

/** Prometheus text in slices. Neither method waits for another node. */
export interface MetricsSource {
  /** This node's own series, for `/metrics`. */
  node(): AsyncIterable<string>;
  /** kafka_exporter's series for the whole cluster, for `/metrics/cluster`. */
  cluster(): AsyncIterable<string>;
}

/** What the HTTP listener needs from a node whose roles have started. */
export interface ServedNode {
  readonly nodeId: NodeId;
  /** The broker's copy, or the controller's on a node without a broker. */
  readonly metadata: NodeMetadata;
  /** Null on a broker-only node. */
  readonly controller: { readonly isJoiningQuorum: boolean } | null;
  /** Null on a controller-only node. */
  readonly broker: {
    readonly isFenced: boolean;
    readonly offlineDirectories: readonly string[];
  } | null;
  /** Returns false while the other nodes refuse this one, or have not been probed yet. */
  readonly isAccepted?: () => boolean;
  /** Whether the settings or a certificate make other nodes prove their identity. */
  readonly hasStrictListener?: boolean;
  readonly metrics: MetricsSource | null;
  readonly audit: AuditSink;
  /**
   * Returns an SDK client whose calls run on every broker with the caller's principal and address
   * (docs/design/requests.md#http). The first call loads the SDK. Rejects with ServerError once the
   * node stops. Null on a controller-only node.
   *
   * The requests of one principal from one host share a client, so close the producers and
   * consumers that you open, but never the client. It needs no lease: it keeps working for as long
   * as you hold it, until the node stops. It does not notice when the caller's login ends.
   */
  readonly clientFor: ((caller: Caller) => Promise<ClientApi>) | null;
}

/** The listener outlives each start of the node, so it also has to describe a node that is down. */
export type NodePhase =
  | { readonly kind: "starting" }
  | { readonly kind: "running"; readonly node: ServedNode }
  | { readonly kind: "stopping" };
