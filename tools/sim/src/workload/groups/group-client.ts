import { type Failure, isFailure, type Millis, type NodeId } from "@sordini/base";
import {
  type GroupRequest,
  type GroupsApi,
  type GroupOffsetsRequest,
  offsetsTopic,
  coordinatorPartitionOf,
  type ReplyOf,
} from "@sordini/broker";
import type { CommitOffsetsReply, DeleteOffsetsReply } from "@sordini/coordinators";
import { type PartitionState, topicByName } from "@sordini/metadata";
import type { Commits } from "../../checkers/groups/commits.ts";
import { callerNamed, callMs, type ClusterClient, type PartitionName } from "../cluster-client.ts";

/** This is short, so that clients soon leave a coordinator that can no longer commit. */
const requestMs = 300;
/**
 * Joining needs a longer timeout, as in real clients. The group may wait a whole session for other
 * members, and its disk may be slow.
 */
const joinMs = 3_000;

/** The outcome of a request. It is null if there was no response. */
export type Outcome<T> = T | Failure | null;

/** The errors that guarantee that the command did not take effect and never will. */
const refusals = new Set([
  "NOT_COORDINATOR",
  "COORDINATOR_LOAD_IN_PROGRESS",
  "UNKNOWN_MEMBER_ID",
  "ILLEGAL_GENERATION",
  "REBALANCE_IN_PROGRESS",
  "STALE_MEMBER_EPOCH",
  "FENCED_INSTANCE_ID",
  "GROUP_ID_NOT_FOUND",
  "GROUP_SUBSCRIBED_TO_TOPIC",
  "NON_EMPTY_GROUP",
]);

/** How an administrator, or a consumer that assigns its own partitions, identifies itself. */
export const nonMember = { memberId: "", generation: -1 };

type Committer = PartitionName & { readonly memberId: string; readonly generation: number };

/** Finds a group's coordinator and sends requests to it. It never retries. */
export class GroupClient {
  readonly groupId: string;
  readonly client: ClusterClient;
  /** True once a command has ended without a definite response. It may still take effect. */
  hasUnknownOutcome = false;
  #coordinator: NodeId | null = null;

  constructor(groupId: string, client: ClusterClient) {
    this.groupId = groupId;
    this.client = client;
  }

  get nowMs(): Millis {
    return this.client.cluster.nowMs;
  }

  /** The partition that stores the group, according to the committed metadata. */
  get partition(): PartitionState | undefined {
    const topic = topicByName(this.client.cluster.image, offsetsTopic);
    return topic?.partitions.get(coordinatorPartitionOf(this.groupId, topic.partitions.size));
  }

  /** False if the client's coordinator is unknown or has been replaced. */
  get isAtCoordinator(): boolean {
    return this.#coordinator !== null && this.partition?.leader === this.#coordinator;
  }

  /** Sends the next request to this broker, whether or not it is the coordinator. */
  useCoordinator(broker: NodeId): void {
    this.#coordinator = broker;
  }

  async submit<C extends GroupRequest>(command: C): Promise<Outcome<ReplyOf<C>>> {
    const timeoutMs = isJoining(command) ? joinMs : requestMs;
    const call = { caller: this.#caller, timeoutMs };
    const submit = (groups: GroupsApi) => groups.submit(command, call).reply;
    const reply = await this.#request<ReplyOf<C>>(command.kind, submit, timeoutMs);
    if (reply === null || isMoved(reply)) this.hasUnknownOutcome = true;
    return reply;
  }

  /** Commits a unique offset and records that in `commits`. Returns true if it was acknowledged. */
  async commit({ topic, partition, ...member }: Committer, commits: Commits): Promise<boolean> {
    const offset = commits.begin(this.nowMs);
    const reply = await this.submit({
      kind: "commitOffsets",
      groupId: this.groupId,
      ...member,
      instanceId: null,
      retentionMs: -1,
      offsets: [{ topic, partition, offset, leaderEpoch: -1, metadata: "" }],
    });
    const outcome = firstResultOf(reply);
    this.#record(outcome, commits, offset);
    if (outcome === "done") this.client.cluster.counts.add("offsets committed");
    return outcome === "done";
  }

  /** Deletes one offset and records that in `commits`. Returns true if it was acknowledged. */
  async deleteOffset(partition: PartitionName, commits: Commits): Promise<boolean> {
    const id = commits.beginDeletion(this.nowMs);
    const { groupId } = this;
    const reply = await this.submit({ kind: "deleteOffsets", groupId, offsets: [partition] });
    const outcome = firstResultOf(reply);
    this.#record(outcome, commits, id);
    if (outcome === "done") this.client.cluster.counts.add("offsets deleted");
    return outcome === "done";
  }

  /**
   * Deletes the group and records that for each of its offsets. Returns true if it was
   * acknowledged.
   */
  async deleteGroup(offsets: readonly Commits[]): Promise<boolean> {
    const deletions = offsets.map((commits) => ({
      commits,
      id: commits.beginDeletion(this.nowMs),
    }));
    const reply = await this.submit({ kind: "deleteGroup", groupId: this.groupId });
    const outcome = reply === null || isFailure(reply) ? reply : "done";
    for (const { commits, id } of deletions) this.#record(outcome, commits, id);
    if (outcome === "done") this.client.cluster.counts.add("groups deleted");
    return outcome === "done";
  }

  #record(outcome: Outcome<"done">, commits: Commits, id: number): void {
    if (outcome === "done") commits.acknowledged(id, this.nowMs);
    else if (outcome !== null && refusals.has(outcome.error)) commits.refused(id, this.nowMs);
  }

  /** Returns the ids of the group's members, or null if there was no usable response. */
  async describe(): Promise<readonly string[] | "Dead" | null> {
    const call = { caller: this.#caller, timeoutMs: requestMs };
    const group = await this.#request("describe group", async (groups) => {
      const [[classic], [consumer]] = await Promise.all([
        groups.describe([this.groupId], call),
        groups.describeConsumerGroups([this.groupId], call),
      ]);
      const isClassic = isFailure(consumer as object) && (consumer as Failure).error === notFound;
      return (isClassic ? classic : consumer) as NonNullable<typeof classic | typeof consumer>;
    });
    if (group === null || "error" in group) return null;
    return group.state === "Dead" ? "Dead" : group.members.map(({ memberId }) => memberId);
  }

  /** Returns whether the coordinator lists the group, or null if there was no usable response. */
  async isListed(): Promise<boolean | null> {
    const call = { caller: this.#caller, timeoutMs: requestMs };
    const partitions = [this.partition?.partition ?? 0];
    const listed = await this.#request("list groups", (groups) => groups.list(call, partitions));
    if (listed === null || "error" in listed) return null;
    return listed.some(({ groupId }) => groupId === this.groupId);
  }

  /** Fetches the committed offset and records the response in `commits`. */
  async fetchAndRecord({ topic, partition }: PartitionName, commits: Commits): Promise<void> {
    const requestedMs = this.nowMs;
    const offset = await this.committed({ topic, partition });
    if (offset !== undefined) commits.fetched(offset, { requestedMs, respondedMs: this.nowMs });
  }

  /** Returns the committed offset, null if there is none, or undefined if the request failed. */
  async committed(partition: PartitionName): Promise<number | null | undefined> {
    const request: GroupOffsetsRequest = {
      groupId: this.groupId,
      partitions: [partition],
      member: null,
      requireStable: false,
    };
    const response = await this.#request("fetch offsets", async (groups) => {
      const [first] = await groups.fetchOffsets([request], {
        caller: this.#caller,
        timeoutMs: requestMs,
      });
      return first as NonNullable<typeof first>;
    });
    if (response === null || isFailure<typeof response>(response)) return undefined;
    return response[0]?.committed?.offset ?? null;
  }

  get #caller() {
    return callerNamed(`member ${this.client.process.nodeId}`);
  }

  async #request<T extends object>(
    what: string,
    handle: (groups: GroupsApi) => Promise<T | Failure>,
    timeoutMs = requestMs,
  ): Promise<Outcome<T>> {
    const coordinator = this.#coordinator ?? (await this.#find());
    if (coordinator === null) return null;
    const options = { broker: coordinator, what, timeoutMs: timeoutMs + callMs };
    const result = await this.client.requestWithTimeout(options, ({ groups }) => handle(groups));
    if (result.outcome === "responded" && !isMoved(result.reply)) return result.reply;
    this.#coordinator = null;
    return result.outcome === "responded" ? result.reply : null;
  }

  async #find(): Promise<NodeId | null> {
    const { chance, cluster } = this.client;
    const call = { caller: this.#caller, timeoutMs: requestMs };
    const result = await this.client.request(
      chance.pick(cluster.brokerIds),
      "coordinator",
      (broker) => broker.groups.coordinatorOf(this.groupId, call),
    );
    const isFound = result.outcome === "responded" && typeof result.reply === "number";
    this.#coordinator = isFound ? result.reply : null;
    return this.#coordinator;
  }
}

const notFound = "GROUP_ID_NOT_FOUND";

function firstResultOf(reply: Outcome<CommitOffsetsReply | DeleteOffsetsReply>): Outcome<"done"> {
  if (reply === null || isFailure(reply)) return reply;
  return reply.offsets[0]?.failure ?? "done";
}

function isJoining(command: GroupRequest): boolean {
  const { kind } = command;
  if (kind === "consumerHeartbeat") return command.memberEpoch === 0;
  return kind === "joinGroup" || kind === "syncGroup";
}

function isMoved(reply: object): boolean {
  return (
    isFailure(reply) &&
    (reply.error === "NOT_COORDINATOR" || reply.error === "COORDINATOR_NOT_AVAILABLE")
  );
}
