import { isFailure, type Millis } from "@sordini/base";
import type { TopicPartitions } from "@sordini/coordinators";
import { topicByName } from "@sordini/metadata";
import { sessionMs } from "../../cluster/shape.ts";
import { GroupMember } from "./member.ts";

/** A consumer of the protocol in which the coordinator shares out (KIP-848). */
export class ConsumerMember extends GroupMember {
  #incarnation = 0;
  /** An answer may be lost: it says all that there is to say, and hears all. */
  #isUnsure = true;
  /** When it sent the first heartbeat since the last one that was answered. */
  #askedMs: Millis = 0;

  protected override async join(): Promise<void> {
    this.memberId ||= `${this.name}/${++this.#incarnation}`;
    this.#isUnsure = true;
    await this.#say(0);
  }

  protected override beat(): Promise<void> {
    return this.#say(this.generation);
  }

  protected override async leave(): Promise<void> {
    const { memberId } = this;
    this.vanish();
    await this.speak({ ...this.#heartbeat, memberId, memberEpoch: -1 });
  }

  async #say(memberEpoch: number): Promise<void> {
    const isWhole = this.#isUnsure;
    if (!isWhole) this.#askedMs = this.client.nowMs;
    this.#isUnsure = true;
    const reply = await this.speak({
      ...this.#heartbeat,
      memberEpoch,
      rebalanceTimeoutMs: isWhole ? sessionMs : null,
      subscribedTopicNames: isWhole ? [this.group.topic] : null,
      subscribedTopicRegex: isWhole ? "" : null,
      owned: this.#partitions,
    });
    if (reply === null) return;
    if (isFailure<typeof reply>(reply)) {
      if (!this.isPassing(reply)) this.lost(reply);
      return;
    }
    this.#isUnsure = false;
    this.generation = reply.memberEpoch;
    if (memberEpoch === 0) this.joinEpoch = reply.memberEpoch;
    if (reply.assignment === null) return;
    const assigned = reply.assignment.flatMap(({ partitions }) => partitions);
    // The rebalance timeout runs from the first answer that revoked, also if it was lost (KIP-848).
    if (this.owned.some((each) => !assigned.includes(each))) this.awaitedSince(this.#askedMs);
    this.have(assigned);
  }

  get #heartbeat() {
    return {
      kind: "consumerHeartbeat",
      ...{ groupId: this.group.groupId, memberId: this.memberId, memberEpoch: this.generation },
      ...{ instanceId: null, rackId: null, serverAssignor: null },
      ...{ rebalanceTimeoutMs: null, subscribedTopicNames: null, subscribedTopicRegex: null },
      owned: null,
    } as const;
  }

  get #partitions(): readonly TopicPartitions[] {
    const topic = topicByName(this.client.client.cluster.image, this.group.topic);
    if (topic === undefined || this.owned.length === 0) return [];
    return [{ topicId: topic.topicId, partitions: this.owned }];
  }
}
