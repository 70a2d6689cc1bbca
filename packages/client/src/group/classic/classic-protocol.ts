import { errorName } from "@sordini/base";
import { type Api, apis } from "@sordini/wire";
import { throwIfError } from "../../cluster/coordinators.ts";
import { indexByPartition, partitionName } from "../../cluster/topic-partitions.ts";
import type { Body, Response } from "../../connection/request.ts";
import { errorOf, SordiniError } from "../../errors.ts";
import { classicHeartbeatMs, sessionTimeoutMsDefault } from "../../limits.ts";
import type { MemberIdentity } from "../../types/group.ts";
import type { TopicPartition } from "../../types/topic.ts";
import type { CoordinatorChannel } from "../coordinator-channel.ts";
import { type GroupProtocol, type ProtocolHost, rebalanceTimeoutMsOf } from "../protocol.ts";
import { assign, assignorNames, cooperativeSticky } from "./assignors.ts";
import {
  decodeAssignment,
  decodeSubscriber,
  encodeAssignment,
  encodeSubscription,
} from "./member-data.ts";

type Joined = Response<typeof apis.joinGroup>;

/** The JoinGroup or SyncGroup request that is in flight, or has just ended. */
interface Step {
  /** Processes the response or throws the request's error. Null while the request is in flight. */
  finish: ((channel: CoordinatorChannel) => Promise<void> | void) | null;
}

const protocolType = "consumer";
const noGeneration = -1;
/** How long a follower waits for the second round of a cooperative rebalance to begin. */
const secondRoundMs = 3 * classicHeartbeatMs;

/**
 * The classic group protocol, in which one member assigns the partitions. JoinGroup and SyncGroup
 * wait on a second connection, so that the member can keep its lease and commit in the meantime.
 * Their responses are processed in `heartbeat`, so the generation never changes during a commit.
 */
export class ClassicProtocol implements GroupProtocol {
  readonly sessionTimeoutMs: number;
  readonly #host: ProtocolHost;
  readonly #assignors: readonly string[];
  #memberId = "";
  #generation = noGeneration;
  #isCooperative = false;
  #assigned: readonly TopicPartition[] = [];
  #step: Step | null = null;
  /** True from the moment when a rebalance is needed until SyncGroup has succeeded. */
  #isRebalancing = true;
  #hasSynced = false;
  /** The number of JoinGroup requests since the last one that succeeded. */
  #joinCount = 0;
  /** The topics on which the current assignment is based, from `#describeTopics`. */
  #topicsAtJoin = "";
  #settledAtMs = Infinity;
  /** When a leader that has withheld partitions starts the second round itself. */
  #rejoinAtMs = Infinity;

  constructor(host: ProtocolHost) {
    const { assignor = "uniform", sessionTimeoutMs = sessionTimeoutMsDefault } = host.group;
    this.#host = host;
    this.#assignors = assignor === "uniform" ? assignorNames : ["range"];
    this.sessionTimeoutMs = sessionTimeoutMs;
  }

  get member(): MemberIdentity | undefined {
    return this.#generation > 0 ? { id: this.#memberId, epoch: this.#generation } : undefined;
  }

  /** On Sordini, binds the member once it has an id. A static member outlasts its connection. */
  async open(channel: CoordinatorChannel): Promise<void> {
    const isStatic = this.#host.group.instanceId !== undefined;
    if (isStatic || channel.connection.capabilities?.isSordini !== true) return;
    if (this.#memberId === "" || this.#memberId === channel.boundMemberId) return;
    if (channel.boundMemberId !== null) {
      throw new SordiniError("NETWORK_EXCEPTION", "A new member id needs a new connection");
    }
    await channel.bind(this.#memberId);
  }

  async heartbeat(channel: CoordinatorChannel): Promise<number> {
    const { topics } = this.#host;
    const finish = this.#step?.finish;
    if (finish) {
      this.#step = null;
      await finish(channel);
    }
    await this.open(channel);
    if (topics.isStale) await topics.refresh(channel);
    const sentMs = this.#nowMs;
    await this.#sendHeartbeat(channel);
    const isOutdated = sentMs >= this.#rejoinAtMs || this.#describeTopics() !== this.#topicsAtJoin;
    // The group learns of released partitions only from another JoinGroup (KIP-429).
    if (isOutdated || this.#isRevoking) this.#isRebalancing = true;
    if (this.#isRebalancing && !this.#isCooperative) this.#assigned = [];
    this.#announce({ isSettled: !this.#isRebalancing && sentMs >= this.#settledAtMs });
    if (this.#isRebalancing && this.#step === null && !this.#isRevoking) this.#join(channel);
    return classicHeartbeatMs;
  }

  async isGroupEmpty(channel: CoordinatorChannel): Promise<boolean> {
    const { groups } = await channel.send(apis.describeGroups, {
      groups: [this.#host.group.group],
    });
    return groups[0]?.errorCode === 0 && groups[0].groupState === "Empty";
  }

  /** The member keeps its id, or the group would wait for that id's session to expire. */
  reset(): void {
    this.#generation = noGeneration;
    this.#assigned = [];
    this.#step = null;
    this.#isRebalancing = true;
  }

  async leave(channel: CoordinatorChannel, { isTemporary }: { readonly isTemporary: boolean }) {
    if (isTemporary || this.#memberId === "") return;
    await channel.send(apis.leaveGroup, { ...this.#identity, members: [this.#identity] });
  }

  get #identity() {
    const { group: groupId, instanceId: groupInstanceId = null } = this.#host.group;
    return { groupId, groupInstanceId, memberId: this.#memberId, generationId: this.#generation };
  }

  get #isRevoking(): boolean {
    const assigned = indexByPartition(this.#assigned);
    return this.#host.owned().some((each) => !assigned.has(partitionName(each)));
  }

  async #sendHeartbeat(channel: CoordinatorChannel): Promise<void> {
    const sentMs = this.#nowMs;
    const { errorCode } = await channel.send(apis.heartbeat, this.#identity);
    const code = errorName(errorCode);
    const error = errorCode === 0 ? null : errorOf(errorCode, null);
    if (error?.retriable) throw error;
    if (code === "REBALANCE_IN_PROGRESS") this.#isRebalancing = true;
    // Before the member has joined, a heartbeat only shows that the coordinator is still there.
    if (error === null || code === "REBALANCE_IN_PROGRESS" || this.member === undefined) {
      return this.#host.renewLease(sentMs);
    }
    if (code !== "ILLEGAL_GENERATION") throw error;
    // The JoinGroup response with the new generation may be on its way, or may have been lost.
    if (this.#isRebalancing) return;
    throw new SordiniError("FENCED_MEMBER_EPOCH", "The group has rebalanced without this member");
  }

  #announce({ isSettled }: { readonly isSettled: boolean }): void {
    const { topics, onAssignment } = this.#host;
    const partitions = this.#assigned.flatMap((each) => {
      const topicId = topics.byName.get(each.topic)?.topicId;
      return topicId === undefined ? [] : [{ ...each, topicId }];
    });
    onAssignment({ partitions, isSettled });
  }

  #join(channel: CoordinatorChannel): void {
    const { group, topics, owned } = this.#host;
    const own = {
      topics: new Set(topics.subscribed),
      owned: owned(),
      generation: this.#generation,
    };
    // The member may keep only what it reports.
    this.#assigned = own.owned.map(({ topic, partition }) => ({ topic, partition }));
    this.#joinCount += 1;
    topics.ofOtherMembers = [];
    this.#topicsAtJoin = this.#describeTopics();
    const body = {
      ...this.#identity,
      sessionTimeoutMs: this.sessionTimeoutMs,
      rebalanceTimeoutMs: rebalanceTimeoutMsOf(group),
      protocolType,
      protocols: this.#assignors.map((name) => ({ name, metadata: encodeSubscription(name, own) })),
    };
    this.#start(channel, { api: apis.joinGroup, body }, async (joined, current) => {
      if (this.#accept(joined)) await this.#sync(current, joined);
    });
  }

  /** Adopts the new generation. Returns false if the member must join again. */
  #accept({ errorCode, memberId, generationId, protocolName }: Joined): boolean {
    const code = errorName(errorCode);
    if (code === "NONE" || code === "MEMBER_ID_REQUIRED") this.#memberId = memberId;
    if (code === "UNKNOWN_MEMBER_ID") this.#memberId = "";
    if (code === "MEMBER_ID_REQUIRED" || code === "REBALANCE_IN_PROGRESS") return false;
    throwIfError({ errorCode, errorMessage: this.#explain(code) });
    this.#isCooperative = protocolName === cooperativeSticky;
    const hasMissedGeneration = this.#joinCount > 1 && generationId > this.#generation + 1;
    this.#joinCount = 0;
    if ((!this.#isCooperative || hasMissedGeneration) && this.#host.owned().length > 0) {
      // An eager assignor, which a missed generation may have had too, ignores what members own.
      const message = hasMissedGeneration
        ? "The member has missed a generation"
        : `A new member has made the group switch to the assignor "${protocolName}"`;
      this.#assigned = [];
      this.#host.lose(new SordiniError("REBALANCE_IN_PROGRESS", message));
    }
    this.#generation = generationId;
    return true;
  }

  #explain(code: string): string {
    const subject = `Cannot join group "${this.#host.group.group}"`;
    if (code === "INVALID_SESSION_TIMEOUT") {
      return (
        `${subject}: sessionTimeoutMs is ${this.sessionTimeoutMs}, but must be between the ` +
        "brokers' group.min.session.timeout.ms and group.max.session.timeout.ms"
      );
    }
    if (code !== "INCONSISTENT_GROUP_PROTOCOL") return `${subject}: the broker returned ${code}`;
    return `${subject}: its members must be consumers that support ${this.#assignors.join(" or ")}`;
  }

  async #sync(channel: CoordinatorChannel, joined: Joined): Promise<void> {
    const { topics, subscription, group } = this.#host;
    const { protocolName, leader, memberId } = joined;
    const result = leader === memberId ? await this.#lead(channel, joined) : null;
    const assignments = [...(result?.portions ?? [])].map(([member, partitions]) => ({
      memberId: member.memberId,
      assignment: encodeAssignment(partitions),
    }));
    const body = { ...this.#identity, protocolType, protocolName, assignments };
    this.#start(channel, { api: apis.syncGroup, body }, async (synced, current) => {
      const code = errorName(synced.errorCode);
      if (code === "REBALANCE_IN_PROGRESS" || code === "ILLEGAL_GENERATION") return;
      const all = decodeAssignment(throwIfError(synced).assignment);
      this.#assigned = all.filter(({ topic }) => subscription.includes(topic));
      if (this.#assigned.some(({ topic }) => !topics.byName.has(topic)))
        await topics.refresh(current);
      // A static member inherits an assignment, which may be for its predecessor's topics.
      const isInherited = group.instanceId !== undefined && !this.#hasSynced;
      this.#isRebalancing = isInherited && this.#assigned.length < all.length;
      this.#hasSynced = true;
      const isFinal = result?.isComplete ?? !this.#isCooperative;
      this.#settledAtMs = this.#nowMs + (isFinal ? 0 : secondRoundMs);
      this.#rejoinAtMs = result?.isComplete === false ? this.#nowMs + classicHeartbeatMs : Infinity;
    });
  }

  /** Returns null if a static leader returns to a group that keeps its assignment (KIP-814). */
  async #lead(channel: CoordinatorChannel, joined: Joined) {
    const { topics } = this.#host;
    const members = joined.members.map(decodeSubscriber);
    topics.ofOtherMembers = [...new Set(members.flatMap((member) => [...member.topics]))];
    await topics.refresh(channel);
    const own = members.find(({ memberId }) => memberId === joined.memberId);
    this.#topicsAtJoin = this.#describeTopics([...(own?.topics ?? [])]);
    if (joined.skipAssignment) return null;
    const partitionCountOf = (topic: string) => topics.byName.get(topic)?.partitionCount ?? 0;
    return assign(joined.protocolName ?? "", members, partitionCountOf);
  }

  /** Returns a string that changes whenever a change of the topics requires a rebalance. */
  #describeTopics(subscribed = this.#host.topics.subscribed): string {
    const { byName, ofOtherMembers } = this.#host.topics;
    return JSON.stringify(
      [...subscribed, ...ofOtherMembers].map((name) => [name, byName.get(name)]),
    );
  }

  /**
   * Sends a request that waits for other members. Its timeout is shorter than a rebalance may be,
   * because only that reveals a dead connection, and joining again is harmless.
   */
  #start<A extends Api>(
    channel: CoordinatorChannel,
    request: { readonly api: A; readonly body: NoInfer<Body<A>> },
    onResponse: (response: Response<A>, channel: CoordinatorChannel) => Promise<void>,
  ): void {
    const step: Step = { finish: null };
    this.#step = step;
    const response = channel.joinConnection.request({
      ...request,
      timeoutMs: 2 * channel.timeoutMs,
    });
    const onEnded = (): void => {
      step.finish = async (current) => onResponse(await response, current);
      this.#host.heartbeatSoon();
    };
    response.then(onEnded, onEnded);
  }

  get #nowMs(): number {
    return this.#host.runtime.clock.monotonicMs();
  }
}
