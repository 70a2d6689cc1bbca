import type { AuditSink, NodeId } from "@sordini/base";
import type { Image } from "@sordini/metadata";

/** A node's copy of the metadata. Both fields change while the node runs. */
export interface NodeMetadata {
  readonly image: Image;
  /** False until the node has replayed what was committed when it first reached the quorum. */
  readonly isCaughtUp: boolean;
}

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
  /** Null on a controller-only node. */
  readonly broker: {
    readonly isFenced: boolean;
    readonly offlineDirectories: readonly string[];
  } | null;
  readonly metrics: MetricsSource | null;
  readonly audit: AuditSink;
}

/** The listener outlives each start of the node, so it also has to describe a node that is down. */
export type NodePhase =
  | { readonly kind: "starting" }
  | { readonly kind: "running"; readonly node: ServedNode }
  | { readonly kind: "stopping" };
