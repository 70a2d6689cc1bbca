import { isFailure } from "@sordini/base";
import type { ConsumerHeartbeat, TopicPartitions } from "../src/index.ts";
import { isReply } from "./coordinator.ts";
import { renderParts } from "./render.ts";
import type { ScriptCommand } from "./script.ts";
import type { World } from "./world.ts";

// Members of consumer groups in golden scripts. Each is known by its name, and remembers its epoch
// and what it has.

interface Member {
  epoch: number;
  instanceId: string | null;
  owned: readonly TopicPartitions[];
  /** What it was told to have: it lets go of the rest before it says so. */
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

type Said = Partial<ConsumerHeartbeat>;

function say(world: World, command: ScriptCommand, said: Said): string {
  const [groupId = "", name = ""] = command.words;
  const member = memberOf(world, name);
  const question = {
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
    ...said,
  } as const;
  const commits = command.options.get("commits") !== "no";
  const { plan } = world.coordinator.submit(question, { commits });
  const lines = world.show(plan, { commits });
  const { reply } = plan;
  if (!commits && plan.records.length > 0) lines.push(`${name}: did not commit`);
  else if (reply !== null && isFailure(reply))
    lines.push(`${name}: ${reply.error}: ${reply.message}`);
  else if (isReply(reply, "consumerHeartbeat")) {
    member.epoch = reply.memberEpoch;
    Object.assign(world.client(name), { memberId: name, generation: reply.memberEpoch });
    member.assigned = reply.assignment ?? member.assigned;
    const part = reply.assignment && renderParts(reply.assignment, world.coordinator.cluster);
    lines.push(`${name}: epoch ${reply.memberEpoch}${part === null ? "" : `, has ${part}`}`);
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
    return say(world, command, {
      rackId: options.get("rack") ?? null,
      rebalanceTimeoutMs: 30_000,
      subscribedTopicNames: topics.split(",").filter(Boolean),
      subscribedTopicRegex: options.get("regex") ?? null,
      serverAssignor: options.get("assignor") ?? null,
      owned: [],
    });
  },
  // tell GROUP NAME [topics=a,b] [holds: it does not let go yet]: a heartbeat with what it has.
  tell(world, command) {
    const topics = command.options.get("topics")?.split(",") ?? null;
    const member = memberOf(world, command.words[1] ?? "");
    if (!command.words.includes("holds")) member.owned = member.assigned;
    return say(world, command, { owned: member.owned, subscribedTopicNames: topics });
  },
  // ping GROUP NAME: a heartbeat that says nothing but its epoch.
  ping: (world, command) => say(world, command, { owned: null }),
  exit: (world, command) => say(world, command, { memberEpoch: -1 }),
  // A static member that will be back.
  pause: (world, command) => say(world, command, { memberEpoch: -2 }),
  // more TOPIC COUNT: partitions are added, and the groups that read it are woken.
  more(world, { words }) {
    const [name = "", count] = words;
    world.coordinator.addPartitions(name, Number(count));
    return world.wakeReaders(name);
  },
};
