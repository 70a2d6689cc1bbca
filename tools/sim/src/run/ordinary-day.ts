import type { NodeId } from "@sordini/base";
import { brokersOf, isInternalTopic, topicByName } from "@sordini/metadata";
import { schemasTopic } from "@sordini/model/schemas";
import { iterateBatches } from "@sordini/records";
import type { PartitionLog } from "@sordini/storage";
import { Chance } from "@sordini/toolkit/chance";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { checkDegradations, findLeftover, offlinePartitions } from "../checkers/false-alarms.ts";
import { inspectSegments } from "../checkers/segment-files.ts";
import { toleratedPrefix } from "../cluster/counts.ts";
import { ClusterClient, type PartitionName } from "../workload/cluster-client.ts";
import { setBrokerMode, submitMs } from "../workload/moves/commands.ts";
import { createSdk } from "../workload/sdk-client.ts";
import { TimedWrites } from "./degraded-machine.ts";
import { deadlines, type Simulation } from "./simulation.ts";

const pollMs = 500;

/** Matches the directory of a copy of unconfirmed records, and captures its partition. */
const unconfirmedCopyPattern = /^\/logs\/quarantine\/([\w-]{22}-\d+)\.\d+-\d+\.\d+-unconfirmed/;

/** These topics show whether background work runs: it removes every record with the key "old". */
const probes = {
  retention: { "retention.ms": "100", "segment.ms": "100" },
  compaction: {
    "cleanup.policy": "compact",
    "min.cleanable.dirty.ratio": "0",
    "delete.retention.ms": "0",
    "segment.ms": "100",
  },
};

/**
 * Checks that ordinary events cause no false alarm (I100). The other checkers look for a defence
 * that is missing, and this one looks for a defence that acts without a reason.
 */
export class OrdinaryDay {
  readonly #simulation: Simulation;
  readonly #onceOffline = new Set<string>();

  /** From now on, the run fails as soon as a healthy broker is degraded. */
  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    const { cluster, nemesis } = simulation;
    let before = cluster.image;
    cluster.onImage(() => {
      const { image, nowMs } = cluster;
      checkDegradations({ before, image, nowMs }, nemesis.slowDisksUntilMs);
      for (const name of offlinePartitions(image)) this.#onceOffline.add(name);
      before = image;
    });
  }

  /** Waits until nothing is degraded, quarantined, paused or reported. Call it after recovery. */
  async checkEnd(): Promise<void> {
    const { cluster } = this.#simulation;
    const sdk = createSdk(cluster, cluster.newClient());
    await this.#awaitNone(() => this.#endDrain());
    await this.#deleteAllowedCopies(sdk);
    await this.#awaitNone(async () => this.#findDegraded() ?? this.#findLeftover());
    await this.#checkOverload();
    await this.#checkBackgroundWork(sdk);
    await this.#awaitNone(async () => {
      const { findings, skipped } = await sdk.admin().checkHealth();
      const reported = findings
        .filter(({ code }) => !this.#isIntended(code))
        .map(({ code, message }) => `health reports ${code}: ${message}`);
      return reported[0] ?? skipped[0]?.reason ?? null;
    });
    cluster.counts.add("ordinary days checked");
  }

  /** No node restarts any more, so nothing but the overload could cause an election. */
  async #checkOverload(): Promise<void> {
    const { cluster, world } = this.#simulation;
    const writes = new TimedWrites(cluster);
    await writes.prepare(cluster.brokerIds);
    await writes.withOverload(new Chance(world.stream("overload")));
  }

  /** Health rightly notes the single copies that the run's shape or its operator has chosen. */
  #isIntended(code: string): boolean {
    const { shape, image } = this.#simulation.cluster;
    if (code === "metadata-unreplicated") return shape.controllers === 1;
    const isAboutOwn = code === "internal-topics-unreplicated";
    if (!isAboutOwn && code !== "topics-unreplicated") return false;
    return [...image.topics.values()]
      .filter(({ name }) => (isInternalTopic(name) || name === schemasTopic) === isAboutOwn)
      .flatMap(({ partitions }) => [...partitions.values()])
      .some(({ replicas }) => replicas.length === 1);
  }

  /** Health rightly reports a broker that the operator has left draining. */
  async #endDrain(): Promise<string | null> {
    const { cluster } = this.#simulation;
    const drained = brokersOf(cluster.image).find(({ mode }) => mode === "draining");
    if (drained === undefined) return null;
    await new ClusterClient(cluster).submit(setBrokerMode(drained.brokerId, "active"), submitMs);
    return `broker ${drained.brokerId} is still draining`;
  }

  /** Health rightly reports the copies that I100 allows, until an operator deletes them. */
  async #deleteAllowedCopies(sdk: ReturnType<typeof createSdk>): Promise<void> {
    const { machines, counts } = this.#simulation.cluster;
    const copiesOf = (file: string) => {
      const [path = "", partition = ""] = unconfirmedCopyPattern.exec(file) ?? [];
      return this.#onceOffline.has(partition) ? [path] : [];
    };
    for (const { nodeId, disk } of machines.values()) {
      for (const path of new Set(disk.files.paths().flatMap(copiesOf))) {
        await this.#complete(sdk.admin().deleteQuarantined({ nodeId, path }));
        counts.add(`${toleratedPrefix}copies of unconfirmed records`);
      }
    }
  }

  #findDegraded(): string | null {
    const found = brokersOf(this.#simulation.cluster.image).find(
      (each) => each.degraded !== undefined,
    );
    return found === undefined ? null : `broker ${found.brokerId} is still degraded`;
  }

  #findLeftover(): string | null {
    const { machines, image } = this.#simulation.cluster;
    for (const { nodeId, disk } of machines.values()) {
      const leftover = findLeftover(image, disk.files.paths());
      if (leftover !== null) return `on node ${nodeId}, ${leftover}`;
    }
    return null;
  }

  /** A pause may lack a finding, so every broker has to expire a record and a tombstone. */
  async #checkBackgroundWork(sdk: ReturnType<typeof createSdk>): Promise<void> {
    const { brokerIds } = this.#simulation.cluster;
    const assignments = brokerIds.map((id, partition) => ({ partition, replicas: [id] }));
    const topics = Object.entries(probes).map(([name, config]) => ({ name, assignments, config }));
    const producer = sdk.producer({ idempotent: false });
    const write = (key: string, value: string | null) => {
      const records = assignments.map(({ partition }) => ({ partition, key, value }));
      return Promise.all(topics.map(({ name }) => producer.sendMany(name, records)));
    };
    await this.#complete(sdk.admin().createTopics(topics));
    await this.#complete(write("old", null));
    await this.#awaitNone(async () => {
      // The cleaner leaves the active segment alone, so newer records have to follow.
      await write("new", "x");
      for (const { name } of topics) {
        const nodeId = brokerIds.find((id, index) =>
          this.#hasFirstRecord(id, { topic: name, partition: index }),
        );
        if (nodeId !== undefined) return `${name} is paused on broker ${nodeId}`;
      }
      return null;
    });
  }

  #hasFirstRecord(nodeId: NodeId, { topic, partition }: PartitionName): boolean {
    const { cluster } = this.#simulation;
    const { logDirectory, disk } = cluster.node(nodeId);
    const topicId = topicByName(cluster.image, topic)?.topicId ?? "";
    const log = logDirectory?.get({ topicId, partition }) as PartitionLog;
    if (log.logStart > 0) return false;
    const [first] = inspectSegments(disk.files, log).batches;
    if (first === undefined) return true;
    const [batch] = iterateBatches(disk.files.bytesOf(first.path));
    return batch?.header.recordCount !== 0;
  }

  async #awaitNone(findProblem: () => Promise<string | null>): Promise<void> {
    const { world } = this.#simulation;
    const { invariant, msMax } = deadlines.calm;
    for (const endMs = world.nowMs + msMax; ;) {
      const problem = await this.#complete(findProblem());
      if (problem === null) return;
      if (world.nowMs > endMs) throw new InvariantViolation(invariant, problem);
      await world.run(world.nowMs + pollMs);
    }
  }

  async #complete<T>(work: Promise<T>): Promise<T> {
    await this.#simulation.complete(work, () => "a request to the recovered cluster is stuck");
    return work;
  }
}
