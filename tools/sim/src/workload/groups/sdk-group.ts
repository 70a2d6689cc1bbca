import { offsetsTopic, partitionOfGroup } from "@sordini/broker";
import {
  type PartitionRef,
  partitionsOf,
  type PartitionState,
  topicByName,
} from "@sordini/metadata";
import { Chance } from "../../chance.ts";
import { Processing } from "../../checkers/groups/processing.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { lastingTopic } from "../topics.ts";
import { SdkMember } from "./sdk-member.ts";

/** What only the simulator knows of a partition. */
export interface PartitionTruth {
  /** What it held went with a disk. */
  readonly isLost: (state: PartitionState) => boolean;
  readonly logStartOf: (ref: PartitionRef) => number;
}

const groupId = "services";

/** Two services with the SDK that share the lasting topic, and are stopped, killed and frozen. */
export class SdkGroup {
  readonly #cluster: SimCluster;
  readonly #truth: PartitionTruth;
  readonly #chance: Chance;
  readonly #processing = new Map<number, Processing>();
  #members: readonly SdkMember[] = [];
  #isCalm = false;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    this.#cluster = cluster;
    this.#truth = truth;
    this.#chance = new Chance(cluster.world.stream(groupId));
  }

  start(): void {
    this.#members = [this.#newMember(), this.#newMember()];
    void this.#supervise();
  }

  stop(): void {
    for (const member of this.#members) member.kill();
    this.#members = [];
  }

  calm(): void {
    this.#isCalm = true;
  }

  /** Where the group is kept; undefined: nobody asked for it yet. */
  get partition(): PartitionState | undefined {
    const partitions = topicByName(this.#cluster.image, offsetsTopic)?.partitions;
    return partitions?.get(partitionOfGroup(groupId, partitions.size));
  }

  /** L5: all are members in one epoch, and each partition is read. Null: so it is. */
  get left(): string | null {
    const consumers = this.#members.map(({ consumer }) => consumer);
    const epochs = new Set(consumers.map(({ member }) => member?.epoch));
    if (epochs.size > 1 || epochs.has(undefined))
      return `${groupId} is in epochs ${[...epochs].join()}`;
    const read = consumers.flatMap(({ assignment }) =>
      assignment.map(({ partition }) => partition),
    );
    const unread = this.#kept.find(({ partition }) => !read.includes(partition));
    return unread === undefined ? null : `${groupId} does not read partition ${unread.partition}`;
  }

  judge(): void {
    for (const { partition } of this.#kept) this.#processingOf(partition).judge();
  }

  get #kept(): readonly PartitionState[] {
    const topic = topicByName(this.#cluster.image, lastingTopic);
    return topic ? partitionsOf(topic).filter((state) => !this.#truth.isLost(state)) : [];
  }

  async #supervise(): Promise<void> {
    const process = this.#cluster.newClient();
    for (;;) {
      await process.sleep(this.#chance.within(50, 900));
      if (this.#members.length === 0) return;
      this.#members = this.#members.map((each) => (each.hasEnded ? this.#newMember() : each));
      if (!this.#isCalm) this.#trouble(this.#chance.pick(this.#members));
    }
  }

  #trouble(member: SdkMember): void {
    const { world, network } = this.#cluster;
    const { process } = member;
    const fault = this.#chance.pick(["stop", "kill", "reset", "freeze", "none"] as const);
    world.note(`member ${process.nodeId}: ${fault}`);
    if (fault === "stop") member.stop();
    if (fault === "kill") member.kill();
    if (fault === "reset") network.reset(process.nodeId, this.partition?.leader ?? -1);
    if (fault !== "freeze" || process.isPaused) return;
    process.pause();
    world.after(this.#chance.within(0, 2_000), "a member thaws", () => process.resume());
  }

  #newMember(): SdkMember {
    return new SdkMember({
      cluster: this.#cluster,
      groupId,
      chance: this.#chance,
      processingOf: (partition) => this.#processingOf(partition),
      logStartOf: (partition) => {
        const topicId = this.#cluster.image.topicIds.get(lastingTopic) ?? "";
        return this.#truth.logStartOf({ topicId, partition });
      },
    });
  }

  #processingOf(partition: number): Processing {
    const known = this.#processing.get(partition) ?? new Processing(`${lastingTopic}-${partition}`);
    this.#processing.set(partition, known);
    return known;
  }
}
