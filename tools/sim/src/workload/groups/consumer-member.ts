import { isFailure, type Millis } from "@sordini/base";
import type { TopicPartitions } from "@sordini/coordinators";
import { topicByName } from "@sordini/metadata";
import { sessionMs } from "../../cluster/shape.ts";
import { GroupMember } from "./member.ts";

/** A member that uses KIP-848, in which the coordinator assigns the partitions. */
export class ConsumerMember extends GroupMember {
  #incarnation = 0;
  /** True if a response may have been lost, so that the next heartbeat must be a full one. */
  #needsFullHeartbeat = true;
  /** When the member sent its first heartbeat after the last successful one. */
  #firstSentMs: Millis = 0;

  protected override async join(): Promise<void> {
    this.memberId ||= `${this.name}/${++this.#incarnation}`;
    this.#needsFullHeartbeat = true;
    await this.#heartbeatWithEpoch(0);
  }

  protected override sendHeartbeat(): Promise<void> {
    return this.#heartbeatWithEpoch(this.generation);
  }

  protected override async leave(): Promise<void> {
    const { memberId } = this;
    this.crash();
    await this.send({ ...this.#heartbeat, memberId, memberEpoch: -1 });
  }

  async #heartbeatWithEpoch(memberEpoch: number): Promise<void> {
    const isFull = this.#needsFullHeartbeat;
    if (!isFull) this.#firstSentMs = this.client.nowMs;
    this.#needsFullHeartbeat = true;
    const reply = await this.send({
      ...this.#heartbeat,
      memberEpoch,
      rebalanceTimeoutMs: isFull ? sessionMs : null,
      subscribedTopicNames: isFull ? [this.group.topic] : null,
      subscribedTopicRegex: isFull ? "" : null,
      owned: this.#partitions,
    });
    if (reply === null) return;
    if (isFailure<typeof reply>(reply)) {
      if (!this.isTransient(reply)) this.loseMembership(reply);
      return;
    }
    this.#needsFullHeartbeat = false;
    this.generation = reply.memberEpoch;
    if (memberEpoch === 0) this.joinEpoch = reply.memberEpoch;
    if (reply.assignment === null) return;
    const assigned = reply.assignment.flatMap(({ partitions }) => partitions);
    // The rebalance timeout starts with the first response that revokes a partition, even if that
    // response is lost (KIP-848).
    if (this.owned.some((each) => !assigned.includes(each))) this.awaitedSince(this.#firstSentMs);
    this.setAssignment(assigned);
  }

  get #heartbeat() {
    return {
      kind: "consumerHeartbeat",
      groupId: this.group.groupId,
      memberId: this.memberId,
      memberEpoch: this.generation,
      instanceId: null,
      rackId: null,
      serverAssignor: null,
      rebalanceTimeoutMs: null,
      subscribedTopicNames: null,
      subscribedTopicRegex: null,
      owned: null,
    } as const;
  }

  get #partitions(): readonly TopicPartitions[] {
    const topic = topicByName(this.client.client.cluster.image, this.group.topic);
    if (topic === undefined || this.owned.length === 0) return [];
    return [{ topicId: topic.topicId, partitions: this.owned }];
  }
}
