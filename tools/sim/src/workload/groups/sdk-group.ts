import { offsetsTopic, coordinatorPartitionOf } from "@sordini/broker";
import {
  type PartitionRef,
  partitionsOf,
  type PartitionState,
  topicByName,
} from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import type { CommittedLog } from "../../checkers/committed-log.ts";
import { Incarnations } from "../../checkers/groups/incarnations.ts";
import { lastCommitsOf } from "../../checkers/groups/key-order.ts";
import { Processing } from "../../checkers/groups/processing.ts";
import { sessionMs } from "../../cluster/shape.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import type { SimProcess } from "../../world/sim-process.ts";
import { permanentTopic } from "../topics.ts";
import { SdkMember } from "./sdk-member.ts";

/** Facts about a partition that only the simulator knows. */
export interface PartitionTruth {
  /** Returns true if the partition's data was lost with a disk. */
  readonly isLost: (state: PartitionState) => boolean;
  readonly logStartOf: (ref: PartitionRef) => number;
  /** Follows the committed records of `_schemas`, or of a partition of `__consumer_offsets`. */
  readonly follow: (find: () => PartitionRef | undefined) => CommittedLog;
}

const groupId = "services";
const faults = ["stop", "kill", "reset", "freeze", "takeover", "absence", "none"] as const;

/** Two SDK consumers that share the permanent topic, and are stopped, killed and paused. */
export class SdkGroup {
  readonly #cluster: SimCluster;
  readonly #truth: PartitionTruth;
  readonly #chance: Chance;
  readonly #processing = new Map<number, Processing>();
  readonly #incarnations: Incarnations;
  #members: readonly SdkMember[] = [];
  #isChurnStopped = false;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    this.#cluster = cluster;
    this.#truth = truth;
    this.#chance = new Chance(cluster.world.stream(groupId));
    const log = truth.follow(() => this.partition);
    this.#incarnations = new Incarnations(groupId, log);
  }

  start(): void {
    this.#members = [this.#newMember(), this.#newMember()];
    void this.#supervise();
  }

  stop(): void {
    for (const member of this.#members) member.kill();
    this.#members = [];
  }

  stopChurn(): void {
    this.#isChurnStopped = true;
  }

  /** The partition that stores the group, or undefined until the offsets topic exists. */
  get partition(): PartitionState | undefined {
    const partitions = topicByName(this.#cluster.image, offsetsTopic)?.partitions;
    return partitions?.get(coordinatorPartitionOf(groupId, partitions.size));
  }

  /** Null once all members are in one epoch and own all partitions (L5), or else the reason. */
  get unstableReason(): string | null {
    const consumers = this.#members.map(({ consumer }) => consumer);
    const epochs = new Set(consumers.map(({ member }) => member?.epoch));
    if (epochs.size > 1 || epochs.has(undefined))
      return `${groupId} is in epochs ${[...epochs].join()}`;
    const read = consumers.flatMap(({ assignment }) =>
      assignment.map(({ partition }) => partition),
    );
    const unread = this.#available.find(({ partition }) => !read.includes(partition));
    return unread === undefined ? null : `${groupId} does not read partition ${unread.partition}`;
  }

  check(): void {
    const log = this.#truth.follow(() => this.partition);
    const commits = lastCommitsOf(groupId, log);
    for (const { partition } of this.#available) {
      const processing = this.#processingOf(partition);
      const committed = commits.get(partition) ?? 0;
      processing.check();
      processing.keyOrder.check({ committed, logStart: this.#logStartOf(partition) });
    }
  }

  get #available(): readonly PartitionState[] {
    const topic = topicByName(this.#cluster.image, permanentTopic);
    return topic ? partitionsOf(topic).filter((state) => !this.#truth.isLost(state)) : [];
  }

  async #supervise(): Promise<void> {
    const process = this.#cluster.newClient();
    for (;;) {
      await process.sleep(this.#chance.within(50, 900));
      if (this.#members.length === 0) return;
      this.#members = this.#members.map((each) => (each.hasEnded ? this.#newMember() : each));
      if (!this.#isChurnStopped) await this.#injectFault(process);
    }
  }

  async #injectFault(supervisor: SimProcess): Promise<void> {
    const { world, network } = this.#cluster;
    const member = this.#chance.pick(this.#members);
    const other = this.#members.find((each) => each !== member) as SdkMember;
    const { process } = member;
    const fault = this.#chance.pick(faults);
    world.note(`member ${process.nodeId}: ${fault}`);
    if (fault === "stop") member.stop();
    if (fault === "kill") member.kill();
    if (fault === "reset") network.reset(process.nodeId, this.partition?.leader ?? -1);
    if (process.isPaused) return;
    if (fault === "takeover" || fault === "absence") {
      if (fault === "absence") other.kill();
      return this.#outlastSession(member, { other, supervisor });
    }
    if (fault !== "freeze") return;
    process.pause();
    world.after(this.#chance.within(0, 2_000), "a member resumes", () => process.resume());
  }

  /**
   * Freezes a member until its session has expired. If the other one takes over, it dies after its
   * first record, before it can commit. The frozen member then returns to an unchanged offset.
   */
  async #outlastSession(
    { process, consumer }: SdkMember,
    { other, supervisor }: { other: SdkMember; supervisor: SimProcess },
  ): Promise<void> {
    const { world } = this.#cluster;
    const owned = new Set(consumer.assignment.map(({ partition }) => partition));
    other.onProcessed = (partition) => {
      if (!owned.has(partition)) return;
      other.onProcessed = null;
      world.after(0, "a member dies after a takeover", () => other.kill());
    };
    process.pause();
    await supervisor.sleep(sessionMs + 400);
    other.onProcessed = null;
    process.resume();
  }

  #newMember(): SdkMember {
    return new SdkMember({
      cluster: this.#cluster,
      groupId,
      chance: this.#chance,
      incarnations: this.#incarnations,
      processingOf: (partition) => this.#processingOf(partition),
      logStartOf: (partition) => this.#logStartOf(partition),
    });
  }

  #logStartOf(partition: number): number {
    const topicId = this.#cluster.image.topicIds.get(permanentTopic) ?? "";
    return this.#truth.logStartOf({ topicId, partition });
  }

  #processingOf(partition: number): Processing {
    const known =
      this.#processing.get(partition) ?? new Processing(`${permanentTopic}-${partition}`);
    this.#processing.set(partition, known);
    return known;
  }
}
