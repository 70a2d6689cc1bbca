import { assert, isFailure } from "@sordini/base";
import * as fc from "fast-check";
import {
  type CallId,
  classicGroupOf,
  consumerGroupOf,
  type GroupReply,
  type Heartbeat,
  type JoinGroupReply,
} from "../../src/groups/index.ts";
import {
  consumerAssignment,
  consumerSubscription,
  readAssignment,
} from "../../src/groups/consumer-protocol.ts";
import { Coordinator, isReply, type Request } from "./coordinator.ts";

// Models of Kafka's classic consumers, and random events that start, stop and restart them and make
// the coordinator fail.

export const groupId = "readers";
export const partitions: readonly number[] = [0, 1, 2, 3];

type Act = "act" | "stop" | "leave" | "restart";
export type Event =
  | { readonly kind: Act; readonly client: number }
  | { readonly kind: "pass"; readonly seconds: number }
  | { readonly kind: "failOver" | "loseNextCommit" };

const client = fc.nat({ max: 4 });
export const events: fc.Arbitrary<readonly Event[]> = fc.array(
  fc.oneof(
    { weight: 12, arbitrary: fc.record({ kind: fc.constant("act" as const), client }) },
    fc.record({ kind: fc.constantFrom("stop", "leave", "restart"), client }),
    {
      weight: 3,
      arbitrary: fc.record({
        kind: fc.constant("pass" as const),
        seconds: fc.integer({ min: 1, max: 12 }),
      }),
    },
    fc.record({ kind: fc.constantFrom("failOver" as const, "loseNextCommit" as const) }),
  ),
  { maxLength: 60, size: "max" },
);

interface Client {
  readonly name: string;
  /** The last two clients are static members. */
  readonly instanceId: string | null;
  memberId: string;
  generation: JoinGroupReply | null;
  /** The client's position in each partition that it owns. */
  owned: Map<number, number> | null;
  waitsFor: CallId | null;
  isRunning: boolean;
}

export class Clients {
  readonly coordinator: Coordinator;
  readonly clients: readonly Client[] = [null, null, null, "d", "e"].map((instanceId, i) => ({
    name: `client${i}`,
    instanceId,
    ...freshClient,
  }));
  #commits = true;

  constructor(coordinator = new Coordinator()) {
    this.coordinator = coordinator;
  }

  apply(event: Event): void {
    const { coordinator } = this;
    if (event.kind === "pass") for (const _ of coordinator.pass(event.seconds * 1000));
    else if ("client" in event) this.#applyTo(this.clients[event.client] as Client, event.kind);
    else if (event.kind === "failOver") coordinator.failOver();
    else this.#commits = false;
    this.deliverReplies();
  }

  /** Delivers the replies to deferred requests. */
  deliverReplies(): void {
    for (const client of this.clients) {
      const reply = this.coordinator.replies.get(client.waitsFor ?? 0);
      if (reply !== undefined) this.#receive(client, reply);
    }
  }

  /** Returns the committed offset, at which a new owner of the partition starts. */
  committed(partition: number): number {
    const offsets = this.coordinator.state.image.offsets.get(groupId);
    return offsets?.get("flights")?.get(partition)?.offset ?? 0;
  }

  #applyTo(client: Client, kind: Act): void {
    if (kind === "act") {
      if (client.isRunning && client.waitsFor === null) this.#act(client);
      return;
    }
    const { memberId, instanceId } = client;
    if (kind === "leave" && client.waitsFor === null && instanceId === null && memberId !== "") {
      this.#send(client, { kind: "leaveGroup", groupId, members: [{ memberId, instanceId }] });
    }
    Object.assign(client, { ...freshClient, isRunning: kind === "restart" });
  }

  /** Sends the client's next request: JoinGroup, SyncGroup, Heartbeat or OffsetCommit. */
  #act(client: Client): void {
    const { memberId, instanceId, generation, owned } = client;
    if (generation === null) {
      this.#send(client, joinAs(client));
      return;
    }
    const identity = { groupId, memberId, instanceId, generation: generation.generation };
    const heartbeat: Request = { kind: "heartbeat", ...identity };
    if (owned !== null) {
      this.#send(
        client,
        this.coordinator.now % 2_000 === 0 ? progress(identity, owned) : heartbeat,
      );
      return;
    }
    const isLeader = generation.leader === memberId && !generation.skipAssignment;
    const assignments = isLeader ? assignRoundRobin(generation) : [];
    const protocol = { protocolType: "consumer", protocol: generation.protocol };
    this.#send(client, { kind: "syncGroup", ...identity, ...protocol, assignments });
  }

  #send(client: Client, request: Request): void {
    const commits = this.#commits;
    const { plan, call } = this.coordinator.submit(request, { commits });
    const isLost = !commits && plan.records.length > 0;
    if (isLost) this.#commits = true;
    client.waitsFor = call;
    if (plan.reply !== null) this.#receive(client, isLost ? null : plan.reply);
  }

  /** Handles a reply. Null means that the coordinator failed or its records did not commit. */
  #receive(client: Client, reply: GroupReply | null): void {
    client.waitsFor = null;
    if (isReply(reply, "joinGroup")) {
      client.memberId = reply.memberId;
      client.generation = reply;
      client.owned = null;
    } else if (isReply(reply, "done")) {
      const { image } = this.coordinator.state;
      const epoch = consumerGroupOf(image, groupId)?.assignments.get(client.memberId)?.epoch;
      const current = classicGroupOf(image, groupId)?.generation ?? epoch;
      assert(client.generation?.generation === current, "I40: an old generation was accepted");
    } else if (isReply(reply, "syncGroup")) {
      const assigned = readAssignment(reply.assignment)?.flatMap((topic) => topic.partitions) ?? [];
      client.owned = new Map(assigned.map((partition) => [partition, this.committed(partition)]));
    } else if (reply !== null && isFailure(reply)) {
      if ("memberId" in reply) client.memberId = reply.memberId as string;
      if (reply.error === "UNKNOWN_MEMBER_ID") client.memberId = "";
      assert(reply.error !== "FENCED_INSTANCE_ID" || client.instanceId !== null, "I42");
      client.generation = null;
      client.owned = null;
    } else if (reply === null && client.owned === null) client.generation = null;
  }
}

const freshClient = {
  memberId: "",
  generation: null,
  owned: null,
  waitsFor: null,
  isRunning: true,
};

const subscription = consumerSubscription.encode({ topics: ["flights"], userData: null }, 1);

function joinAs({ name, memberId, instanceId }: Client): Request {
  return {
    kind: "joinGroup",
    groupId,
    memberId,
    instanceId,
    clientId: name,
    clientHost: "/10.0.0.1",
    // The longer session lets a static member survive a generation that it did not join.
    sessionTimeoutMs: instanceId === null ? 10_000 : 30_000,
    rebalanceTimeoutMs: 8_000,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: subscription }],
    supportsMemberIdRequired: name !== "client0",
    canSkipAssignment: name !== "client3",
  };
}

/** Consumes one record from each partition and builds the commit. */
function progress(identity: Omit<Heartbeat, "kind">, owned: Map<number, number>): Request {
  for (const [partition, offset] of owned) owned.set(partition, offset + 1);
  const offsets = [...owned].map(([partition, offset]) => {
    return { topic: "flights", partition, offset, leaderEpoch: -1, metadata: "" };
  });
  return { kind: "commitOffsets", ...identity, retentionMs: -1, offsets };
}

function assignRoundRobin({ members }: JoinGroupReply) {
  return members.map(({ memberId }, i) => {
    const assigned = partitions.filter((partition) => partition % members.length === i);
    const assignedPartitions = [{ topic: "flights", partitions: assigned }];
    return {
      memberId,
      assignment: consumerAssignment.encode({ assignedPartitions, userData: null }),
    };
  });
}
