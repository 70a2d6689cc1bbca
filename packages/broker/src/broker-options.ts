import type {
  BrokerProbe,
  Clock,
  ControllerAddress,
  Crc32c,
  LogSink,
  Millis,
  NodeId,
  Rng,
  Timers,
  Uuid,
} from "@sordini/base";
import type { EventLog } from "@sordini/model";
import type { ConfigReport } from "@sordini/model/health";
import type { applyEntries, BrokerEndpoint } from "@sordini/metadata";
import type { CompareImages } from "./coordinator/state-machine.ts";
import type { RecordInspector } from "@sordini/storage";
import type { MatchTopics } from "./groups/resolved-patterns.ts";
import type { MetadataView } from "./api.ts";
import type { BrokerMeter, TrafficSource } from "./ports/meter.ts";
import type { NodeQuarantine } from "./health/node-quarantine.ts";
import type { ConnectionTable, Peers } from "./ports/ports.ts";
import type { OpenLogDirectory } from "./maintenance/replica-logs.ts";
import type { AclSettings } from "./requests/acl-authorizer.ts";
import type { PipelineOptions } from "./requests/pipeline.ts";
import type { OpenSchemaRegistry } from "./schemas/api.ts";

export interface BrokerConfig {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  /** The release of Sordini that is running. */
  readonly version: string;
  /** A random id that changes with each start of the process. */
  readonly incarnationId: Uuid;
  readonly rack: string | null;
  /** `sordini.host.id`. If it is absent, the broker is treated as the only one on its host. */
  readonly hostId?: string | undefined;
  /** The id of the first broker of this server, if that is another broker. */
  readonly serverId?: NodeId | undefined;
  /** `sordini.broker.count`: how many brokers this server runs. Default: 1. */
  readonly localBrokerCount?: number;
  /** `replica.selector.class`: consumers are redirected to a follower in their rack, if any. */
  readonly selectsByRack: boolean;
  /** The endpoints that are advertised to clients and to other brokers. */
  readonly endpoints: readonly BrokerEndpoint[];
  /** The listener name under which brokers reach each other for replication. */
  readonly replicationListener: string;
  /** `controller.quorum.voters`: the controllers that the broker contacts first. */
  readonly controllers: readonly ControllerAddress[];
  /** The settings of server.properties, by key. */
  readonly staticConfigs: ReadonlyMap<string, string>;
  /** `replica.lag.time.max.ms`. */
  readonly replicaLagMsMax: Millis;
  /** Produced bytes that may wait to be written before the listeners stop accepting more. */
  readonly produceInFlightBytesMax: number;
  /** `log.retention.check.interval.ms`. */
  readonly retentionCheckMs: Millis;
  /** The length of all `controller.quota.window.num` windows together. Default: 11 s. */
  readonly mutationBurstMs?: Millis;
}

export interface BrokerOptions extends PipelineOptions {
  /** The highest metadata.version to register with. Only tests of upgrades override it. */
  readonly supportedLevel?: number;
  readonly config: BrokerConfig;
  readonly directories: readonly OpenLogDirectory[];
  readonly peers: Peers;
  readonly probe: BrokerProbe;
  /** Omit it if the broker runs without sockets, as it does in the simulator. */
  readonly connections?: ConnectionTable;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly crc32c: Crc32c;
  readonly inspector: RecordInspector;
  /** Matches topic names for groups that subscribe by a pattern. */
  readonly matchTopics: MatchTopics;
  /** Called on the first request to the schema registry. Without it, such requests fail. */
  readonly openSchemaRegistry?: OpenSchemaRegistry | undefined;
  /**
   * Replaces the function that replays metadata entries, so that many brokers in one process can
   * share an image. Only the simulator sets it.
   */
  readonly applyEntries?: typeof applyEntries | undefined;
  /**
   * Makes each coordinator also replay the batches that it has planned, and receives both images.
   * The simulator checks that they are equal.
   */
  readonly compareImages?: CompareImages | undefined;
  readonly log: LogSink;
  /** The event log of this node, which a controller in the same process shares. */
  readonly events: EventLog;
  /** The inventory of this node, to which the broker adds its log directories. */
  readonly quarantine: NodeQuarantine;
  /** Omit it, and the `observer`, if nothing reads the broker's metrics. */
  readonly meter?: BrokerMeter | undefined;
  /** Gives `describeTraffic` what the `meter` and the `observer` have counted. */
  readonly traffic?: TrafficSource | undefined;
  /** Adds what the process knows about its settings to the health report. */
  readonly configReport?: (() => ConfigReport) | undefined;
  /** Enables ACLs. Without these settings or an `authorizer`, every client may do everything. */
  readonly aclSettings?: AclSettings | undefined;
  /** Called when another process has registered with this broker's id. This one must shut down. */
  readonly onReplaced: (reason: string) => void;
  /**
   * Called when a full log directory has free space again. The process should restart to recover
   * its logs, which are read-only until then.
   */
  readonly onSpaceFreed?: (reason: string) => void;
  /** Called when a dynamic setting may have changed (`MetadataView.setting`). */
  readonly onSettings?: (metadata: MetadataView) => void;
  /** Called when `isFenced` has changed. A broker starts fenced. */
  readonly onFencing?: (fenced: boolean) => void;
}
