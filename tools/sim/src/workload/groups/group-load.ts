import { partitionsOf, type PartitionState, topicByName } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import { Commits } from "../../checkers/groups/commits.ts";
import { Ownership } from "../../checkers/groups/ownership.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { ClusterClient } from "../cluster-client.ts";
import { permanentTopic } from "../topics.ts";
import { ClassicMember } from "./classic-member.ts";
import { ConsumerMember } from "./consumer-member.ts";
import { CopartitionedGroup } from "./copartitioned-group.ts";
import { GroupAdmin } from "./group-admin.ts";
import { LoneConsumer } from "./lone-consumer.ts";
import type { GroupMember, GroupRecord } from "./member.ts";
import { type PartitionTruth, SdkGroup } from "./sdk-group.ts";
import { SilentMember } from "./silent-member.ts";
import { StaticWorker } from "./static-worker.ts";

/** The members of a group use one protocol or a mix of both. */
const mixtures = [
  [ClassicMember, ClassicMember],
  [ClassicMember, ClassicMember, ClassicMember],
  [ConsumerMember, ConsumerMember],
  [ConsumerMember, ConsumerMember, ConsumerMember],
  [ClassicMember, ConsumerMember, ClassicMember],
] as const;

/** A consumer group on the permanent topic, with its checkers. */
class GroupLoad {
  readonly #cluster: SimCluster;
  readonly #group: GroupRecord;
  readonly #members: readonly GroupMember[];
  readonly #commits = new Map<number, Commits>();

  constructor(cluster: SimCluster, groupId: string, chance: Chance) {
    this.#cluster = cluster;
    const mixture = chance.pick(mixtures);
    this.#group = {
      groupId,
      topic: permanentTopic,
      ownership: new Ownership(groupId),
      commitsOf: (partition) => this.#commitsOf(partition),
      isClassic: mixture.every((Member) => Member === ClassicMember),
      hasOffset: false,
      isChurnStopped: false,
    };
    this.#members = mixture.map((Member, i) => {
      const client = new ClusterClient(cluster);
      return new Member({ name: `${groupId}/${i}`, group: this.#group, client });
    });
  }

  start(): void {
    for (const member of this.#members) member.start();
  }

  stop(): void {
    for (const member of this.#members) member.stop();
  }

  /** Stops members from leaving. */
  stopChurn(): void {
    this.#group.isChurnStopped = true;
  }

  /**
   * Null once all members are in one generation and own all partitions (L5), or else the reason.
   */
  get unstableReason(): string | null {
    const { groupId, topic } = this.#group;
    const memberships = this.#members.map(({ membership }) => membership);
    if (memberships.includes(null)) return `${groupId} waits for members`;
    const generations = new Set(memberships.map((membership) => membership?.generation));
    if (generations.size > 1) return `${groupId} is in generations ${[...generations].join()}`;
    const owned = new Set(memberships.flatMap((membership) => membership?.owned ?? []));
    const found = topicByName(this.#cluster.image, topic);
    const count = found === undefined ? 0 : partitionsOf(found).length;
    return owned.size < count ? `${groupId} reads ${owned.size} of ${count} partitions` : null;
  }

  /** The partition that stores the group, or undefined until the offsets topic exists. */
  get partition() {
    return this.#members[0]?.partition;
  }

  /** Throws at the first OffsetFetch response that the commits cannot explain. */
  check(): void {
    for (const [partition, commits] of this.#commits) {
      commits.check(`${this.#group.groupId} in ${this.#group.topic}-${partition}`);
    }
  }

  #commitsOf(partition: number): Commits {
    const commits = this.#commits.get(partition) ?? new Commits();
    this.#commits.set(partition, commits);
    return commits;
  }
}

type SharedGroup = GroupLoad | SdkGroup | CopartitionedGroup;

/** All groups of a run. */
export class GroupLoads {
  readonly #groups: SharedGroup[];
  /** The workloads that have a group to themselves. */
  readonly #singles: readonly (StaticWorker | LoneConsumer | GroupAdmin | SilentMember)[];
  readonly #isLost: (state: PartitionState) => boolean;

  constructor(cluster: SimCluster, truth: PartitionTruth) {
    this.#isLost = truth.isLost;
    this.#groups = Array.from({ length: cluster.shape.groups }, (_, i) => {
      if (i === 1) return new SdkGroup(cluster, truth);
      const groupId = `group-${i}`;
      return new GroupLoad(cluster, groupId, new Chance(cluster.world.stream(groupId)));
    });
    if (cluster.shape.groups > 0 && cluster.shape.hasCopartitionedGroup) {
      this.#groups.push(new CopartitionedGroup(cluster, truth));
    }
    const newClient = () => new ClusterClient(cluster);
    // Runs with two groups have enough load without these.
    const others = cluster.shape.groups === 1 ? [StaticWorker, GroupAdmin] : [];
    // These ids hash to different partitions, so whichever coordinator is deposed has one of them.
    const loneIds = cluster.shape.groups > 0 ? ["lone-0", "lone-1"] : [];
    this.#singles = [
      ...others.map((Single) => new Single(newClient())),
      ...loneIds.map((groupId) => new LoneConsumer(groupId, newClient())),
      ...(cluster.shape.groups === 1 ? [new SilentMember(newClient())] : []),
    ];
  }

  start(): void {
    for (const load of [...this.#groups, ...this.#singles]) load.start();
  }

  stop(): void {
    for (const load of [...this.#groups, ...this.#singles]) load.stop();
  }

  stopChurn(): void {
    for (const group of this.#groups) group.stopChurn();
  }

  /** The partitions that store the groups with several members. */
  get partitions(): readonly PartitionState[] {
    return this.#groups.flatMap(({ partition }) => partition ?? []);
  }

  /** Why an available group is not stable yet, or undefined if all are. */
  get unstableReason(): string | undefined {
    return (
      this.#available.map((group) => group.unstableReason).find((text) => text !== null) ??
      undefined
    );
  }

  check(): void {
    for (const single of this.#singles) {
      if (single.partition !== undefined && !this.#isLost(single.partition)) single.check();
    }
    for (const group of this.#available) group.check();
  }

  get #available(): readonly SharedGroup[] {
    return this.#groups.filter(
      ({ partition }) => partition === undefined || !this.#isLost(partition),
    );
  }
}
