import { assert, isFailure, utf8Decode, utf8Encode } from "@sordini/base";
import type { TransactionRef } from "@sordini/model";
import {
  consumerAssignment,
  consumerSubscription,
  subscribedTopics,
} from "../../src/groups/consumer-protocol.ts";
import {
  type CallId,
  describeGroup,
  fetchOffsets,
  fetchStableOffsets,
  type GroupReply,
  groupsSubscribedTo,
  listGroups,
  offsetsOfDeletedTopics,
  type Plan,
  type Protocol,
} from "../../src/groups/index.ts";
import { uuidOf, withoutTopic, withTopic } from "./cluster.ts";
import { consumerVerbs } from "./consumer-script.ts";
import { Coordinator, isReply, type Request } from "./coordinator.ts";
import { Names, renderGroup, renderRecord, renderReply } from "./render.ts";
import type { ScriptCommand } from "../script.ts";

type Verb = (world: World, command: ScriptCommand) => string;

/** What a consumer knows about its own membership. */
interface Client {
  memberId: string;
  generation: number;
}

/** A coordinator and its clients, which golden scripts refer to by name. */
export class World {
  readonly coordinator = new Coordinator();
  readonly names = new Names();
  readonly #clients = new Map<string, Client>();
  readonly #senders = new Map<CallId, string>();

  run(command: ScriptCommand): string {
    const verb = verbs[command.verb];
    assert(verb !== undefined, `no command ${command.verb}`);
    return verb(this, command);
  }

  client(name: string): Client {
    const client = this.#clients.get(name) ?? { memberId: "", generation: -1 };
    this.#clients.set(name, client);
    return client;
  }

  send(name: string, request: Request, command: ScriptCommand): string {
    const commits = command.options.get("commits") !== "no";
    const { plan, call } = this.coordinator.submit(request, { commits });
    this.#senders.set(call, name);
    const lines = this.show(plan, { commits });
    const hasReply = plan.deferredReplies.some((deferred) => deferred.call === call);
    if (plan.reply === null) lines.push(...(hasReply ? [] : [`${name}: waits`]));
    else if (commits || plan.records.length === 0) lines.push(this.#receive(name, plan.reply));
    return [...lines, ...this.group(request.groupId)].join("\n");
  }

  show({ records, transaction, deferredReplies }: Plan, { commits } = { commits: true }): string[] {
    const sign = commits ? "+" : "lost:";
    const suffix =
      transaction === undefined ? "" : ` (pending, producer ${transaction.producerId})`;
    const lines = records.map((record) => `${sign} ${renderRecord(record, this)}${suffix}`);
    const isLost = !commits && records.length > 0;
    for (const { call, reply } of deferredReplies) {
      const name = this.#senders.get(call) ?? "?";
      lines.push(isLost ? `${name}: did not commit` : this.#receive(name, reply));
    }
    return lines;
  }

  #receive(name: string, reply: GroupReply): string {
    const client = this.client(name);
    if (isReply(reply, "joinGroup")) {
      client.memberId = reply.memberId;
      client.generation = reply.generation;
    }
    if (isFailure(reply) && "memberId" in reply) client.memberId = reply.memberId as string;
    if (isFailure(reply) && reply.error === "UNKNOWN_MEMBER_ID") client.memberId = "";
    return `${name}: ${renderReply(reply, this.names)}`;
  }

  /** Wakes the groups that subscribe to the topic, as the broker does when a topic changes. */
  wakeSubscribers(topic: string): string {
    const groups = groupsSubscribedTo(this.coordinator.state.image, new Set([topic]));
    const lines = groups.flatMap((groupId) => {
      const { plan } = this.coordinator.submit({ kind: "wakeGroup", groupId });
      return [...this.show(plan), ...this.group(groupId)];
    });
    return lines.join("\n") || "no subscribers";
  }

  group(groupId: string): readonly string[] {
    return renderGroup(this.coordinator.state, groupId, this.names);
  }
}

const verbs: Readonly<Record<string, Verb>> = {
  ...consumerVerbs,
  settings(world, { options }) {
    const given = Object.fromEntries([...options].map(([key, value]) => [key, Number(value)]));
    world.coordinator.settings = { ...world.coordinator.settings, ...given };
    return "ok";
  },
  // join GROUP NAME [topics=a,b] [protocols=range,roundrobin] [instance=ID] [type=consumer]
  //   [session=MS] [rebalance=MS] [fresh: without its member id] [old: before KIP-394]
  //   [skips: supports KIP-814]
  join(world, command) {
    const [groupId = "", name = "", ...flags] = command.words;
    const { options } = command;
    const request: Request = {
      kind: "joinGroup",
      groupId: groupId === "''" ? "" : groupId,
      memberId: flags.includes("fresh") ? "" : world.client(name).memberId,
      instanceId: options.get("instance") ?? null,
      clientId: name,
      clientHost: "/10.0.0.1",
      sessionTimeoutMs: Number(options.get("session") ?? 10_000),
      rebalanceTimeoutMs: Number(options.get("rebalance") ?? 60_000),
      protocolType: options.get("type") ?? "consumer",
      protocols: protocolsOf(options),
      supportsMemberIdRequired: !flags.includes("old"),
      canSkipAssignment: flags.includes("skips"),
    };
    return world.send(name, request, command);
  },
  // sync GROUP NAME [OTHER=PARTITIONS]... [generation=N]
  sync(world, command) {
    const [groupId = "", name = ""] = command.words;
    const { memberId, generation } = world.client(name);
    const assignments = [...command.options]
      .filter(([key]) => key !== "commits" && key !== "generation")
      .map(([other, assigned]) => ({
        memberId: world.client(other).memberId,
        assignment: assigned.includes("-") ? assignmentFrom(assigned) : utf8Encode(assigned),
      }));
    const request: Request = {
      kind: "syncGroup",
      groupId,
      memberId,
      instanceId: null,
      generation: Number(command.options.get("generation") ?? generation),
      protocolType: null,
      protocol: null,
      assignments,
    };
    return world.send(name, request, command);
  },
  beat(world, command) {
    const [groupId = "", name = ""] = command.words;
    const client = world.client(name);
    const generation = Number(command.options.get("generation") ?? client.generation);
    const instanceId = command.options.get("instance") ?? null;
    const { memberId } = client;
    const request = { kind: "heartbeat", groupId, memberId, instanceId, generation } as const;
    const { plan } = world.coordinator.submit(request);
    return `${name}: ${renderReply(plan.reply as GroupReply, world.names)}`;
  },
  // leave GROUP NAME... [instances=a,b]
  leave(world, command) {
    const [groupId = "", ...names] = command.words;
    const instances = command.options.get("instances")?.split(",") ?? [];
    const members = [
      ...names.map((name) => ({ memberId: world.client(name).memberId, instanceId: null })),
      ...instances.map((instanceId) => ({ memberId: "", instanceId })),
    ];
    return world.send(names[0] ?? "admin", { kind: "leaveGroup", groupId, members }, command);
  },
  // wait SECONDS [quiet]
  wait(world, { words }) {
    const { coordinator } = world;
    const from = coordinator.now;
    const lines: string[] = [];
    for (const { groupId, plan } of coordinator.pass(Number(words[0]) * 1000)) {
      const shown = world.show(plan);
      if (shown.length === 0) continue;
      lines.push(`after ${(coordinator.now - from) / 1000} s`, ...shown, ...world.group(groupId));
    }
    return lines.join("\n") || "nothing happens";
  },
  // commit GROUP NAME TOPIC-PARTITION=OFFSET... [as=admin] [generation=N] [metadata=TEXT]
  //   [instance=ID] [producer=N: in that producer's transaction]
  commit(world, command) {
    const [groupId = "", name = ""] = command.words;
    const client = world.client(name);
    const offsets = [...command.options]
      .filter(([key]) => key.includes("-"))
      .map(([key, offset]) => ({
        ...partitionOf(key),
        offset: Number(offset),
        leaderEpoch: 3,
        metadata: "x".repeat(Number(command.options.get("metadata") ?? 0)),
      }));
    const generation = Number(command.options.get("generation") ?? client.generation);
    const retentionMs = Number(command.options.get("retention") ?? -1);
    const instanceId = command.options.get("instance") ?? null;
    const identity = { memberId: client.memberId, instanceId, generation };
    const transaction = transactionOf(command.options.get("producer"));
    const request = {
      kind: "commitOffsets",
      groupId,
      ...identity,
      retentionMs,
      offsets,
      transaction,
    } as const;
    return world.send(name, request, command);
  },
  // marker PRODUCER commit|abort
  marker({ coordinator }, { words: [producerId, result] }) {
    assert(result === "commit" || result === "abort", "a marker must commit or abort");
    coordinator.writeMarker({ producerId: Number(producerId), result });
    return "ok";
  },
  // offsets GROUP [TOPIC-PARTITION]... [stable=yes]
  offsets(world, { words, options }) {
    const [groupId = "", ...names] = words;
    const { state, cluster } = world.coordinator;
    const partitions = names.length > 0 ? names.map(partitionOf) : null;
    const fetch = options.has("stable") ? fetchStableOffsets : fetchOffsets;
    const fetched = fetch({ image: state.image, cluster }, groupId, partitions);
    const lines = fetched.map(({ topic, partition, committed, failure }) => {
      if (failure !== undefined) return `${topic}-${partition} ${failure.error}`;
      return `${topic}-${partition} at ${committed?.offset ?? "no offset"}`;
    });
    return lines.join("\n") || "none";
  },
  "delete-offsets"(world, command) {
    const [groupId = "", ...names] = command.words;
    const request = { kind: "deleteOffsets", groupId, offsets: names.map(partitionOf) } as const;
    return world.send("admin", request, command);
  },
  "delete-group"(world, command) {
    return world.send("admin", { kind: "deleteGroup", groupId: command.words[0] ?? "" }, command);
  },
  // topic NAME PARTITIONS: creates a topic with a new id.
  topic(world, { words }) {
    const { coordinator } = world;
    const [name = "", partitions] = words;
    const topicId = uuidOf(`${name}-${coordinator.now}`);
    const topic = { partitions: Number(partitions), topicId };
    coordinator.cluster = withTopic(coordinator.cluster, name, topic);
    return world.wakeSubscribers(name);
  },
  "delete-topic"(world, command) {
    const { coordinator } = world;
    const [topic = ""] = command.words;
    coordinator.cluster = withoutTopic(coordinator.cluster, topic);
    const { state, cluster } = coordinator;
    const lines = offsetsOfDeletedTopics({ image: state.image, cluster }).map((gone) => {
      return world.send("controller", { kind: "deleteTopicOffsets", ...gone }, command);
    });
    return [...lines, world.wakeSubscribers(topic)].join("\n");
  },
  list({ coordinator }) {
    const groups = listGroups(coordinator.state);
    const lines = groups.map(({ groupId, state, protocolType }) => {
      return `${groupId} ${state} ${protocolType || "(only offsets)"}`;
    });
    return lines.join("\n") || "no groups";
  },
  describe({ coordinator, names }, { words }) {
    const described = describeGroup(coordinator.state, words[0] ?? "");
    const { groupId, state, protocolType, protocol, members } = described;
    const lines = members.map(({ memberId, clientId, clientHost, ...member }) => {
      const topics = subscribedTopics(member.subscription)?.join() ?? "?";
      const assigned = utf8Decode(member.assignment) || "nothing";
      return `${names.of(memberId)} (${clientId} at ${clientHost}) reads ${assigned} of ${topics}`;
    });
    return [`${groupId} ${state} ${protocolType} ${protocol}`.trimEnd(), ...lines].join("\n");
  },
  failover(world) {
    const lost = world.coordinator.failOver();
    const groups = world.coordinator.state.image.groups.keys().toSorted();
    const lines = groups.flatMap((groupId) => world.group(groupId));
    return [`${lost.length} requests get no response`, ...lines].join("\n");
  },
};

function transactionOf(producerId: string | undefined): TransactionRef | undefined {
  if (producerId === undefined) return undefined;
  return {
    transactionalId: `worker-${producerId}`,
    producerId: Number(producerId),
    producerEpoch: 0,
    version: 2,
  };
}

/** Parses "flights-0". */
function partitionOf(text: string): { topic: string; partition: number } {
  const dash = text.lastIndexOf("-");
  return { topic: text.slice(0, dash), partition: Number(text.slice(dash + 1)) };
}

/** Encodes "flights-0,1" as a consumer protocol assignment. */
function assignmentFrom(text: string): Uint8Array {
  return consumerAssignment.encode({
    assignedPartitions: topicPartitionsFrom(text),
    userData: null,
  });
}

function topicPartitionsFrom(text: string) {
  const [topic = "", partitions = ""] = text.split("-");
  return [{ topic, partitions: partitions.split(",").map(Number) }];
}

function protocolsOf(options: ReadonlyMap<string, string>): readonly Protocol[] {
  const topics = (options.get("topics") ?? "flights").split(",");
  const owned = options.get("owned");
  const ownedPartitions = owned === undefined ? [] : topicPartitionsFrom(owned);
  const metadata = consumerSubscription.encode({ topics, userData: null, ownedPartitions }, 1);
  metadata[1] = Number(options.get("version") ?? 1); // may declare more fields than there are
  const names = (options.get("protocols") ?? "range").split(",").filter(Boolean);
  return names.map((name) => ({ name, metadata }));
}
