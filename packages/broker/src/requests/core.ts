import type { Budget, Clock, Failure, Timers } from "@sordini/base";
import type { NodeVersion } from "@sordini/model";
import type { AdminCommand, CommandReply } from "@sordini/metadata";
import type { Call } from "../admission/caller.ts";
import type { ClusterClock } from "../controller/cluster-clock.ts";
import type { DirectoryDescription } from "../api.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { ControllerClient } from "../controller/controller-client.ts";
import type { EventCollector } from "../controller/event-collector.ts";
import type { MetadataSync } from "../controller/metadata-sync.ts";
import type { BacklogReader } from "../fetch/backlogs.ts";
import type { FetchPath } from "../fetch/fetch.ts";
import type { OffsetLister } from "../fetch/list-offsets.ts";
import type { GroupsApi } from "../groups/api.ts";
import type { MatchTopics } from "../groups/resolved-patterns.ts";
import type { ClusterQuarantine } from "../health/cluster-quarantine.ts";
import type { HealthCollector } from "../health/collector.ts";
import type { TrafficSource } from "../ports/meter.ts";
import type { CallPeer } from "../ports/peer-calls.ts";
import type { ConnectionTable } from "../ports/ports.ts";
import type { ProduceTarget } from "../produce/produce-slices.ts";
import type { ProducerIds } from "../produce/producer-ids.ts";
import type { ShareStateStore } from "../groups/share-state-store.ts";
import type { ClientQuotas } from "../quotas/client-quotas.ts";
import type { RecordDeleter } from "../replicas/delete-records.ts";
import type { LeaderWaits } from "../replicas/leader-waits.ts";
import type { PartitionTable } from "../replicas/partition-table.ts";
import type { MoveReporter } from "../push/move-progress.ts";
import type { LazySchemaRegistry } from "../schemas/lazy-registry.ts";
import type { MarkerWriter } from "../ports/transaction-ports.ts";
import type { TransactionsApi } from "../transactions/api.ts";
import type { AclSettings } from "./acl-authorizer.ts";
import type { Authorizer } from "./authorizer.ts";
import type { TopicCreator } from "./topic-creator.ts";

/** The components that both a broker and a controller provide to the request pipeline. */
export interface NodeCore {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly view: ClusterView;
  /** Undefined unless ACLs are enabled. */
  readonly aclSettings: AclSettings | undefined;
  readonly quotas: ClientQuotas;
  readonly client: Pick<ControllerClient, "describeQuorum" | "changeQuorum">;
  readonly sync: {
    submit(command: AdminCommand, call: Call): Promise<CommandReply | Failure>;
    catchUp(): Promise<void>;
  };
}

/** The components of a broker that the handlers of the operation table use. */
export interface BrokerCore extends NodeCore {
  readonly clock: ClusterClock;
  /** For handlers whose permissions depend on stored data. Undefined if everything is allowed. */
  readonly authorizer: Authorizer | undefined;
  readonly partitions: PartitionTable;
  readonly waits: LeaderWaits;
  readonly produceBudget: Budget;
  readonly produce: ProduceTarget;
  readonly producerIds: ProducerIds;
  readonly fetch: FetchPath;
  readonly offsets: OffsetLister;
  readonly backlogs: BacklogReader;
  readonly deleter: RecordDeleter;
  readonly moves: MoveReporter;
  readonly groups: GroupsApi & ShareStateStore;
  readonly transactions: TransactionsApi;
  readonly schemas: LazySchemaRegistry;
  readonly callPeer: CallPeer;
  readonly markers: MarkerWriter;
  readonly matchTopics: MatchTopics;
  readonly client: ControllerClient;
  readonly eventCollector: EventCollector;
  readonly collectVersions: () => Promise<readonly NodeVersion[]>;
  readonly sync: MetadataSync;
  readonly topicCreator: TopicCreator;
  readonly connections: ConnectionTable;
  /** Undefined unless the broker counts its traffic. */
  readonly traffic: TrafficSource | undefined;
  readonly quarantines: ClusterQuarantine;
  readonly health: HealthCollector;
  readonly describeDirectories: () => Promise<readonly DirectoryDescription[]>;
}
