import { schemasTopic } from "@sordini/model/schemas";
import {
  partitionOf,
  type PartitionRef,
  partitionsOf,
  topicByName,
  topicsOf,
} from "@sordini/metadata";
import type { PartitionLog } from "@sordini/storage";
import { checkHistory } from "@sordini/toolkit/history";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { checkLogsAgree, findDivergence } from "../checkers/convergence.ts";
import { checkProducerState } from "../checkers/producer-state.ts";
import { isStoreTopic } from "../checkers/remote/history.ts";
import { findUnrepaired, type StoredLog } from "../checkers/repairs.ts";
import { isShareTopic } from "../checkers/share/history.ts";
import { isAppTopic } from "../checkers/streams/app.ts";
import { checkAbortedIndexes } from "../checkers/transactions/aborted-index.ts";
import { hasManyPartitions } from "../cluster/many-partitions.ts";
import { rackOf } from "../cluster/shape.ts";
import { delayedTopic } from "../cluster/sim-cluster.ts";
import { acksOneTopic } from "../workload/acks-one-load.ts";
import { ClusterClient, type PartitionName } from "../workload/cluster-client.ts";
import { expiringTopic } from "../workload/expiring-producers.ts";
import { keyedTopic } from "../workload/keyed-load.ts";
import { LoadReader } from "../workload/load-reader.ts";
import { serdeTopic } from "../workload/schemas/serde-load.ts";
import { transactionTopics } from "../workload/transactions/transaction-topics.ts";
import type { Recovery } from "./recovery.ts";
import { deadlines, type Simulation } from "./simulation.ts";
import { activePartitions } from "./workloads.ts";

const convergenceMsMax = 30_000;
/** A checker reads a log again and again until the running pass of the cleaner has ended. */
const checkerReadMsMax = 300_000;
/** The ordinary history does not track the records of these topics. */
const unrecordedTopics = new Set([
  acksOneTopic,
  delayedTopic,
  keyedTopic,
  expiringTopic,
  schemasTopic,
  serdeTopic,
  ...transactionTopics,
]);

/** The last phase of a run. It compares the replicas, reads everything and checks the histories. */
export class FinalChecks {
  readonly #simulation: Simulation;
  readonly #recovery: Recovery;
  /** The partitions that a final reader had to skip because they were unavailable. */
  readonly #unread = new Set<string>();

  constructor(simulation: Simulation, recovery: Recovery) {
    this.#simulation = simulation;
    this.#recovery = recovery;
  }

  /** Throws the first violation. */
  async run(): Promise<void> {
    // Comparing a thousand partitions after every event would take longer than the rest of the run.
    if (!hasManyPartitions(this.#simulation.scenario.shape)) {
      // This ends the repeating job, whose new segments would lack an index at every inspection.
      await this.#checkScheduler();
      await this.#awaitRepairs();
      await this.#checkTransactions();
      await this.#checkRegistry();
      await this.#checkStore();
      await this.#checkConvergence();
      await this.#checkKeys();
    }
    await this.#readEverything();
    await this.#awaitProducerExpiry();
    this.#checkHistories();
  }

  /**
   * Waits until the scrubbers have repaired every file. They must find the corruption without the
   * help of a failed read (I77). A round over thousands of segments takes minutes, so the deadline
   * counts from the last progress.
   */
  async #awaitRepairs(): Promise<void> {
    const { world, mayFlipBits } = this.#simulation;
    const { invariant, msMax } = deadlines.scrubbing;
    let deadlineMs = 0;
    let fewestProblems = Number.POSITIVE_INFINITY;
    const repaired = new Set<PartitionLog>();
    for (;;) {
      await this.#recovery.awaitInSync();
      const problems = mayFlipBits ? this.#inspectLogs(repaired) : [];
      const [problem] = problems;
      if (problem === undefined) return;
      if (problems.length < fewestProblems) deadlineMs = world.nowMs + msMax;
      fewestProblems = Math.min(fewestProblems, problems.length);
      if (world.nowMs > deadlineMs) throw new InvariantViolation(invariant, problem);
      await world.run(world.nowMs + 500, () => false);
    }
  }

  /** Describes what remains to be repaired, and adds the logs that need nothing to `repaired`. */
  #inspectLogs(repaired: Set<PartitionLog>): string[] {
    const { cluster, exemptions, replication } = this.#simulation;
    const states = topicsOf(cluster.image).flatMap((topic) => partitionsOf(topic));
    return states.flatMap((state) => {
      const logs = this.#logsOf(state);
      const committedEnd = replication.committedOf(state)?.highWatermark ?? 0;
      // The last ISR member of a lost partition no longer has the records.
      const isr = exemptions.isLost(state) ? [] : state.isr;
      return logs.flatMap((stored) => {
        const { nodeId, log } = stored;
        const isServing = state.replicas.includes(nodeId) && !exemptions.isLockedOut(nodeId);
        if (!log.online || !isServing || repaired.has(log)) return [];
        const others = logs.filter((other) => other !== stored);
        const problems = findUnrepaired(stored, { others, committedEnd, isr });
        if (problems.length === 0) repaired.add(log);
        return problems.map((problem) => `on broker ${nodeId}, ${problem}`);
      });
    });
  }

  #logsOf(ref: PartitionRef): StoredLog[] {
    return this.#simulation.cluster.nodes().flatMap(({ nodeId, logDirectory, disk: { files } }) => {
      const log = logDirectory?.get(ref);
      return log === undefined ? [] : { nodeId, files, log };
    });
  }

  /** Checks that all nodes agree on logs, epoch histories and metadata (L2, L3, L8, L9, I20). */
  async #checkConvergence(): Promise<void> {
    const { world, cluster, exemptions } = this.#simulation;
    await world.run(
      world.nowMs + convergenceMsMax,
      () => findDivergence(cluster, exemptions) === null,
    );
    const divergence = findDivergence(cluster, exemptions);
    if (divergence !== null) throw new InvariantViolation(divergence.invariant, divergence.text);
    const compare = () => {
      const checks = [checkLogsAgree(cluster), checkProducerState(cluster, cluster.shape)];
      if (cluster.shape.transactionalWriters > 0) checks.push(checkAbortedIndexes(cluster));
      return Promise.all(checks);
    };
    if (await this.#readLogs(compare, "the logs cannot be compared")) return;
    await this.#recovery.awaitInSync();
    await this.#checkConvergence();
  }

  /**
   * Runs `read`, which reads the nodes' logs directly. Returns false if it must be repeated once
   * the cluster has recovered, because a node has exited and its reads never finish. The delayed
   * registration of a broker's previous process can replace it even after the faults have ended.
   */
  async #readLogs(read: () => Promise<unknown>, failure: string): Promise<boolean> {
    const { world, cluster } = this.#simulation;
    const running = cluster.nodes().map((node) => ({ node, process: node.process }));
    const hasNodeExited = () => running.some(({ node, process }) => node.process !== process);
    let isComplete = false;
    void read().then(
      () => (isComplete = true),
      (error: unknown) => {
        if (!hasNodeExited()) world.fail(error);
      },
    );
    const hasEnded = () => isComplete || hasNodeExited();
    const deadline = { ...deadlines.operations, msMax: checkerReadMsMax };
    await this.#simulation.runUntil(deadline, hasEnded, () => failure);
    return isComplete;
  }

  /** Waits until no transaction is open (L6), and checks the transactional history. */
  async #checkTransactions(): Promise<void> {
    const { transactions } = this.#simulation.workloads;
    if (transactions === null) return;
    const { world } = this.#simulation;
    const hasNoneOpen = () => transactions.openTransaction === undefined;
    const describeOpen = () => `${transactions.openTransaction}`;
    await this.#simulation.runUntil(deadlines.transactions, hasNoneOpen, describeOpen);
    // A stopped service's last write may still open a transaction, for which the read then waits.
    let isRead = false;
    void transactions.check().then(
      () => (isRead = true),
      (error: unknown) => world.fail(error),
    );
    const describeRead = () => "a transactional read is stuck";
    await this.#simulation.runUntil(deadlines.transactions, () => isRead, describeRead);
  }

  async #checkRegistry(): Promise<void> {
    const { registry } = this.#simulation.workloads;
    if (registry === null) return;
    let isDone = false;
    void registry.check().then(() => (isDone = true));
    const describeFailure = () => "no schema can be registered, or a record cannot be decoded";
    await this.#simulation.runUntil(deadlines.registry, () => isDone, describeFailure);
  }

  async #checkScheduler(): Promise<void> {
    const { scheduler } = this.#simulation.workloads;
    if (scheduler === null) return;
    let isDone = false;
    void scheduler.check().then(() => (isDone = true));
    const describeFailure = () => scheduler.outstanding;
    await this.#simulation.runUntil(deadlines.scheduler, () => isDone, describeFailure);
  }

  async #checkStore(): Promise<void> {
    const { store } = this.#simulation.workloads;
    if (store === null) return;
    let isDone = false;
    void store.finish().then(() => (isDone = true));
    const describeFailure = () => store.outstanding;
    await this.#simulation.runUntil(deadlines.store, () => isDone, describeFailure);
  }

  async #checkKeys(): Promise<void> {
    const { keyed } = this.#simulation.workloads;
    if (keyed === null || !this.#isReadable({ topic: keyedTopic, partition: 0 })) return;
    await this.#simulation.complete(keyed.check(), () => `${keyedTopic} cannot be read`);
  }

  /** Reads every available partition from start to end with each of two new readers. */
  async #readEverything(): Promise<void> {
    const { cluster, recorder, topics } = this.#simulation;
    for (const [i, name] of ["final 0", "final 1"].entries()) {
      const client = new ClusterClient(cluster);
      const rack = rackOf(cluster.shape, i);
      const reader = new LoadReader({
        recorder,
        partitions: topics.partitions,
        client,
        name,
        rack,
      });
      const remaining = new Set(this.#recordedPartitions());
      const readAll = async (): Promise<void> => {
        for (const each of remaining) {
          let isAtEnd: boolean | null = null;
          while (isAtEnd !== true && this.#isReadable(each)) {
            isAtEnd = await reader.poll(each);
            await client.process.sleep(5);
          }
          if (isAtEnd !== true) this.#unread.add(`${each.topic}-${each.partition}`);
          remaining.delete(each);
        }
      };
      void readAll();
      await this.#simulation.runUntil(
        deadlines.operations,
        () => remaining.size === 0,
        () => `${name} cannot read ${JSON.stringify([...remaining])}`,
      );
      recorder.readToEnd(name);
    }
  }

  /** Uses the committed metadata, so it includes topics whose creation was never acknowledged. */
  #recordedPartitions(): readonly PartitionName[] {
    const { image, shape } = this.#simulation.cluster;
    const topics = topicsOf(image).filter(
      ({ internal, name }) =>
        !internal &&
        !unrecordedTopics.has(name) &&
        !isAppTopic(name) &&
        !isShareTopic(name) &&
        !isStoreTopic(name),
    );
    const all = topics.flatMap((topic) =>
      partitionsOf(topic).map(({ partition }) => ({ topic: topic.name, partition })),
    );
    return activePartitions(shape, all);
  }

  #isReadable({ topic, partition }: PartitionName): boolean {
    const { cluster, exemptions } = this.#simulation;
    const state = topicByName(cluster.image, topic)?.partitions.get(partition);
    return state !== undefined && !exemptions.isUnavailable(state);
  }

  async #awaitProducerExpiry(): Promise<void> {
    const { exemptions, workloads } = this.#simulation;
    if (workloads.expiring === null) return;
    const { checker } = workloads.expiring;
    const holders = () =>
      checker.brokersWithProducers().filter((id) => !exemptions.isLockedOut(id));
    await this.#simulation.runUntil(
      deadlines.producerExpiry,
      () => holders().length === 0,
      () => `idle producers did not expire on brokers ${holders().join(", ")}`,
    );
  }

  #checkHistories(): void {
    const { recorder, replication, topics, workloads } = this.#simulation;
    for (const [number, ref] of recorder.partitions.entries()) {
      const offset = replication.logStartOf(ref);
      if (offset > 0) recorder.recordExpired(number, offset);
    }
    const isChecked = recorder.partitions.map((ref) => this.#isChecked(ref));
    const events = recorder.events.filter(
      (event) => !("partition" in event) || isChecked[event.partition] === true,
    );
    const [first] = checkHistory(events).violations;
    if (first !== undefined) throw new InvariantViolation(first.checker, first.text);
    topics.history.check();
    workloads.groups.check();
  }

  /** Excludes partitions that were deleted, lost with a disk, or skipped by a final reader. */
  #isChecked(ref: PartitionRef): boolean {
    const { cluster, exemptions } = this.#simulation;
    const state = partitionOf(cluster.image, ref);
    const name = `${cluster.image.topics.get(ref.topicId)?.name}-${ref.partition}`;
    return state !== undefined && !exemptions.isUnavailable(state) && !this.#unread.has(name);
  }
}
