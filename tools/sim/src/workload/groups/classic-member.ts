import { isFailure } from "@sordini/base";
import {
  consumerAssignment,
  consumerSubscription,
  type JoinedMember,
  readAssignment,
} from "@sordini/coordinators";
import { topicByName } from "@sordini/metadata";
import { sessionMs } from "../../cluster/shape.ts";
import { GroupMember } from "./member.ts";

/** A member that uses the classic protocol, in which the group leader assigns the partitions. */
export class ClassicMember extends GroupMember {
  /** The number of partitions that this member assigned, or null if it is not the group leader. */
  #assignedCount: number | null = null;

  protected override async join(): Promise<void> {
    const reply = await this.send({
      kind: "joinGroup",
      groupId: this.group.groupId,
      memberId: this.memberId,
      instanceId: null,
      sessionTimeoutMs: sessionMs,
      rebalanceTimeoutMs: sessionMs,
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: this.#subscription }],
      supportsMemberIdRequired: true,
      canSkipAssignment: false,
    });
    if (reply === null) return;
    if (isFailure<typeof reply>(reply)) {
      this.loseMembership(reply);
      if ("memberId" in reply) this.memberId = reply.memberId;
      return;
    }
    this.memberId = reply.memberId;
    await this.#sync(reply.generation, reply.members);
  }

  /** Sends SyncGroup. `members` is only non-empty for the group leader. */
  async #sync(generation: number, members: readonly JoinedMember[]): Promise<void> {
    const reply = await this.send({
      kind: "syncGroup",
      groupId: this.group.groupId,
      memberId: this.memberId,
      instanceId: null,
      generation,
      protocolType: null,
      protocol: null,
      assignments: this.#assign(members),
    });
    if (reply === null) return;
    if (isFailure<typeof reply>(reply)) return this.loseMembership(reply);
    this.generation = generation;
    const assignment = readAssignment(reply.assignment) ?? [];
    this.setAssignment(assignment.flatMap(({ partitions }) => partitions));
  }

  get #subscription(): Uint8Array {
    const nothing = { userData: null, ownedPartitions: [], generationId: -1, rackId: null };
    return consumerSubscription.encode({ topics: [this.group.topic], ...nothing }, 0);
  }

  #assign(members: readonly JoinedMember[]) {
    const { topic } = this.group;
    this.#assignedCount = members.length > 0 ? this.#partitionCount : null;
    const all = Array.from({ length: this.#partitionCount }, (_, partition) => partition);
    return members.map(({ memberId }, i) => {
      const partitions = all.filter((partition) => partition % members.length === i);
      const assignedPartitions = partitions.length > 0 ? [{ topic, partitions }] : [];
      const assignment = consumerAssignment.encode({ assignedPartitions, userData: null }, 0);
      return { memberId, assignment };
    });
  }

  get #partitionCount(): number {
    return topicByName(this.client.client.cluster.image, this.group.topic)?.partitions.size ?? 0;
  }

  protected override async sendHeartbeat(): Promise<void> {
    // The group leader must notice new partitions and rejoin.
    const isOutOfDate =
      this.#assignedCount !== null && this.#assignedCount !== this.#partitionCount;
    if (isOutOfDate) return this.loseMembership({ error: "REBALANCE_IN_PROGRESS", message: "" });
    const { memberId, generation } = this;
    const { groupId } = this.group;
    const identity = { memberId, instanceId: null, generation };
    const reply = await this.send({ kind: "heartbeat", groupId, ...identity });
    // The member releases all partitions before it rejoins.
    if (reply !== null && isFailure<typeof reply>(reply) && !this.isTransient(reply)) {
      this.loseMembership(reply);
    }
  }

  protected override async leave(): Promise<void> {
    const { memberId } = this;
    const { groupId } = this.group;
    this.crash();
    await this.send({ kind: "leaveGroup", groupId, members: [{ memberId, instanceId: null }] });
  }
}
