import {
  type Failure,
  failure,
  isFailure,
  type NodeId,
  utf8Decode,
  utf8Encode,
} from "@sordini/base";
import type { GroupRequest, GroupsApi, ReplyOf } from "../src/index.ts";
import { callFrom } from "./client.ts";
import type { TestCluster } from "./cluster.ts";

const timeoutMs = 500;

/** A client that sends requests to its group's coordinator, and finds it again after a failover. */
export class GroupClient {
  readonly groupId: string;
  readonly #cluster: TestCluster;
  readonly #name: string;
  #coordinator: NodeId = -1;

  constructor(cluster: TestCluster, groupId: string, name = "client") {
    this.#cluster = cluster;
    this.groupId = groupId;
    this.#name = name;
  }

  get coordinator(): NodeId {
    return this.#coordinator;
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.#cluster.time.after(ms, resolve));
  }

  /** Sends one request to one broker. */
  at<C extends GroupRequest>(broker: NodeId, command: C): Promise<ReplyOf<C> | Failure> {
    const groups = this.#groupsOf(broker);
    if (groups === undefined) return Promise.resolve(unreachable);
    return groups.submit(command, callFrom(`${this.#name}:1`, timeoutMs)).reply;
  }

  async find(): Promise<NodeId> {
    for (;;) {
      for (const id of this.#cluster.network.brokers.keys()) {
        const call = callFrom(this.#name, timeoutMs);
        const found = await this.#groupsOf(id)?.coordinatorOf(this.groupId, call);
        if (typeof found === "number") return (this.#coordinator = found);
      }
      await this.sleep(50);
    }
  }

  #groupsOf(broker: NodeId): GroupsApi | undefined {
    return this.#cluster.network.brokers.get(broker)?.groups;
  }

  /** Retries until the reply is not a retriable coordinator error. */
  async send<C extends GroupRequest>(command: C): Promise<ReplyOf<C> | Failure> {
    for (;;) {
      if (this.#coordinator < 0) await this.find();
      const reply = await this.at(this.#coordinator, command);
      if (!isFailure(reply) || !retriableErrors.has(reply.error)) return reply;
      if (reply.error !== "COORDINATOR_LOAD_IN_PROGRESS") this.#coordinator = -1;
      await this.sleep(50);
    }
  }

  async commit(topic: string, offset: number, as = nonMember): Promise<Failure | null> {
    const offsets = [{ topic, partition: 0, offset, leaderEpoch: -1, metadata: "" }];
    const reply = await this.send({ ...commitOf(this.groupId, as), offsets });
    return isFailure(reply) ? reply : (reply.offsets[0]?.failure ?? null);
  }

  /** Returns the committed offset, or null if there is none. */
  async committed(topic: string): Promise<number | null | Failure> {
    for (;;) {
      const response = await this.committedAt(await this.find(), topic);
      if (response === null || typeof response === "number") return response;
      if (!retriableErrors.has(response.error)) return response;
      await this.sleep(50);
    }
  }

  /** Fetches the committed offset from one broker, without retrying. */
  async committedAt(broker: NodeId, topic: string): Promise<number | null | Failure> {
    const request = { groupId: this.groupId, partitions: [{ topic, partition: 0 }] };
    const requests = [{ ...request, member: null, requireStable: false }];
    const responses = await this.#groupsOf(broker)?.fetchOffsets(
      requests,
      callFrom(this.#name, timeoutMs),
    );
    const [response = unreachable] = responses ?? [];
    return isFailure<typeof response>(response)
      ? response
      : (response[0]?.committed?.offset ?? null);
  }
}

const unreachable = failure("NETWORK_EXCEPTION", "The broker is not running");

interface MemberIdentity {
  readonly memberId: string;
  readonly generation: number;
}

/** The identity of a client that is not a member. */
const nonMember: MemberIdentity = { memberId: "", generation: -1 };

export function commitOf(groupId: string, { memberId, generation }: MemberIdentity) {
  const identity = { memberId, instanceId: null, generation };
  return { kind: "commitOffsets", groupId, ...identity, retentionMs: -1 } as const;
}

const retriableErrors = new Set([
  "NETWORK_EXCEPTION",
  "NOT_COORDINATOR",
  "COORDINATOR_NOT_AVAILABLE",
  "COORDINATOR_LOAD_IN_PROGRESS",
]);

/** A classic member. As the leader it assigns "a", "b" and so on. */
export class GroupMember extends GroupClient {
  memberId = "";
  generation = -1;
  assignment = "";

  get ownIdentity(): MemberIdentity {
    return { memberId: this.memberId, generation: this.generation };
  }

  /** Joins and syncs, retrying with the member id that the coordinator issues. */
  async join(): Promise<void> {
    const request = {
      kind: "joinGroup",
      groupId: this.groupId,
      memberId: this.memberId,
      instanceId: null,
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 20_000,
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: new Uint8Array(0) }],
      supportsMemberIdRequired: true,
      canSkipAssignment: false,
    } as const;
    const reply = await this.send(request);
    if (isFailure(reply)) {
      if (reply.error === "MEMBER_ID_REQUIRED" && "memberId" in reply) {
        this.memberId = reply.memberId;
      } else if (reply.error === "UNKNOWN_MEMBER_ID") this.memberId = "";
      else throw new Error(`${reply.error}: ${reply.message}`);
      return this.join();
    }
    const { memberId, generation, members } = reply;
    this.memberId = memberId;
    this.generation = generation;
    const assignments = members.map((member, i) => {
      return { memberId: member.memberId, assignment: utf8Encode("abcdef"[i] ?? "?") };
    });
    const synced = await this.send({
      kind: "syncGroup",
      groupId: this.groupId,
      memberId,
      instanceId: null,
      generation,
      protocolType: null,
      protocol: null,
      assignments,
    });
    if (isFailure(synced)) return this.join();
    this.assignment = utf8Decode(synced.assignment);
  }

  /** Sends a heartbeat. Returns null on success. */
  async beat(): Promise<Failure | null> {
    const { groupId, memberId, generation } = this;
    const identity = { memberId, instanceId: null, generation };
    const reply = await this.send({ kind: "heartbeat", groupId, ...identity });
    return isFailure(reply) ? reply : null;
  }
}
