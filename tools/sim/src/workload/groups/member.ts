import { type Failure, isFailure, type Millis } from "@sordini/base";
import type { AskedCommand, ReplyOf } from "@sordini/broker";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { Commits } from "../../checkers/groups/commits.ts";
import type { Owner, Ownership } from "../../checkers/groups/ownership.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { LoadLoop } from "../load-loop.ts";
import { type Answered, GroupClient, nonMember } from "./group-client.ts";

/** What members of one group share, so that somebody can judge them. */
export interface GroupRecord {
  readonly groupId: string;
  readonly topic: string;
  readonly ownership: Ownership;
  readonly commitsOf: (partition: number) => Commits;
  /** True if no member uses KIP-848, so that every commit of an earlier generation is refused. */
  readonly isClassic: boolean;
  /** The group has a committed offset, so it does not expire and its generations never restart. */
  hasOffset: boolean;
  /** Everybody who wants to can stay. */
  isCalm: boolean;
}

export interface MemberOptions {
  readonly name: string;
  readonly group: GroupRecord;
  readonly client: ClusterClient;
}

/** A coordinator waits for `sessionMs` by its own clock, which may be fast. */
const patienceMs: Millis = 900;

const passing = new Set([
  "NOT_COORDINATOR",
  "COORDINATOR_NOT_AVAILABLE",
  "COORDINATOR_LOAD_IN_PROGRESS",
]);

/** A consumer in a group: joins, reads nothing, and commits how far it has come. */
export abstract class GroupMember extends LoadLoop {
  readonly name: string;
  readonly group: GroupRecord;
  protected readonly client: GroupClient;
  protected memberId = "";
  /** Of the classic protocol the generation, else the member epoch. Below 1: it is no member. */
  protected generation = 0;
  protected owned: readonly number[] = [];
  /** The epoch of its last KIP-848 join. Nothing that it owns was assigned before that. */
  protected joinEpoch = 0;
  #heardMs: Millis = 0;

  constructor({ name, group, client }: MemberOptions) {
    super();
    this.name = name;
    this.group = group;
    this.client = new GroupClient(group.groupId, client);
  }

  /** It is a member, and has what it is to have, as far as it knows. */
  get place(): { readonly generation: number; readonly owned: readonly number[] } | null {
    return this.generation > 0 ? { generation: this.generation, owned: this.owned } : null;
  }

  /** Where its group is kept. */
  get partition() {
    return this.client.partition;
  }

  protected override async next(): Promise<void> {
    const { process, chance } = this.client.client;
    await process.sleep(chance.within(5, 150));
    if (!this.group.hasOffset) return this.#commitFirstOffset();
    if (this.generation <= 0) return this.join();
    if (!this.group.isCalm && chance.isHit(0.02)) return this.leave();
    // As a process that was killed, and is another one by now.
    if (!this.group.isCalm && chance.isHit(0.01)) return this.vanish();
    const dice = chance.within(0, 1);
    if (dice < 0.3) await this.#commit();
    else if (dice < 0.5) await this.#look();
    else await this.beat();
  }

  protected abstract join(): Promise<void>;
  protected abstract beat(): Promise<void>;
  protected abstract leave(): Promise<void>;

  /** Asks in its own name: an answer other than an error says that it was heard. */
  protected async speak<C extends AskedCommand>(command: C): Promise<Answered<ReplyOf<C>>> {
    const sentMs = this.client.nowMs;
    const reply = await this.client.submit(command);
    const isTaken = reply !== null && !isFailure<object>(reply);
    if (isTaken && this.client.isAtCoordinator) this.#heardMs = sentMs;
    for (const partition of this.owned) {
      this.group.ownership.renewed(this.#nameOf(partition), this.#owner);
    }
    return reply;
  }

  /** Its coordinator may have been waiting for it since then, though it was heard from later. */
  protected awaitedSince(sinceMs: Millis): void {
    this.#heardMs = Math.min(this.#heardMs, sinceMs);
  }

  /** It reads from these from now on, and from no others. */
  protected have(partitions: readonly number[]): void {
    const { ownership } = this.group;
    for (const partition of this.owned) {
      if (!partitions.includes(partition)) ownership.letGo(this.#nameOf(partition), this.name);
    }
    this.owned = partitions;
    try {
      for (const partition of partitions) {
        ownership.given(this.#nameOf(partition), this.#owner, this.client.nowMs);
      }
    } catch (error) {
      this.client.client.cluster.world.fail(error);
    }
  }

  /** It is no member any more, and knows it. */
  protected lost({ error }: Failure): void {
    this.have([]);
    this.generation = 0;
    if (error === "UNKNOWN_MEMBER_ID" || error === "FENCED_MEMBER_EPOCH") this.memberId = "";
  }

  /** The coordinator has not judged: it stays what it is. */
  protected isPassing({ error }: Failure): boolean {
    return passing.has(error);
  }

  protected vanish(): void {
    this.lost({ error: "UNKNOWN_MEMBER_ID", message: "" });
  }

  get #owner(): Owner {
    const { name, generation } = this;
    return { name, generation, heardMs: this.#heardMs, patienceMs };
  }

  #nameOf(partition: number): string {
    return `${this.group.topic}-${partition}`;
  }

  async #commit(): Promise<void> {
    const { chance, cluster } = this.client.client;
    if (this.owned.length === 0) return this.beat();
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
    const text = `${this.name} has committed in generation ${generation}, and was in a later one`;
    cluster.world.fail(new InvariantViolation("I40", text));
  }

  async #commitFirstOffset(): Promise<void> {
    const committer = { topic: this.group.topic, partition: 0, ...nonMember };
    if (await this.client.commit(committer, this.group.commitsOf(0))) this.group.hasOffset = true;
  }

  /** Whoever takes a partition over begins where this leads. */
  async #look(): Promise<void> {
    const { chance } = this.client.client;
    if (this.owned.length === 0) return this.beat();
    const partition = chance.pick(this.owned);
    const { topic } = this.group;
    await this.client.look({ topic, partition }, this.group.commitsOf(partition));
  }
}
