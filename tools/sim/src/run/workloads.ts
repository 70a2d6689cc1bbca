import { followCommittedLog } from "../checkers/committed-log.ts";
import type { ReplicationChecker } from "../checkers/replication/replication-checker.ts";
import { hasMoves } from "../cluster/move-shape.ts";
import { hasManyPartitions } from "../cluster/many-partitions.ts";
import { rackOf, type Shape } from "../cluster/shape.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { AcksOneLoad } from "../workload/acks-one-load.ts";
import { ClusterClient, type PartitionName } from "../workload/cluster-client.ts";
import { ExpiringProducers } from "../workload/expiring-producers.ts";
import { GroupLoads } from "../workload/groups/group-load.ts";
import type { PartitionTruth } from "../workload/groups/sdk-group.ts";
import { IdempotentProducer } from "../workload/idempotent-producer.ts";
import { KafkaLoad } from "../workload/kafka/kafka-load.ts";
import { KeyedLoad } from "../workload/keyed-load.ts";
import { LoadProducer } from "../workload/load-producer.ts";
import { LoadReader } from "../workload/load-reader.ts";
import { MoveOperator } from "../workload/moves/move-operator.ts";
import { RecordDeletions } from "../workload/record-deletions.ts";
import type { Recorder } from "../workload/recorder.ts";
import { RecurringLoad } from "../workload/recurring-load.ts";
import { StoreLoad } from "../workload/remote/store-load.ts";
import { JobOperatorLoad } from "../workload/jobs/operator-load.ts";
import { SchedulerLoad } from "../workload/scheduler/scheduler-load.ts";
import { RegistryLoad } from "../workload/schemas/registry-load.ts";
import { SdkLoad } from "../workload/sdk-load.ts";
import type { ClusterSecurity } from "../workload/security/cluster-security.ts";
import { SecurityLoad } from "../workload/security/security-load.ts";
import { ShareLoad } from "../workload/share/share-load.ts";
import { Stragglers } from "../workload/stragglers.ts";
import { StreamsLoad } from "../workload/streams/streams-load.ts";
import type { Topics } from "../workload/topics.ts";
import { TransactionLoad } from "../workload/transactions/transaction-load.ts";
import { WorkersLoad } from "../workload/workers/workers-load.ts";
import type { Exemptions } from "./exemptions.ts";

interface WorkloadsOptions {
  readonly cluster: SimCluster;
  readonly security: ClusterSecurity | null;
  readonly recorder: Recorder;
  readonly topics: Topics;
  readonly replication: ReplicationChecker;
  readonly exemptions: Exemptions;
  readonly mayFlipBits: boolean;
  readonly isOrdinary: boolean;
}

interface Workload {
  start(): void;
  stop(): void;
}

/** The number of partitions that clients use in a run with a thousand partitions. */
const activePartitionsMax = 5;

/** All clients of a run, as its shape selects them. */
export class Workloads {
  readonly groups: GroupLoads;
  readonly expiring: ExpiringProducers | null;
  readonly keyed: KeyedLoad | null;
  readonly recurring: RecurringLoad | null;
  readonly transactions: TransactionLoad | null;
  readonly security: SecurityLoad | null;
  readonly operator: MoveOperator | null;
  readonly registry: RegistryLoad | null;
  readonly scheduler: SchedulerLoad | null;
  readonly streams: StreamsLoad | null;
  readonly share: ShareLoad | WorkersLoad | JobOperatorLoad | null;
  readonly store: StoreLoad | null;
  /** All but `recurring`, which ends by itself, and `operator`, which ends with the faults. */
  readonly #stoppable: readonly Workload[];
  #isStopped = false;

  /** The order of construction determines the clients' process ids and thus their randomness. */
  constructor({
    cluster,
    security,
    recorder,
    topics,
    replication,
    exemptions,
    mayFlipBits,
    isOrdinary,
  }: WorkloadsOptions) {
    const { shape } = cluster;
    const { thinkMs, recordsPerBatchMax } = shape;
    const partitions = () => activePartitions(shape, topics.partitions());
    const withClient = () => ({ recorder, partitions, client: new ClusterClient(cluster) });
    const producerOptions = () => ({ ...withClient(), thinkMs, recordsPerBatchMax });
    const producers = times(shape.producers, () => new LoadProducer(producerOptions()));
    const idempotent = times(shape.idempotent, () => new IdempotentProducer(producerOptions()));
    this.expiring = shape.expiresProducers ? new ExpiringProducers(cluster) : null;
    const readers = times(
      shape.readers,
      (i) => new LoadReader({ ...withClient(), name: `reader ${i}`, rack: rackOf(shape, i) }),
    );
    const sdks = times(
      shape.sdks,
      (i) => new SdkLoad({ cluster, recorder, name: `sdk ${i}`, thinkMs }),
    );
    const truth: PartitionTruth = {
      isLost: exemptions.isUnavailable,
      logStartOf: (ref) => replication.logStartOf(ref),
      follow: (find) => followCommittedLog(find, { appended: cluster.appended, replication }),
    };
    this.groups = new GroupLoads(cluster, truth);
    this.recurring = shape.recurs ? new RecurringLoad({ cluster, recorder, thinkMs }) : null;
    const deleters = times(
      shape.deleters,
      () => new RecordDeletions({ ...withClient(), replication }),
    );
    this.keyed = shape.cleanerBackoffMs > 0 ? new KeyedLoad({ cluster, thinkMs }) : null;
    this.transactions = shape.transactionalWriters > 0 ? new TransactionLoad(cluster, truth) : null;
    this.security = security && new SecurityLoad(cluster, security, recorder);
    const stoppable = [
      ...producers,
      ...idempotent,
      this.expiring,
      ...readers,
      ...sdks,
      ...deleters,
      this.groups,
      this.keyed,
      this.transactions,
      this.security,
      shape.straggles ? new Stragglers(cluster, { mayFlipBits }) : null,
      shape.kafkaRounds > 0 ? new KafkaLoad(cluster, recorder) : null,
      isOrdinary ? new AcksOneLoad(cluster) : null,
    ];
    this.operator = hasMoves(shape) ? new MoveOperator(cluster) : null;
    this.registry = shape.registryWriters > 0 ? new RegistryLoad(cluster, truth) : null;
    const withLogs = { cluster, replication, isLost: truth.isLost };
    this.streams = shape.streamsHosts > 0 ? new StreamsLoad(withLogs) : null;
    this.scheduler = shape.scheduleWriters > 0 ? new SchedulerLoad(cluster, truth) : null;
    this.share = shape.shareMembers > 0 ? new ShareLoad(withLogs) : null;
    if (shape.jobWorkers > 0) this.share = new WorkersLoad(withLogs);
    if (shape.hasJobOperator) this.share = new JobOperatorLoad(withLogs);
    this.store = cluster.objectStore && new StoreLoad({ ...withLogs, topics }, cluster.objectStore);
    const optional = [this.registry, this.streams, this.scheduler, this.share, this.store];
    this.#stoppable = [...stoppable, ...optional].filter((each) => each !== null);
  }

  /** True once `stop` has been called. */
  get isStopped(): boolean {
    return this.#isStopped;
  }

  start(): void {
    for (const workload of this.#stoppable) workload.start();
    this.recurring?.start();
    this.operator?.start();
  }

  stop(): void {
    this.#isStopped = true;
    for (const workload of this.#stoppable) workload.stop();
  }

  /** Stops every workload that does not depend on a coordinator. */
  stopAllButCoordinated(): void {
    for (const workload of this.#stoppable) {
      if (workload !== this.groups && workload !== this.transactions) workload.stop();
    }
  }
}

/** Returns the partitions that clients use. In a run with many partitions, most stay idle. */
export function activePartitions(
  shape: Shape,
  partitions: readonly PartitionName[],
): readonly PartitionName[] {
  return hasManyPartitions(shape) ? partitions.slice(0, activePartitionsMax) : partitions;
}

function times<T>(length: number, create: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => create(index));
}
