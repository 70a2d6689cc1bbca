import type {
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
import type { BrokerEndpoint } from "@sordini/metadata";
import type { RecordInspector } from "@sordini/storage";
import type { MatchTopics } from "./groups/resolved-patterns.ts";
import type { MetadataView } from "./api.ts";
import type { Peers } from "./ports.ts";
import type { OpenLogDirectory } from "./maintenance/replica-logs.ts";

export interface BrokerConfig {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  /** Random for each start of the process. */
  readonly incarnationId: Uuid;
  readonly rack: string | null;
  /** `replica.selector.class`: readers are sent to a follower in their rack, if there is one. */
  readonly selectsByRack: boolean;
  /** As advertised to clients and to other brokers. */
  readonly endpoints: readonly BrokerEndpoint[];
  /** The listener name under which brokers reach each other for replication. */
  readonly replicationListener: string;
  /** `controller.quorum.voters`: where to look for the quorum at first. */
  readonly controllers: readonly ControllerAddress[];
  /** What server.properties says, by key. */
  readonly staticConfigs: ReadonlyMap<string, string>;
  /** `replica.lag.time.max.ms`. */
  readonly replicaLagMsMax: Millis;
  /** Produced bytes that may wait to be written before listeners grant no more credit. */
  readonly produceInFlightBytesMax: number;
  /** `log.retention.check.interval.ms`. */
  readonly retentionCheckMs: Millis;
}

export interface BrokerOptions {
  readonly config: BrokerConfig;
  readonly directories: readonly OpenLogDirectory[];
  readonly peers: Peers;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly rng: Rng;
  readonly crc32c: Crc32c;
  readonly inspector: RecordInspector;
  /** For groups that subscribe by a pattern. */
  readonly matchTopics: MatchTopics;
  readonly log: LogSink;
  /** Another process has this broker's id: shut down. The log directories are sound. */
  readonly onReplaced: (why: string) => void;
  /**
   * A log directory was full, and has room again: start anew, so that its logs are recovered. Until
   * then what they hold can be read.
   */
  readonly onRoom?: (why: string) => void;
  /** A server's settings may have changed (`MetadataView.setting`). */
  readonly onSettings?: (metadata: MetadataView) => void;
  /** `isFenced` has changed; a broker starts fenced. */
  readonly onFencing?: (fenced: boolean) => void;
}
