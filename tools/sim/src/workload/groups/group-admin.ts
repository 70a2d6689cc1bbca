import { offsetsTopic } from "@sordini/broker";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import { Commits } from "../../checkers/groups/commits.ts";
import type { ClusterClient, PartitionName } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { permanentTopic } from "../topics.ts";
import { type BriefMember, joinClassic, joinConsumer } from "./brief-member.ts";
import { GroupClient, nonMember } from "./group-client.ts";

const groupId = "administered";

interface TrackedOffset {
  readonly name: PartitionName;
  readonly commits: Commits;
}

interface Membership {
  readonly member: BriefMember;
  /** The leader epoch of the group's partition before the member joined. */
  readonly leaderEpoch: number | undefined;
}

/**
 * Sends an administrator's commands to a group that is active at some times and empty at others:
 * commits as a non-member, OffsetDelete, DeleteGroups, DescribeGroups and ListGroups. `Commits`
 * checks their effect on the offsets. This class checks that an active group refuses them (I40).
 *
 * The member's session can expire at any time, so a command that succeeds is a violation only if
 * the member can still commit afterwards, which proves that it was in the group all along.
 */
export class GroupAdmin extends LoadLoop {
  readonly #group: GroupClient;
  /** Two partitions of one topic and one of another, all of which exist for the whole run. */
  readonly #offsets: readonly TrackedOffset[] = [
    { topic: permanentTopic, partition: 0 },
    { topic: offsetsTopic, partition: 0 },
    { topic: offsetsTopic, partition: 1 },
  ].map((name) => ({ name, commits: new Commits() }));
  #membership: Membership | null = null;
  #violation: InvariantViolation | null = null;

  constructor(client: ClusterClient) {
    super();
    this.#group = new GroupClient(groupId, client);
  }

  /** The partition of `__consumer_offsets` that stores the group. */
  get partition() {
    return this.#group.partition;
  }

  /** Throws the first violation. */
  check(): void {
    if (this.#violation !== null) throw this.#violation;
    for (const { name, commits } of this.#offsets) {
      commits.check(`${groupId} in ${name.topic}-${name.partition}`);
    }
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.#group.client;
    await process.sleep(chance.within(20, 150));
    const offset = chance.pick(this.#offsets);
    const commands = [
      () => this.#commitAsNonMember(offset),
      () => this.#commitAsNonMember(offset),
      () => this.#deleteOffset(offset),
      () => this.#deleteOffset(offset),
      () => this.#deleteGroup(),
      () => this.#inspect(),
      () => this.#joinOrLeave(offset.name.topic),
      () => this.#membership?.member.heartbeat(),
      () => this.#commitAsMember(offset),
    ];
    await chance.pick(commands)();
    const { name, commits } = chance.pick([offset, ...this.#offsets]);
    await this.#group.fetchAndRecord(name, commits);
  }

  async #joinOrLeave(topic: string): Promise<void> {
    if (this.#membership !== null) return this.#leave(this.#membership);
    const leaderEpoch = this.partition?.leaderEpoch;
    const join = this.#group.client.chance.pick([joinClassic, joinConsumer]);
    const member = await join(this.#group, topic);
    this.#membership = member === null ? null : { member, leaderEpoch };
  }

  async #leave({ member }: Membership): Promise<void> {
    this.#membership = null;
    await member.leave();
  }

  /** Returns true if the group has a member and its commit was acknowledged. */
  async #commitAsMember({ name, commits }: TrackedOffset): Promise<boolean> {
    if (this.#membership === null) return false;
    const { memberId, generation } = this.#membership.member;
    if (await this.#group.commit({ ...name, memberId, generation }, commits)) return true;
    await this.#leave(this.#membership);
    return false;
  }

  async #commitAsNonMember({ name, commits }: TrackedOffset): Promise<void> {
    if (!(await this.#group.commit({ ...name, ...nonMember }, commits))) return;
    await this.#expectNoMember("a non-member committed an offset");
  }

  async #deleteOffset({ name, commits }: TrackedOffset): Promise<void> {
    if (!(await this.#group.deleteOffset(name, commits))) return;
    if (name.topic !== this.#membership?.member.topic) return;
    await this.#expectNoMember(`an offset of the subscribed topic ${name.topic} was deleted`);
  }

  async #deleteGroup(): Promise<void> {
    const leaderEpoch = this.partition?.leaderEpoch;
    if (!(await this.#group.deleteGroup(this.#offsets.map(({ commits }) => commits)))) return;
    if (this.#membership !== null) return this.#expectNoMember("the group was deleted");
    const members = await this.#group.describe();
    const isDescribed = members !== null && members !== "Dead" && this.#group.isAtCoordinator;
    const isListed = (await this.#group.isListed()) === true && this.#group.isAtCoordinator;
    // A delayed commit or join may create the group again.
    if (this.#group.hasUnknownOutcome || this.partition?.leaderEpoch !== leaderEpoch) return;
    if (isDescribed || isListed) this.#fail(`group ${groupId} still exists after its deletion`);
  }

  /** A deposed coordinator may describe an old state, so only the current one is checked. */
  async #inspect(): Promise<void> {
    const members = await this.#group.describe();
    const memberId = this.#membership?.member.memberId ?? "";
    const isMissing = members === "Dead" || members?.includes(memberId) === false;
    if (isMissing && this.#group.isAtCoordinator) {
      await this.#expectNoMember("DescribeGroups omitted the member");
    }
    if ((await this.#group.isListed()) === false && this.#group.isAtCoordinator) {
      await this.#expectNoMember("ListGroups omitted the group");
    }
  }

  /** `event` is legal only if the member is no longer in the group. */
  async #expectNoMember(event: string): Promise<void> {
    const membership = this.#membership;
    const offset = this.#group.client.chance.pick(this.#offsets);
    if (membership === null || !(await this.#commitAsMember(offset))) return;
    // A failover resurrects a member whose removal had not been committed.
    if (this.partition?.leaderEpoch !== membership.leaderEpoch) return;
    this.#fail(`${event} while ${membership.member.memberId} was a member of ${groupId}`);
  }

  #fail(text: string): void {
    this.#violation ??= new InvariantViolation("I40", text);
  }
}
