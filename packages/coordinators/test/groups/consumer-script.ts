import { isFailure } from "@sordini/base";
import type { ConsumerHeartbeat, TopicPartitions } from "../../src/groups/index.ts";
import { isReply } from "./coordinator.ts";
import { renderPartitions } from "./render.ts";
import type { ScriptCommand } from "../script.ts";
import type { World } from "./world.ts";

// The golden-script commands of KIP-848 members. A script refers to a member by name, and the
// member remembers its epoch and its partitions.

interface Member {
  epoch: number;
  instanceId: string | null;
  owned: readonly TopicPartitions[];
  /** The latest assignment that the member received. It becomes `owned` with the next `report`. */
  assigned: readonly TopicPartitions[];
}

const members = new WeakMap<World, Map<string, Member>>();

function memberOf(world: World, name: string): Member {
  const known = members.get(world) ?? new Map<string, Member>();
  members.set(world, known);
  const member = known.get(name) ?? { epoch: 0, instanceId: null, owned: [], assigned: [] };
  known.set(name, member);
  return member;
}

type Fields = Partial<ConsumerHeartbeat>;

function sendHeartbeat(world: World, command: ScriptCommand, fields: Fields): string {
  const [groupId = "", name = ""] = command.words;
  const member = memberOf(world, name);
  const request = {
    kind: "consumerHeartbeat",
    groupId,
    memberId: name,
    memberEpoch: Number(command.options.get("epoch") ?? member.epoch),
    instanceId: member.instanceId,
    rackId: null,
    clientId: "client",
    clientHost: "/10.0.0.1",
    rebalanceTimeoutMs: null,
    subscribedTopicNames: null,
    subscribedTopicRegex: null,
    serverAssignor: null,
    owned: null,
    ...fields,
  } as const;
  const commits = command.options.get("commits") !== "no";
  const { plan } = world.coordinator.submit(request, { commits });
  const lines = world.show(plan, { commits });
  const { reply } = plan;
  if (!commits && plan.records.length > 0) lines.push(`${name}: did not commit`);
  else if (reply !== null && isFailure(reply))
    lines.push(`${name}: ${reply.error}: ${reply.message}`);
  else if (isReply(reply, "consumerHeartbeat")) {
    member.epoch = reply.memberEpoch;
    Object.assign(world.client(name), { memberId: name, generation: reply.memberEpoch });
    member.assigned = reply.assignment ?? member.assigned;
    const rendered =
      reply.assignment && renderPartitions(reply.assignment, world.coordinator.cluster);
    lines.push(
      `${name}: epoch ${reply.memberEpoch}${rendered === null ? "" : `, has ${rendered}`}`,
    );
  }
  return [...lines, ...world.group(groupId)].join("\n");
}

type Verb = (world: World, command: ScriptCommand) => string;

export const consumerVerbs: Readonly<Record<string, Verb>> = {
  // enter GROUP NAME [topics=a,b] [regex=...] [instance=ID] [rack=R] [assignor=range]
  enter(world, command) {
    const { options } = command;
    const member = memberOf(world, command.words[1] ?? "");
    Object.assign(member, { epoch: 0, owned: [], instanceId: options.get("instance") ?? null });
    const topics = options.get("topics") ?? (options.has("regex") ? "" : "flights");
    return sendHeartbeat(world, command, {
      rackId: options.get("rack") ?? null,
      rebalanceTimeoutMs: 30_000,
      subscribedTopicNames: topics.split(",").filter(Boolean),
      subscribedTopicRegex: options.get("regex") ?? null,
      serverAssignor: options.get("assignor") ?? null,
      owned: [],
    });
  },
  // report GROUP NAME [topics=a,b] [holds]: a heartbeat with the owned partitions. With "holds"
  // the member has not revoked anything yet.
  report(world, command) {
    const topics = command.options.get("topics")?.split(",") ?? null;
    const member = memberOf(world, command.words[1] ?? "");
    if (!command.words.includes("holds")) member.owned = member.assigned;
    return sendHeartbeat(world, command, { owned: member.owned, subscribedTopicNames: topics });
  },
  // ping GROUP NAME: sends a heartbeat that contains only the member epoch.
  ping: (world, command) => sendHeartbeat(world, command, { owned: null }),
  exit: (world, command) => sendHeartbeat(world, command, { memberEpoch: -1 }),
  // pause GROUP NAME: a static member leaves temporarily.
  pause: (world, command) => sendHeartbeat(world, command, { memberEpoch: -2 }),
  // more TOPIC COUNT: adds partitions and wakes the subscribed groups.
  more(world, { words }) {
    const [name = "", count] = words;
    world.coordinator.addPartitions(name, Number(count));
    return world.wakeSubscribers(name);
  },
};
