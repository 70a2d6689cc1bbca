import type { Budget, Millis } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import type { ObjectEntries } from "valibot";
import type { ColdLog, ColdSpan } from "./replicas/cold-log.ts";
import type { MetadataChange } from "./controller/metadata-feed.ts";
import type { ClusterHealthSource, HealthSource } from "./ports/health-source.ts";
import type { PeerCallRow } from "./ports/peer-calls.ts";
import type { LeaderReplica } from "./replicas/leader-replica.ts";
import type { Partition } from "./replicas/partition.ts";
import type { OperationSet } from "./requests/operation.ts";
import type { RetentionHold } from "./ports/retention-hold.ts";

export type ReportedBudget = Pick<Budget, "used" | "total" | "usedByPrincipal" | "portionOf">;

/**
 * What a part adds to a broker, and the events that it receives (docs/design/requests.md#features).
 * The broker calls its features in the order of their list.
 */
export interface BrokerFeature {
  /**
   * The requests of clients. They pass through the same pipeline as the broker's own rows, and
   * replace any that have the same name.
   */
  readonly operations?: OperationSet;
  /** The calls that it serves to other brokers. They may arrive before `start`. */
  readonly peerCalls?: readonly PeerCallRow[];
  readonly healthFacts?: HealthSource | undefined;
  /** The schemas of the fields that `healthFacts` adds, which validate other brokers' reports. */
  readonly healthSchemas?: ObjectEntries;
  readonly clusterHealthFacts?: ClusterHealthSource;
  /** At most one feature keeps records outside the local logs. */
  readonly coldLogs?: {
    /** Called once for each replica, when only its `ref` and `topicName` can be read. */
    open(partition: Partition): ColdLog;
    /** Returns `ColdLog.span` for a partition that this broker may no longer replicate. */
    spanOf(ref: PartitionRef): ColdSpan | null;
  };
  /** At most one feature keeps records for longer than their retention. */
  readonly retention?: {
    /**
     * Called before retention is applied to a partition that this broker leads. It returns null if
     * the feature needs none of its records, and never rejects.
     */
    hold(leader: LeaderReplica): Promise<readonly RetentionHold[]> | null;
    /** Returns the longest `delayMs` that a hold on the topic can have. */
    delayOf(topic: string): Millis;
  };
  /** The feature's own budgets, by the names under which the metrics report them. */
  readonly budgets?: Readonly<Record<string, ReportedBudget>>;
  /** Called once the log directories are open, before any metadata has arrived. */
  start?(): void;
  /** Called when this broker starts a leader epoch in a partition of any topic. */
  onLeader?(leader: LeaderReplica): void;
  /** Called after each change to the cluster metadata. */
  onMetadata?(change: MetadataChange): void;
  /** Called before the partitions go offline, even if `start` has not been called. */
  stop?(): void;
}
