import { errorCode, partitionKey, randomUuid } from "@sordini/base";
import { apis, awaitMemberUpdate } from "@sordini/wire";
import { throwIfError } from "../cluster/coordinators.ts";
import type { Response } from "../connection/request.ts";
import type { SordiniError } from "../errors.ts";
import { coordinatorCallMs, heartbeatMsMax, sessionTimeoutMsDefault } from "../limits.ts";
import type { MemberIdentity } from "../types/group.ts";
import type { GroupPartition } from "./ownership.ts";
import type { CoordinatorChannel } from "./coordinator-channel.ts";
import { type GroupProtocol, type ProtocolHost, rebalanceTimeoutMsOf } from "./protocol.ts";

type Heartbeat = Response<typeof apis.consumerGroupHeartbeat>;

/** The special member epochs of a heartbeat. */
const epochs = { joining: 0, leaving: -1, leavingStatic: -2 } as const;
/** Kafka announces no assignment, so a member polls quickly for a while after each new epoch. */
const quickPolling = { intervalMs: 200, forMs: 5_000 };

/**
 * The consumer protocol (KIP-848), in which the coordinator assigns the partitions. On Sordini, the
 * member is also bound to its connection, and is notified of changes
 * (docs/design/consumer-groups.md#dead-members).
 */
export class ConsumerProtocol implements GroupProtocol {
  /** Kafka does not report the session timeout, so a member of its groups assumes the default. */
  sessionTimeoutMs = sessionTimeoutMsDefault;
  readonly #host: ProtocolHost;
  readonly #isSordini: boolean;
  #memberId: string;
  #epoch: number = epochs.joining;
  #epochSinceMs = 0;
  #settledEpoch: number | null = null;
  #assigned: NonNullable<Heartbeat["assignment"]>["topicPartitions"] = [];
  #isAwaitingUpdate = false;

  constructor(host: ProtocolHost, { isSordini }: { readonly isSordini: boolean }) {
    this.#host = host;
    this.#isSordini = isSordini;
    this.#memberId = isSordini ? "" : randomUuid(host.runtime.rng);
  }

  get member(): MemberIdentity | undefined {
    return this.#epoch > 0 ? { id: this.#memberId, epoch: this.#epoch } : undefined;
  }

  async open(channel: CoordinatorChannel): Promise<void> {
    if (!this.#isSordini) return;
    const session = await channel.bind(this.#memberId);
    this.#memberId = session.memberId;
    this.sessionTimeoutMs = session.sessionTimeoutMs;
  }

  async heartbeat(channel: CoordinatorChannel): Promise<number> {
    const { runtime, group, owned, renewLease, onAssignment } = this.#host;
    const subscription = await this.#subscriptionFields(channel);
    const sentMs = runtime.clock.monotonicMs();
    const response = await channel.send(apis.consumerGroupHeartbeat, {
      ...this.#identity,
      ...subscription,
      memberEpoch: this.#epoch,
      rebalanceTimeoutMs: rebalanceTimeoutMsOf(group),
      topicPartitions: byTopicId(owned()),
    });
    const { memberEpoch, assignment, heartbeatIntervalMs } = throwIfError(response);
    if (memberEpoch !== this.#epoch) this.#epochSinceMs = sentMs;
    this.#epoch = memberEpoch;
    this.#assigned = assignment?.topicPartitions ?? this.#assigned;
    const partitions = await this.#assignedPartitions(channel);
    const isSettled = response.isSettled ?? (await this.#isSettled(channel, partitions));
    renewLease(sentMs);
    onAssignment({ partitions, isSettled });
    const isQuick = !this.#isSordini && sentMs - this.#epochSinceMs < quickPolling.forMs;
    return Math.min(heartbeatIntervalMs, isQuick ? quickPolling.intervalMs : heartbeatMsMax);
  }

  onIdle(channel: CoordinatorChannel): void {
    if (this.#isSordini && !this.#isAwaitingUpdate) void this.#awaitUpdate(channel);
  }

  async isGroupEmpty(channel: CoordinatorChannel): Promise<boolean> {
    const group = await this.#describeGroup(channel);
    return group?.errorCode === 0 && group.groupState === "Empty";
  }

  reset(): void {
    this.#epoch = epochs.joining;
    this.#settledEpoch = null;
    this.#assigned = [];
  }

  async leave(channel: CoordinatorChannel, { isTemporary }: { readonly isTemporary: boolean }) {
    const memberEpoch = isTemporary ? epochs.leavingStatic : epochs.leaving;
    await channel.send(apis.consumerGroupHeartbeat, { ...this.#identity, memberEpoch });
  }

  get #identity() {
    const { group: groupId, instanceId = null } = this.#host.group;
    return { groupId, memberId: this.#memberId, instanceId };
  }

  async #subscriptionFields(channel: CoordinatorChannel) {
    const { group, subscription, topics, preferred } = this.#host;
    const { assignor = null } = group;
    if (this.#isSordini) {
      return {
        subscribedTopicNames: [...subscription.topics.keys()],
        subscribedTopicRegex: subscription.pattern,
        serverAssignor: assignor,
        preferred: preferred(),
      };
    }
    // The member matches patterns itself, because it cannot make Kafka exclude internal topics.
    if (subscription.pattern !== "" && topics.isStale) await topics.refresh(channel);
    const serverAssignor = assignor === "copartitioned" ? "range" : assignor;
    return { subscribedTopicNames: topics.subscribed, serverAssignor };
  }

  /** Adds the topics' names. A topic whose id is unknown has been deleted, and is omitted. */
  async #assignedPartitions(channel: CoordinatorChannel): Promise<GroupPartition[]> {
    const { topics } = this.#host;
    const withNames = () => {
      const names = new Map([...topics.byName].map(([name, { topicId }]) => [topicId, name]));
      return this.#assigned.map((each) => ({
        ...each,
        name: each.name ?? names.get(each.topicId),
      }));
    };
    if (withNames().some(({ name }) => name === undefined)) await topics.refresh(channel);
    return withNames().flatMap(({ name, topicId, partitions }) =>
      name ? partitions.map((partition) => ({ topic: name, topicId, partition })) : [],
    );
  }

  /** Checks with Kafka whether the member has all of its target assignment. */
  async #isSettled(channel: CoordinatorChannel, assigned: readonly GroupPartition[]) {
    const { needsSettled, isStarting } = this.#host;
    if (!needsSettled && !isStarting()) return false;
    if (this.#settledEpoch === this.#epoch) return true;
    const group = await this.#describeGroup(channel);
    // Kafka refuses if another member has a topic that this one may not describe. That must not
    // end a member that only wanted to know whether it is ready.
    if (!needsSettled && group?.errorCode === errorCode("TOPIC_AUTHORIZATION_FAILED")) return true;
    if (group === undefined || throwIfError(group).groupEpoch !== this.#epoch) return false;
    const keys = new Set(assigned.map(partitionKey));
    const member = group.members.find(({ memberId }) => memberId === this.#memberId);
    const hasAll = member?.targetAssignment.topicPartitions.every(({ topicId, partitions }) =>
      partitions.every((partition) => keys.has(partitionKey({ topicId, partition }))),
    );
    if (hasAll) this.#settledEpoch = this.#epoch;
    return hasAll === true;
  }

  async #describeGroup(channel: CoordinatorChannel) {
    const request = { groupIds: [this.#host.group.group], includeAuthorizedOperations: false };
    return (await channel.send(apis.consumerGroupDescribe, request)).groups[0];
  }

  /** The coordinator responds at the latest when the member's next request arrives. */
  async #awaitUpdate(channel: CoordinatorChannel): Promise<void> {
    const timeoutMs = this.sessionTimeoutMs + coordinatorCallMs;
    this.#isAwaitingUpdate = true;
    try {
      const request = { api: awaitMemberUpdate, body: {}, timeoutMs };
      const { hasUpdate } = throwIfError(await channel.connection.request(request));
      if (hasUpdate) this.#host.heartbeatSoon();
    } catch (error) {
      channel.retire(error as SordiniError);
      this.#host.heartbeatSoon();
    } finally {
      this.#isAwaitingUpdate = false;
    }
  }
}

function byTopicId(partitions: readonly GroupPartition[]) {
  return [...Map.groupBy(partitions, ({ topicId }) => topicId)].map(([topicId, ofTopic]) => ({
    topicId,
    partitions: [...new Set(ofTopic.map(({ partition }) => partition))],
  }));
}
