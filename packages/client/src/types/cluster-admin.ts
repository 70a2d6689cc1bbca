import type { BrokerMode, ConfigResource } from "@sordini/model";
import type { SordiniError } from "../errors.ts";
import type { TopicPartition } from "./topic.ts";

/** A result of `describeConfigs`. */
export interface DescribedConfig {
  readonly resource: ConfigResource;
  readonly entries: readonly ConfigEntry[];
}

/** A setting and its effective value. */
export interface ConfigEntry {
  readonly key: string;
  /** The effective value. Only a broker setting can be null, which means that it is unset. */
  readonly value: string | null;
  /**
   * Where the value comes from: "topic", "group", "broker", "cluster", "static" (the server's
   * startup configuration) or "default".
   */
  readonly source: string;
  /** A description of the setting. */
  readonly documentation: string;
  /** "boolean", "int", "long", "double", "string", "list" or "password". Kafka has more. */
  readonly type: string;
  /** Whether changing the setting requires a server restart. */
  readonly readOnly: boolean;
  /** All values that apply to the setting, in order of precedence. The first is effective. */
  readonly synonyms: readonly Pick<ConfigEntry, "key" | "value" | "source">[];
  /** @internal If a topic or group sets the value itself, the one that a reset would revert to. */
  readonly overriddenValue?: string;
}

/** The result of `describeCluster`. */
export interface ClusterDescription {
  readonly clusterId: string;
  /** The node id of the active controller, or null if none is known. */
  readonly controllerId: number | null;
  readonly brokers: readonly BrokerDescription[];
  /** The finalized level of `metadata.version`. See `finalizeMetadataVersion`. */
  readonly metadataVersion: number;
  /** The number of partitions without a leader. On Kafka, only visible topics count. */
  readonly offlinePartitions: number;
}

/** A registered broker. */
export interface BrokerDescription {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  /** Names the broker's machine (`sordini.host.id`). Null if unknown, as on Kafka. */
  readonly hostId: string | null;
  /**
   * True while the broker is down, starting or shutting down. Only an active controller fences
   * brokers, so this can be out of date while `controllerId` is null.
   */
  readonly fenced: boolean;
  readonly mode: BrokerMode;
  /** The number of replicas on this broker. */
  readonly partitions: number;
  /** The number of partitions that this broker leads. */
  readonly leaders: number;
}

/** The state of the controllers' Raft quorum. */
export interface QuorumDescription {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumReplica[];
  readonly observers: readonly QuorumReplica[];
  /**
   * How many controllers the leader's `controller.quorum.voters` lists, or null if unknown.
   * @internal
   */
  readonly configuredVoterCount: number | null;
}

/** A voting controller. A node with a new metadata directory counts as a different voter. */
export interface QuorumVoter {
  readonly nodeId: number;
  /**
   * The id of the metadata directory. Results contain only its first few characters, and requests
   * accept any prefix of it.
   */
  readonly directoryId: string;
}

/** A controller that is to become a voter. */
export interface NewQuorumVoter extends QuorumVoter {
  /** `host:port`. If it is given, the controller is added only if it advertises this endpoint. */
  readonly endpoint?: string;
}

/** A voter or observer, as the quorum's leader sees it. */
export interface QuorumReplica {
  readonly nodeId: number;
  readonly directoryId: string;
  /** The `host:port` of its controller listener, or null if the leader does not know it. */
  readonly endpoint: string | null;
  readonly logEndOffset: number;
  /** Milliseconds since the leader last heard from it: 0 for the leader, and null for never. */
  readonly lastContactMs: number | null;
  /** Milliseconds since it was last fully caught up with the leader, or null for never. */
  readonly lastCaughtUpMs: number | null;
  /** True while this controller holds committed entries that the leader lacks. */
  readonly hasDiverged?: boolean;
}

/** A result of `describeLogDirs`. */
export interface BrokerLogDirs {
  readonly nodeId: number;
  /** The broker's log directories. Empty if `error` is set. */
  readonly logDirs: readonly LogDirDescription[];
  /** Why the broker could not be queried, or null. */
  readonly error: SordiniError | null;
}

/** One log directory of a broker. */
export interface LogDirDescription {
  readonly path: string;
  /** False if the disk is full or has failed. */
  readonly online: boolean;
  /** The size of the file system, or null if unknown. */
  readonly totalBytes: number | null;
  /** The free space that the broker can use, or null if unknown. */
  readonly usableBytes: number | null;
  /** The replicas in this directory, sorted by topic and partition. */
  readonly replicas: readonly (TopicPartition & { readonly sizeBytes: number })[];
}
