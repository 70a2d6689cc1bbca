import { type Failure, isFailure, type Millis } from "@sordini/base";
import type { GroupRequest, ReplyOf } from "@sordini/broker";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { Commits } from "../../checkers/groups/commits.ts";
import type { Owner, Ownership } from "../../checkers/groups/ownership.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { type Outcome, GroupClient, nonMember } from "./group-client.ts";

/** The state and the checkers that the members of one group share. */
export interface GroupRecord {
  readonly groupId: string;
  readonly topic: string;
  readonly ownership: Ownership;
  readonly commitsOf: (partition: number) => Commits;
  /** True if no member uses KIP-848, so that every commit of an earlier generation is refused. */
  readonly isClassic: boolean;
  /** The group has a committed offset, so it does not expire and its generations never restart. */
  hasOffset: boolean;
  /** True once members must no longer leave or crash. */
  isChurnStopped: boolean;
}

export interface MemberOptions {
  readonly name: string;
  readonly group: GroupRecord;
  readonly client: ClusterClient;
}

/** A lower bound of the session timeout in true time, since a coordinator's clock may be fast. */
const timeoutMsMin: Millis = 900;

const transientErrors = new Set([
  "NOT_COORDINATOR",
  "COORDINATOR_NOT_AVAILABLE",
  "COORDINATOR_LOAD_IN_PROGRESS",
]);

/** A group member that joins, heartbeats and commits offsets, but fetches no records. */
export abstract class GroupMember extends LoadLoop {
  readonly name: string;
  readonly group: GroupRecord;
  protected readonly client: GroupClient;
  protected memberId = "";
  /** The generation or member epoch. It is below 1 while the consumer is not a member. */
  protected generation = 0;
  protected owned: readonly number[] = [];
  /** The epoch of the member's last KIP-848 join. None of its partitions was assigned earlier. */
  protected joinEpoch = 0;
  #lastContactMs: Millis = 0;

  constructor({ name, group, client }: MemberOptions) {
    super();
    this.name = name;
    this.group = group;
    this.client = new GroupClient(group.groupId, client);
  }

  /** The member's own view of its generation and assignment, or null if it has not joined. */
  get membership(): { readonly generation: number; readonly owned: readonly number[] } | null {
    return this.generation > 0 ? { generation: this.generation, owned: this.owned } : null;
  }

  /** The partition that stores the group. */
  get partition() {
    return this.client.partition;
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.client.client;
    await process.sleep(chance.within(5, 150));
    if (!this.group.hasOffset) return this.#commitFirstOffset();
    if (this.generation <= 0) return this.join();
    if (!this.group.isChurnStopped && chance.isHit(0.02)) return this.leave();
    // Simulates a crash and restart, without leaving the group.
    if (!this.group.isChurnStopped && chance.isHit(0.01)) return this.crash();
    const draw = chance.within(0, 1);
    if (draw < 0.3) await this.#commit();
    else if (draw < 0.5) await this.#fetchOffset();
    else await this.sendHeartbeat();
  }

  protected abstract join(): Promise<void>;
  protected abstract sendHeartbeat(): Promise<void>;
  protected abstract leave(): Promise<void>;

  /** Sends a command as this member. A successful response renews its ownership. */
  protected async send<C extends GroupRequest>(command: C): Promise<Outcome<ReplyOf<C>>> {
    const sentMs = this.client.nowMs;
    const reply = await this.client.submit(command);
    const isAccepted = reply !== null && !isFailure<object>(reply);
    if (isAccepted && this.client.isAtCoordinator) this.#lastContactMs = sentMs;
    for (const partition of this.owned) {
      this.group.ownership.renewed(this.#nameOf(partition), this.#owner);
    }
    return reply;
  }

  /**
   * Records that the coordinator's rebalance timeout may have started at `sinceMs`. Later
   * heartbeats do not extend that timeout.
   */
  protected awaitedSince(sinceMs: Millis): void {
    this.#lastContactMs = Math.min(this.#lastContactMs, sinceMs);
  }

  /** Replaces the member's assignment. */
  protected setAssignment(partitions: readonly number[]): void {
    const { ownership } = this.group;
    for (const partition of this.owned) {
      if (!partitions.includes(partition)) ownership.released(this.#nameOf(partition), this.name);
    }
    this.owned = partitions;
    try {
      for (const partition of partitions) {
        ownership.assigned(this.#nameOf(partition), this.#owner, this.client.nowMs);
      }
    } catch (error) {
      this.client.client.cluster.world.fail(error);
    }
  }

  /** Drops the membership and the assignment after an error. */
  protected loseMembership({ error }: Failure): void {
    this.setAssignment([]);
    this.generation = 0;
    if (error === "UNKNOWN_MEMBER_ID" || error === "FENCED_MEMBER_EPOCH") this.memberId = "";
  }

  /** Returns true for errors that say nothing about the membership. */
  protected isTransient({ error }: Failure): boolean {
    return transientErrors.has(error);
  }

  protected crash(): void {
    this.loseMembership({ error: "UNKNOWN_MEMBER_ID", message: "" });
  }

  get #owner(): Owner {
    const { name, generation } = this;
    return { name, generation, lastContactMs: this.#lastContactMs, timeoutMsMin };
  }

  #nameOf(partition: number): string {
    return `${this.group.topic}-${partition}`;
  }

  async #commit(): Promise<void> {
    const { chance, cluster } = this.client.client;
    if (this.owned.length === 0) return this.sendHeartbeat();
    const partition = chance.pick(this.owned);
    const commits = this.group.commitsOf(partition);
    const { isClassic, ownership, topic } = this.group;
    const ofOthers = ownership.lastGenerationOfOthers(this.#nameOf(partition), this.#owner);
    const fenced = isClassic ? this.generation - 1 : Math.max(ofOthers, this.joinEpoch - 1);
    const earlier = chance.pick([fenced, fenced, this.generation - 1]);
    const generation = chance.isHit(0.2) ? earlier : this.generation;
    const committer = { topic, partition, memberId: this.memberId, generation };
    const isEarlier = generation < this.generation;
    if (!(await this.client.commit(committer, commits)) || !isEarlier) return;
    cluster.counts.add("offsets committed with an earlier member epoch");
    if (generation > fenced) return;
    const text = `${this.name} committed with the fenced generation ${generation}`;
    cluster.world.fail(new InvariantViolation("I40", text));
  }

  async #commitFirstOffset(): Promise<void> {
    const committer = { topic: this.group.topic, partition: 0, ...nonMember };
    if (await this.client.commit(committer, this.group.commitsOf(0))) this.group.hasOffset = true;
  }

  /** Fetches the committed offset, at which the next owner of the partition would start. */
  async #fetchOffset(): Promise<void> {
    const { chance } = this.client.client;
    if (this.owned.length === 0) return this.sendHeartbeat();
    const partition = chance.pick(this.owned);
    const { topic } = this.group;
    await this.client.fetchAndRecord({ topic, partition }, this.group.commitsOf(partition));
  }
}
