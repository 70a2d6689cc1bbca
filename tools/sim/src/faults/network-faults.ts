import { type Millis, type NodeId, shuffled } from "@sordini/base";
import { offsetsTopic } from "@sordini/broker";
import { partitionsOf, topicByName } from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";
import type { LinkDelay } from "../network/network.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";

type Pair = readonly [from: NodeId, to: NodeId];

const forMs = [20, 150, 600, 2_500];

/** Isolates one node (F5). */
const isolate: Fault = {
  name: "isolate",
  weight: 2,
  inject(nemesis, chance) {
    const alone = chance.pick(nemesis.nodeIds);
    const others = nemesis.nodeIds.filter((id) => id !== alone);
    cut(nemesis, chance, both(pairs([alone], others)));
    return `n${alone}`;
  },
};

/** Splits the nodes into two groups (F5). */
const split: Fault = {
  name: "partition",
  weight: 2,
  inject(nemesis, chance) {
    const all = shuffled(chance.rng, nemesis.nodeIds);
    const at = chance.between(1, Math.max(1, all.length - 1));
    const [left, right] = [all.slice(0, at), all.slice(at)];
    if (right.length === 0) return null;
    cut(nemesis, chance, both(pairs(left, right)));
    return `${left.join(" ")} | ${right.join(" ")}`;
  },
};

/** Arranges the nodes in a ring, in which each only reaches its neighbors (F5). */
const ring: Fault = {
  name: "ring partition",
  weight: 1,
  inject(nemesis, chance) {
    const all = shuffled(chance.rng, nemesis.nodeIds);
    if (all.length < 4) return null;
    const isNear = (i: number, j: number) => {
      const distance = Math.abs(i - j);
      return distance <= 1 || distance >= all.length - 1;
    };
    const far = all.flatMap((a, i) => all.filter((_, j) => !isNear(i, j)).map((b): Pair => [a, b]));
    cut(nemesis, chance, far);
    return all.join(" ");
  },
};

/** Blocks one direction between a node and either one or all of the others (F6). */
const oneWay: Fault = {
  name: "one-way cut",
  weight: 3,
  inject(nemesis, chance) {
    const from = chance.pick(nemesis.nodeIds);
    const others = nemesis.nodeIds.filter((id) => id !== from);
    if (others.length === 0) return null;
    const to = chance.isHit(0.5) ? others : [chance.pick(others)];
    const links = pairs([from], to);
    cut(nemesis, chance, chance.isHit(0.5) ? links : links.map(reversed));
    return `n${from} and ${to.join(" ")}`;
  },
};

/** Blocks one or both directions between a broker and the controllers (F6). */
const controlPlaneCut: Fault = {
  name: "control plane cut",
  weight: 3,
  inject(nemesis, chance) {
    const { brokerIds, controllerIds } = nemesis.cluster;
    const broker = chance.pick(brokerIds);
    const outbound = pairs(
      [broker],
      controllerIds.filter((id) => id !== broker),
    );
    const direction = chance.pick(["inbound", "outbound", "both"] as const);
    if (direction === "outbound") cut(nemesis, chance, outbound);
    else cut(nemesis, chance, direction === "inbound" ? outbound.map(reversed) : both(outbound));
    return `n${broker}, ${direction}`;
  },
};

/** Resets connections, which loses the messages in flight (F9). */
const reset: Fault = {
  name: "reset",
  weight: 3,
  inject(nemesis, chance) {
    const { network } = nemesis.cluster;
    const a = chance.pick(nemesis.nodeIds);
    let count = 0;
    for (const b of nemesis.nodeIds) if (chance.isHit(0.5)) count += network.reset(a, b);
    return count === 0 ? null : `${count} connections of n${a}`;
  },
};

/** Slows down all links for a while (F7). */
const slow: Fault = {
  name: "slow links",
  weight: 1,
  inject(nemesis, chance) {
    const { network, shape } = nemesis.cluster;
    const max = chance.pick([20, 100]);
    network.config = { ...network.config, latencyMs: { min: 1, max } };
    nemesis.later(chance.pick(forMs), "links are fast", () => {
      network.config = shape.network;
    });
    return `up to ${max} ms`;
  },
};

/**
 * Delays the messages from or to one node, so that messages on other connections overtake them
 * (F8). Records, positions, metadata and responses then arrive after they have become stale.
 */
const lateMessages: Fault = {
  name: "late messages",
  weight: 3,
  inject(nemesis, chance) {
    const node = chance.pick(nemesis.nodeIds);
    const others = nemesis.nodeIds.filter((id) => id !== node);
    const isSender = chance.isHit(0.5);
    const links = isSender ? pairs([node], others) : pairs(others, [node]);
    const maxMs = chance.pick([50, 300, 1_000]);
    const isResponsesOnly = chance.isHit(0.3);
    delayMessages(nemesis, links, { maxMs, isResponsesOnly, forMs: chance.pick(forMs) });
    const what = isResponsesOnly ? "responses" : "messages";
    return `${what} ${isSender ? "from" : "to"} n${node}, up to ${maxMs} ms`;
  },
};

/**
 * Delays the markers for brokers without a group coordinator until the faults end (F8). The offsets
 * of a transaction are then visible before its records. Only a focus draws this fault.
 */
export const lateMarkers: Fault = {
  name: "late markers",
  weight: 1,
  inject(nemesis, chance) {
    const { network, image } = nemesis.cluster;
    const offsets = topicByName(image, offsetsTopic);
    if (offsets === undefined) return null;
    const coordinators = partitionsOf(offsets).map(({ leader }) => leader);
    const delayMs = chance.pick([600, 1_000]);
    network.onPeerCall = (name, target) =>
      name === "marker" && !coordinators.includes(target) ? delayMs : 0;
    nemesis.onEnd(() => {
      network.onPeerCall = () => 0;
    });
    return `by ${delayMs} ms`;
  },
};

/** Delays the messages on these links for `forMs`. */
export function delayMessages(
  nemesis: Nemesis,
  links: readonly Pair[],
  late: LinkDelay & { readonly forMs: Millis },
): void {
  const { network } = nemesis.cluster;
  for (const [from, to] of links) network.delay(from, to, late);
  nemesis.later(late.forMs, "message delays end", () => {
    for (const [from, to] of links) network.clearDelay(from, to);
  });
}

/** Temporarily blocks the node's messages to one other node, and returns that node (F6). */
export function blockTowardsOne(nemesis: Nemesis, chance: Chance, nodeId: NodeId): NodeId | null {
  const others = nemesis.nodeIds.filter((id) => id !== nodeId);
  if (others.length === 0) return null;
  const receiver = chance.pick(others);
  cut(nemesis, chance, pairs([nodeId], [receiver]));
  return receiver;
}

function cut(nemesis: Nemesis, chance: Chance, links: readonly Pair[]): void {
  blockFor(nemesis, links, chance.pick(forMs));
}

/** Blocks these links for `durationMs`. */
export function blockFor(nemesis: Nemesis, links: readonly Pair[], durationMs: Millis): void {
  const { network } = nemesis.cluster;
  for (const [from, to] of links) network.block(from, to);
  nemesis.later(durationMs, "links are healed", () => {
    for (const [from, to] of links) network.unblock(from, to);
  });
}

export function pairs(from: readonly NodeId[], to: readonly NodeId[]): Pair[] {
  return from.flatMap((a) => to.map((b): Pair => [a, b]));
}

export function both(links: readonly Pair[]): Pair[] {
  return links.flatMap((link) => [link, reversed(link)]);
}

function reversed([from, to]: Pair): Pair {
  return [to, from];
}

export const networkFaults: readonly Fault[] = [
  isolate,
  split,
  ring,
  oneWay,
  controlPlaneCut,
  reset,
  slow,
  lateMessages,
];
