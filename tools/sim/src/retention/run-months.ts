import { assert, crc32c, isFailure, type Millis, type NodeId } from "@sordini/base";
import { type PartitionState, remotePointerOf, topicByName } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import {
  type LogStarts,
  recordsPerRound,
  type RetainedTopic,
  retainedTopics,
  RetentionModel,
} from "../checkers/default-retention.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { DisasterRun } from "../disasters/disaster-run.ts";
import { callerNamed } from "../workload/cluster-client.ts";
import { GroupClient, nonMember } from "../workload/groups/group-client.ts";

// In these runs, all clocks jump by days between the rounds. Groups fall behind, disks fill, and
// brokers fail. Retention must delete exactly what `RetentionModel` predicts (I113).

const dayMs = 86_400_000;
const rounds = 8;
const groupIds = ["audit", "billing", "mailer"];
const context = { caller: callerNamed("operator"), timeoutMs: 900 };
/** Every leader checks its retention at least twice in this time. */
const checksMs = 2_500;
const diskBytes = 20_000_000;
const markBytes = 0.7 * diskBytes;
/** The smallest size of a round's records. They are up to twice as large. */
const roundBytes = { large: 60_000, medium: 35_000, tiny: 20, jobs: 70_000, chosen: 20 };
const faults = ["none", "one broker", "two brokers", "all nodes", "links"] as const;

/** Starts the cluster and runs all rounds. Throws InvariantViolation. */
export async function runMonths(cluster: SimCluster): Promise<void> {
  const months = new Months(cluster);
  await months.start();
  for (let round = 0; round < rounds; round++) {
    await months.write();
    await months.commitOffsets();
    await months.passDays();
    await months.fillDisk();
  }
}

class Months {
  readonly #cluster: SimCluster;
  readonly #run: DisasterRun;
  readonly #model = new RetentionModel();
  /** The disk that another program has filled, and how much it has written there. */
  #filled: { readonly nodeId: NodeId; readonly otherBytes: number } | null = null;
  #wasAnyFilled = false;

  constructor(cluster: SimCluster) {
    this.#cluster = cluster;
    this.#run = new DisasterRun(cluster);
  }

  async start(): Promise<void> {
    const { client } = this.#run;
    await this.#run.startNodes();
    this.#sizeDisks();
    const tiered = { "remote.storage.enable": "true" };
    const topics = retainedTopics.map((name) => {
      const config = {
        // Each round has its own segment, so that the model need not know about segments.
        "segment.ms": "100",
        "compression.type": "producer",
        ...(this.#cluster.shape.hasStore && tiered),
        ...(name === "chosen" && { "retention.ms": `${7 * dayMs}` }),
      };
      const configs = Object.entries(config).map(([key, value]) => ({ key, value }));
      return { name, partitions: 1, replicationFactor: 3, assignments: [], configs };
    });
    await this.#retry("the topics", async () => {
      await client.submit({ kind: "createTopics", topics, validateOnly: false }, 900);
      return retainedTopics.every((name) => this.#cluster.image.topicIds.has(name));
    });
    const groupId = "workers";
    const resource = { type: "group", name: groupId } as const;
    const changes = [{ resource, key: "sordini.share.queue.topics", value: "jobs" }];
    const items = [{ topic: "jobs", partition: 0, offset: 0 }];
    await this.#retry("the queue", async () => {
      const group = new GroupClient(groupId, client);
      if (!isDone(await group.submit({ kind: "alterShareOffsets", groupId, items }))) return false;
      await client.submit({ kind: "alterConfigs", changes, validateOnly: false }, 900);
      const brokers = this.#cluster.brokerIds.map((id) => this.#cluster.brokerAt(id));
      return brokers.every((broker) => broker?.metadata.queueTopicsOf(groupId).length === 1);
    });
  }

  /** Appends one batch to each topic. The producer is idempotent, so it may retry. */
  async write(): Promise<void> {
    const { client, chance } = this.#run;
    const bytes = { ...roundBytes };
    const id = this.#model.rounds.push({ day: this.#model.day, bytes });
    for (const topic of retainedTopics) {
      const builder = new BatchBuilder({ bytesMax: 1 << 20 });
      const value = "x".repeat(chance.between(bytes[topic], 2 * bytes[topic]) / recordsPerRound);
      for (let i = 0; i < recordsPerRound; i++) {
        builder.append({ value }, Math.floor(client.process.wallMs()));
      }
      const batches = builder.build({ crc32c, producer: { id, epoch: 0, baseSequence: 0 } });
      bytes[topic] = batches.length;
      await this.#retry("a write", async () => {
        const { topicId, partition, leader, leaderEpoch } = this.#stateOf(topic);
        const partitions = [{ topicId, partition, leaderEpoch, batches }];
        if (leader === -1) return false;
        const result = await client.request(leader, "produce", ({ api }) => {
          const { promise, resolve } = Promise.withResolvers<object>();
          const onResult = (_: unknown, reply: object) => resolve(reply);
          void api.produce({ acks: -1, partitions, onResult }, context);
          return promise;
        });
        return result.outcome === "responded" && !isFailure(result.reply);
      });
    }
    // The leaders must have dated the records before the clocks jump.
    await this.#advance(checksMs);
  }

  /** Some groups commit, and most of them make no progress. None of that may affect retention. */
  async commitOffsets(): Promise<void> {
    const { client, chance } = this.#run;
    const model = this.#model;
    for (const groupId of groupIds.filter(() => chance.isHit(0.5))) {
      const from = Math.max(model.groups.get(groupId) ?? 0, this.#logStarts().medium);
      const offset = Math.min(from + chance.pick([0, 0, 0, 2, 100]), model.endOfRecordsAged(0));
      model.groups.set(groupId, offset);
      const offsets = ["medium", "chosen"].map((topic) => {
        return { topic, partition: 0, offset, leaderEpoch: -1, metadata: "" };
      });
      const commit = { groupId, ...nonMember, instanceId: null, retentionMs: -1, offsets };
      const group = new GroupClient(groupId, client);
      await this.#retry("a commit", async () =>
        isDone(await group.submit({ kind: "commitOffsets", ...commit })),
      );
    }
  }

  /** No disk is 70% full meanwhile, so only age may delete records, whichever brokers are down. */
  async passDays(): Promise<void> {
    const model = this.#model;
    model.day += this.#run.chance.pick([1, 3, 6, 7, 7, 8, 15, 29, 30]);
    const clock = { rate: 1, wallOffsetMs: this.#model.day * dayMs };
    this.#run.client.process.clock = clock;
    for (const node of this.#cluster.machines.values()) {
      node.clockErrorMs = clock.wallOffsetMs;
      if (node.process !== null) node.process.clock = clock;
    }
    await this.#advance(this.#run.chance.pick([0, 1_000]));
    await this.#injectFault(this.#run.chance.pick(faults));
    await this.#expect(async () => {
      const starts = this.#logStarts();
      const late = retainedTopics.find((topic) => starts[topic] < model.startOf(topic));
      return late ? `topic ${late} still starts at ${starts[late]}` : this.#checkNamed();
    });
  }

  /** Fills one disk to just below or above the mark, and frees it once the brokers have reacted. */
  async fillDisk(): Promise<void> {
    const { chance } = this.#run;
    const model = this.#model;
    const nodeId = chance.pick(this.#cluster.brokerIds);
    // The leaders must know their releasable records, or the order of deletions is not certain.
    await this.#advance(checksMs);
    const excessBytes = chance.pick([-30_000, 30_000, 30_000, 150_000, 400_000, 3_000_000]);
    const isTight = excessBytes > 0 && !this.#cluster.shape.hasStore;
    const held = retainedTopics.filter((topic) => this.#stateOf(topic).replicas.includes(nodeId));
    const disk = { topics: isTight ? held : [], excessBytes };
    const wanted = model.startsAfterRelief(this.#logStarts(), disk);
    // Other partitions stand in for those of an unreachable leader, so a fault changes the order.
    const fault = chance.isHit(0.3) ? chance.pick(faults) : "none";
    for (const topic of disk.topics) {
      model.allow(topic, fault === "none" ? wanted[topic] : model.startUnderPressureOf(topic));
    }
    this.#filled = { nodeId, otherBytes: markBytes + excessBytes - this.#logBytesOn(nodeId) };
    this.#wasAnyFilled = true;
    await this.#injectFault(fault);
    await this.#expect(async () => {
      const starts = this.#logStarts();
      const left = { ...disk, excessBytes: this.#usedBytesOn(nodeId) - markBytes };
      const due = model.startsAfterRelief(starts, left);
      const late = retainedTopics.find((topic) => starts[topic] < due[topic]);
      return late
        ? `a disk with ${left.excessBytes} bytes too many keeps the surplus of ${late}`
        : this.#checkOffloaded();
    });
    const isRelieved = isTight && this.#usedBytesOn(nodeId) <= markBytes;
    if (isRelieved) this.#cluster.counts.add("disks that their surplus has relieved");
    this.#filled = null;
    await this.#advance(checksMs);
  }

  async #injectFault(fault: (typeof faults)[number]): Promise<void> {
    const { chance } = this.#run;
    const { brokerIds, network, machines, counts } = this.#cluster;
    counts.add(`retention while down: ${fault}`);
    const victim = chance.pick(brokerIds);
    const others = brokerIds.filter((id) => id !== victim);
    if (fault === "one broker") this.#run.losePower([victim]);
    if (fault === "two brokers") this.#run.losePower(others);
    if (fault === "all nodes") this.#run.losePower([...machines.keys()]);
    if (fault === "links") for (const id of others) network.block(victim, id);
    await this.#advance(fault === "links" ? 3 * checksMs : checksMs);
    network.unblockAll();
    for (const node of machines.values()) node.start();
    this.#sizeDisks();
    await this.#run.until("complete ISRs", () => {
      const topics = [...this.#cluster.image.topics.values()];
      const states = topics.flatMap(({ partitions }) => [...partitions.values()]);
      const isUp = brokerIds.every((id) => this.#cluster.brokerAt(id)?.isFenced === false);
      return isUp && states.every(({ leader, isr }) => leader !== -1 && isr.length === 3);
    });
  }

  /** Waits until `findProblem` resolves to null. */
  async #expect(findProblem: () => Promise<string | null>): Promise<void> {
    const deadlineMs = this.#cluster.nowMs + 20 * checksMs;
    for (;;) {
      await this.#advance(checksMs / 2);
      const problem = await findProblem();
      if (problem === null) return;
      if (this.#cluster.nowMs < deadlineMs) continue;
      throw new InvariantViolation("I113", `on day ${this.#model.day}, ${problem}`);
    }
  }

  /** A tiered topic has its surplus only in the object store. */
  #checkOffloaded(): string | null {
    if (!this.#cluster.shape.hasStore) return null;
    const state = this.#stateOf("large");
    const localStart = this.#cluster.node(state.leader).logDirectory?.get(state)?.logStart ?? 0;
    return localStart < this.#model.endOfRecordsAged(7)
      ? "a tiered topic has a local surplus"
      : null;
  }

  async #checkNamed(): Promise<string | null> {
    const broker = this.#cluster.brokerAt(this.#cluster.brokerIds[0] as NodeId);
    if (broker === undefined || broker === null) return "the first broker is down";
    const findings = await this.#run.complete("the health check", broker.checkHealth());
    const named = (wanted: string) =>
      findings
        .flatMap(({ code, examples }) => (code === wanted ? examples : []))
        .flatMap((example) => /^group "(.*)" in (?:medium|chosen)/.exec(example)?.[1] ?? [])
        .sort();
    const model = this.#model;
    const start = this.#logStarts().medium;
    const [deleted, expiring] = [named("unread-records-deleted"), named("unread-records-expiring")];
    // For an hour after a disk was filling, health may warn of everything that it could cost.
    const ages = this.#wasAnyFilled ? [30, 6] : [30];
    const allowed = ages.map((days) => model.groupsBetween(start, model.endOfRecordsAged(days)));
    this.#cluster.counts.add("groups that retention is about to pass", expiring.length);
    this.#cluster.counts.add("groups that retention has passed", deleted.length);
    const isRight =
      deleted.join() === model.groupsBetween(0, start).join() &&
      allowed.some((groups) => expiring.join() === groups.join());
    return isRight ? null : `health names ${JSON.stringify({ deleted, expiring })}`;
  }

  async #advance(forMs: Millis): Promise<void> {
    await this.#run.advance(forMs);
    const starts = this.#logStarts();
    for (const topic of retainedTopics) this.#model.checkKept(topic, starts[topic]);
  }

  async #retry(what: string, attempt: () => Promise<boolean>): Promise<void> {
    const retry = async () => {
      while (!(await attempt())) await this.#run.client.process.sleep(100);
    };
    await this.#run.complete(what, retry());
  }

  /** A power loss replaces a node's files, so this must be repeated after each. */
  #sizeDisks(): void {
    for (const id of this.#cluster.brokerIds) {
      const usedBytes = () => this.#usedBytesOn(id);
      this.#cluster.node(id).disk.files.size = { totalBytes: diskBytes, usedBytes };
    }
  }

  #usedBytesOn(nodeId: NodeId): number {
    const otherBytes = this.#filled?.nodeId === nodeId ? this.#filled.otherBytes : diskBytes / 4;
    return otherBytes + this.#logBytesOn(nodeId);
  }

  #logBytesOn(nodeId: NodeId): number {
    const { logDirectory } = this.#cluster.node(nodeId);
    const logs = retainedTopics.flatMap((topic) => {
      const state = topicByName(this.#cluster.image, topic)?.partitions.get(0);
      return (state && logDirectory?.get(state)) ?? [];
    });
    return logs.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  }

  #stateOf(topic: RetainedTopic): PartitionState {
    const state = topicByName(this.#cluster.image, topic)?.partitions.get(0);
    assert(state !== undefined, "the topic must exist");
    return state;
  }

  /** Returns the start of both tiers, or the highest start among the running replicas. */
  #logStarts(): LogStarts {
    const entries = retainedTopics.map((topic) => {
      const state = this.#stateOf(topic);
      const pointer = remotePointerOf(this.#cluster.image, state);
      if (pointer?.isTiered === true) return [topic, pointer.logStart];
      const logs = state.replicas.map((id) => this.#cluster.node(id).logDirectory?.get(state));
      return [topic, Math.max(...logs.map((log) => log?.logStart ?? 0))];
    });
    return Object.fromEntries(entries) as LogStarts;
  }
}

function isDone(reply: object | null): boolean {
  return reply !== null && !isFailure(reply);
}
