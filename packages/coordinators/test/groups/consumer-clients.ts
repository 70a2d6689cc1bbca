import { assert, isFailure } from "@sordini/base";
import * as fc from "fast-check";
import {
  type Assignment,
  assignmentOf,
  consumerGroupOf,
  type ConsumerHeartbeatReply,
  isSubset,
  union,
  keysOf,
  noPartitions,
  topicPartitionsOf,
} from "../../src/groups/index.ts";
import { Coordinator, isReply, type Request } from "./coordinator.ts";

// Models of Kafka's KIP-848 consumers, and random events that start, stop and restart them and make
// the coordinator fail.

export const groupId = "readers";

type Act = "act" | "linger" | "stop" | "leave" | "restart";
export type Event =
  | { readonly kind: Act; readonly client: number }
  | { readonly kind: "pass"; readonly seconds: number }
  | { readonly kind: "failOver" | "loseNextCommit" | "loseNextResponse" | "grow" };

const client = fc.nat({ max: 4 });
export const events: fc.Arbitrary<readonly Event[]> = fc.array(
  fc.oneof(
    { weight: 14, arbitrary: fc.record({ kind: fc.constant("act" as const), client }) },
    { weight: 4, arbitrary: fc.record({ kind: fc.constant("linger" as const), client }) },
    fc.record({ kind: fc.constantFrom<Act[]>("stop", "leave", "restart"), client }),
    {
      weight: 2,
      arbitrary: fc.record({
        kind: fc.constant("pass" as const),
        seconds: fc.integer({ min: 1, max: 30 }),
      }),
    },
    fc.record({
      kind: fc.constantFrom("failOver", "loseNextCommit", "loseNextResponse", "grow"),
    }),
  ),
  { maxLength: 60, size: "max" },
);

interface Client {
  readonly name: string;
  readonly instanceId: string | null;
  readonly topics: readonly string[];
  /** Each new process generates a new member id. */
  memberId: string;
  epoch: number;
  /** The partitions that the client is consuming. */
  owned: Assignment;
  /** The latest assignment that the client received. */
  assigned: Assignment;
  /** Whether the client lost a response and must therefore send a full request. */
  needsFullRequest: boolean;
  isRunning: boolean;
}

export class Clients {
  readonly coordinator: Coordinator;
  readonly clients: readonly Client[] = [null, null, null, "f", "g"].map((instanceId, i) => ({
    name: `client${i}`,
    instanceId,
    topics: i === 2 ? ["flights", "trains"] : ["flights"],
    ...joining(`client${i}.0`),
  }));
  #processes = 0;
  #commits = true;
  #responds = true;

  constructor(coordinator = new Coordinator()) {
    this.coordinator = coordinator;
  }

  apply(event: Event): void {
    const { coordinator } = this;
    if (event.kind === "pass") for (const _ of coordinator.pass(event.seconds * 1000));
    else if ("client" in event) this.#applyTo(this.clients[event.client] as Client, event.kind);
    else if (event.kind === "failOver") coordinator.failOver();
    else if (event.kind === "loseNextCommit") this.#commits = false;
    else if (event.kind === "loseNextResponse") this.#responds = false;
    else {
      coordinator.addPartitions("flights", 1);
      coordinator.submit({ kind: "wakeGroup", groupId });
    }
  }

  /** The running clients that the coordinator still considers members. */
  get members(): readonly Client[] {
    const assignments = consumerGroupOf(this.coordinator.state.image, groupId)?.assignments;
    return this.clients.filter(({ memberId, epoch, isRunning }) => {
      const current = assignments?.get(memberId);
      return (
        isRunning && current !== undefined && [current.epoch, current.previousEpoch].includes(epoch)
      );
    });
  }

  #applyTo(client: Client, kind: Act): void {
    if (kind === "act" || kind === "linger") {
      // With "act" the client applies its latest assignment. With "linger" it delays that.
      if (kind === "act") client.owned = client.assigned;
      if (client.isRunning) this.#heartbeat(client, kind === "linger" && client.epoch > 0);
      return;
    }
    if (kind === "leave" && client.isRunning && client.epoch > 0) {
      this.#send({ ...heartbeatOf(client), memberEpoch: client.instanceId === null ? -1 : -2 });
    }
    this.#processes += 1;
    Object.assign(client, joining(`${client.name}.${this.#processes}`));
    client.isRunning = kind === "restart";
  }

  #heartbeat(client: Client, isLingering: boolean): void {
    const read = topicPartitionsOf(union(client.owned, client.assigned));
    const owned = client.needsFullRequest ? read : null;
    const reply = this.#send(isLingering ? { ...heartbeatOf(client), owned } : heartbeatOf(client));
    client.needsFullRequest = reply === null;
    if (reply === null) return;
    if (isFailure(reply)) {
      Object.assign(client, { epoch: 0, owned: noPartitions, assigned: noPartitions });
      return;
    }
    client.epoch = reply.memberEpoch;
    if (reply.assignment !== null) client.assigned = assignmentOf(reply.assignment);
    const group = consumerGroupOf(this.coordinator.state.image, groupId);
    const current = group?.assignments.get(client.memberId);
    assert(
      current !== undefined && isSubset(client.assigned, current.assigned),
      "a client received partitions that the coordinator has not assigned to it",
    );
  }

  /** Sends the request. Returns null if the response is lost. */
  #send(request: Request) {
    const commits = this.#commits;
    const { plan } = this.coordinator.submit(request, { commits });
    const isLost = !commits && plan.records.length > 0;
    if (isLost) this.#commits = true;
    const isDelivered = !isLost && this.#responds;
    this.#responds = true;
    const reply = plan.reply as ConsumerHeartbeatReply;
    assert(isFailure(reply) || isReply(reply, "consumerHeartbeat"), "a heartbeat got no reply");
    return isDelivered ? reply : null;
  }
}

function joining(memberId: string) {
  const nothing = { owned: noPartitions, assigned: noPartitions };
  return { memberId, epoch: 0, ...nothing, needsFullRequest: false, isRunning: true };
}

function heartbeatOf(client: Client): Extract<Request, { kind: "consumerHeartbeat" }> {
  const { name, memberId, epoch, instanceId, topics, owned } = client;
  return {
    kind: "consumerHeartbeat",
    groupId,
    memberId,
    memberEpoch: epoch,
    instanceId,
    rackId: null,
    clientId: name,
    clientHost: "/10.0.0.1",
    rebalanceTimeoutMs: 20_000,
    subscribedTopicNames: topics,
    subscribedTopicRegex: null,
    serverAssignor: null,
    owned: topicPartitionsOf(owned),
  };
}

/** Returns the partitions that the client may be consuming until it confirms a revocation. */
export function readBy({ owned, assigned }: Client): readonly string[] {
  return [...new Set([...keysOf(owned), ...keysOf(assigned)])];
}
