import { coordinatorPartitionOf, offsetsTopic } from "@sordini/broker";
import { type Consumer, SordiniError, type TopicPartition } from "@sordini/client";
import { type PartitionState, topicByName } from "@sordini/metadata";
import { checkCopartitioning } from "../../checkers/groups/copartitioning.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { ClusterClient } from "../cluster-client.ts";
import { createSdk } from "../sdk-client.ts";
import { permanentTopic } from "../topics.ts";
import type { PartitionTruth } from "./sdk-group.ts";

const groupId = "joiners";
/**
 * The members also read the permanent topic. As that topic grows, it is co-partitioned with these
 * only while their partition counts are equal.
 */
const joinedTopics = ["joined-a", "joined-b"];
const partitions = 3;
const membersMax = 3;
const submitMs = 2_000;

interface Member {
  readonly process: SimProcess;
  readonly consumer: Consumer;
}

/** SDK consumers with the copartitioned assignor and random preferences, which come and go. */
export class CopartitionedGroup {
  readonly #cluster: SimCluster;
  readonly #truth: PartitionTruth;
  readonly #client: ClusterClient;
  readonly #members = new Set<Member>();
  #isStopped = false;
  #isChurnStopped = false;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    this.#cluster = cluster;
    this.#truth = truth;
    this.#client = new ClusterClient(cluster);
  }

  start(): void {
    void this.#supervise().catch((error: unknown) => this.#cluster.world.fail(error));
  }

  stop(): void {
    this.#isStopped = true;
    for (const member of this.#members) this.#kill(member);
  }

  stopChurn(): void {
    this.#isChurnStopped = true;
  }

  /** The partition that stores the group, or undefined until the offsets topic exists. */
  get partition(): PartitionState | undefined {
    const all = topicByName(this.#cluster.image, offsetsTopic)?.partitions;
    return all?.get(coordinatorPartitionOf(groupId, all.size));
  }

  /** Null once all members are in one epoch (L5), or else the reason. */
  get unstableReason(): string | null {
    const epochs = new Set([...this.#members].map(({ consumer }) => consumer.member?.epoch));
    const isStable = epochs.size <= 1 && !epochs.has(undefined);
    return isStable ? null : `${groupId} is in epochs ${[...epochs].join()}`;
  }

  check(): void {
    const log = this.#truth.follow(() => this.partition);
    this.#cluster.counts.add("stable copartitioned groups", checkCopartitioning(groupId, log));
  }

  async #supervise(): Promise<void> {
    const { process, chance } = this.#client;
    while (!this.#isStopped && !(await this.#createTopics())) await process.sleep(50);
    while (!this.#isStopped) {
      const count = this.#members.size;
      const mayChurn = !this.#isChurnStopped;
      if (count < 2 || (mayChurn && count < membersMax)) this.#startMember();
      else if (mayChurn) this.#kill(chance.pick([...this.#members]));
      await process.sleep(chance.within(50, 900));
    }
  }

  async #createTopics(): Promise<boolean> {
    const { replicationFactor } = this.#cluster.shape;
    const layout = { partitions, replicationFactor, assignments: [], configs: [] };
    const topics = joinedTopics.map((name) => ({ name, ...layout }));
    await this.#client.submit({ kind: "createTopics", validateOnly: false, topics }, submitMs);
    return joinedTopics.every((name) => this.#cluster.image.topicIds.has(name));
  }

  #startMember(): void {
    const process = this.#cluster.newClient();
    const consumer = createSdk(this.#cluster, process, { requestTimeoutMs: 2_000 }).consumer({
      group: groupId,
      assignor: "copartitioned",
      preferredPartitions: () => this.#drawPreference(),
    });
    const member = { process, consumer };
    this.#members.add(member);
    void consumer
      .run([...joinedTopics, permanentTopic], () => {})
      .catch((error: unknown) => {
        if (error instanceof SordiniError && error.retriable) this.#kill(member);
        else this.#cluster.world.fail(error);
      });
  }

  /** Some of the partitions do not exist, and the preference changes with every heartbeat. */
  #drawPreference(): TopicPartition[] {
    const { chance } = this.#client;
    return Array.from({ length: chance.between(0, 3) }, () => ({
      topic: chance.pick([...joinedTopics, permanentTopic, "missing"]),
      partition: chance.between(0, partitions),
    }));
  }

  #kill(member: Member): void {
    if (!this.#members.delete(member)) return;
    member.process.kill();
    this.#cluster.network.ended(member.process, "reset");
  }
}
