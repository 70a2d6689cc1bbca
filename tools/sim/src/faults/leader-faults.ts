import type { Millis } from "@sordini/base";
import { schemasTopic } from "@sordini/model/schemas";
import { offsetsTopic, transactionStateTopic } from "@sordini/broker";
import {
  partitionOf,
  partitionsOf,
  type PartitionState,
  scheduledRecordsTopic,
  topicByName,
  topicsOf,
} from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";
import { both, blockFor, delayMessages, pairs } from "./network-faults.ts";

// These faults follow the leadership of one partition and keep its epochs short. Messages, pending
// requests and unreplicated records of one epoch are then still around in the next.

const chaseMs = 2_000;
const pollMs = 10;

/** Kills several successive leaders (F1, B26, B27). */
const leaderKills: Fault = {
  name: "leader kills",
  weight: 2,
  inject(nemesis, chance) {
    const chased = chase(nemesis, chance, {
      strike(leader) {
        nemesis.cluster.kill(leader);
        nemesis.startLater(leader, nemesis.pickDownMs(chance));
      },
    });
    return chased && `${nameOf(chased)}, ${delaySomeReplicas(nemesis, chance, chased)}`;
  },
};

/**
 * Disconnects successive leaders from the controllers until they are replaced (F6). They keep their
 * connections to followers and clients, rejoin the ISR soon, and may lead again (I22).
 */
const leaderIsolation: Fault = {
  name: "leader isolation",
  weight: 3,
  inject(nemesis, chance) {
    const { disconnectGraceMs } = nemesis.cluster.shape.controller;
    const blockMs = disconnectGraceMs + chance.pick([10, 50, 300, 1_000]);
    const chased = chase(nemesis, chance, {
      strike: (leader) => loseControllers(nemesis, leader, blockMs),
    });
    return chased && `${nameOf(chased)}, ${delaySomeReplicas(nemesis, chance, chased)}`;
  },
};

/**
 * Repeatedly disconnects only the preferred leader, so that leadership returns to the same second
 * replica (F6, F8). Its messages are delayed, so that those of one epoch arrive in the next epoch
 * that it leads (B30).
 */
const leaderFlapping: Fault = {
  name: "leader flapping",
  weight: 3,
  inject(nemesis, chance) {
    const { disconnectGraceMs } = nemesis.cluster.shape.controller;
    const blockMs = disconnectGraceMs + chance.pick([10, 50]);
    const chased = chase(nemesis, chance, {
      isSpared: ({ leader, replicas }) => leader !== replicas[0],
      strike: (leader) => loseControllers(nemesis, leader, blockMs),
    });
    if (chased === null) return null;
    const maxMs = chance.pick([300, 1_000]);
    const [, ...others] = chased.replicas;
    const links = pairs(others, chased.replicas).filter(([from, to]) => from !== to);
    delayMessages(nemesis, links, { maxMs, isResponsesOnly: true, forMs: chaseMs });
    return `${nameOf(chased)}, its other replicas up to ${maxMs} ms late`;
  },
};

/**
 * Isolates a coordinator from all other nodes, but not from clients, for long enough that
 * members commit to its successor (F6, B59).
 */
const deposition: Fault = {
  name: "coordinator deposed",
  weight: 4,
  inject(nemesis, chance) {
    const { image, network, shape } = nemesis.cluster;
    const topics = [
      offsetsTopic,
      transactionStateTopic,
      schemasTopic,
      scheduledRecordsTopic,
    ].flatMap((it) => topicByName(image, it) ?? []);
    if (topics.length === 0) return null;
    const { leader } = chance.pick(topics.flatMap((topic) => partitionsOf(topic)));
    if (leader === -1) return null;
    const others = nemesis.nodeIds.filter((id) => id !== leader);
    const blockMs = shape.controller.disconnectGraceMs + chance.pick([1_000, 2_000]);
    blockFor(nemesis, both(pairs([leader], others)), blockMs);
    for (const id of others) network.reset(leader, id);
    return `n${leader} for ${blockMs} ms`;
  },
};

function loseControllers(nemesis: Nemesis, { nodeId }: SimNode, blockMs: Millis): void {
  const { network, controllerIds } = nemesis.cluster;
  const controllers = controllerIds.filter((id) => id !== nodeId);
  blockFor(nemesis, both(pairs([nodeId], controllers)), blockMs);
  for (const id of controllers) network.reset(nodeId, id);
}

interface Chase {
  readonly strike: (leader: SimNode) => void;
  /** Returns true to skip the current leader. A preferred election may then replace it. */
  readonly isSpared?: (partition: PartitionState) => boolean;
}

/**
 * Calls `strike` on several successive leaders of one partition, each soon after its election.
 * Returns the initial state of the partition, or null if no partition has a leader.
 */
function chase(
  nemesis: Nemesis,
  chance: Chance,
  { strike, isSpared = () => false }: Chase,
): PartitionState | null {
  const first = pickPartition(nemesis, chance);
  if (first === undefined) return null;
  const { cluster } = nemesis;
  const withinMs = chance.pick([20, 100, 300, 1_000]);
  const endMs = cluster.nowMs + chaseMs;
  let strikes = chance.between(2, 6);
  let epoch = first.leaderEpoch - 1;
  const poll = (): void => {
    const now = partitionOf(cluster.image, first);
    if (now === undefined || strikes === 0 || cluster.nowMs > endMs) return;
    if (now.leader !== -1 && now.leaderEpoch > epoch && !isSpared(now)) {
      epoch = now.leaderEpoch;
      strikes -= 1;
      nemesis.later(chance.within(0, withinMs), `strikes leader ${now.leader}`, () => {
        const leader = cluster.node(now.leader);
        if (leader.isRunning) strike(leader);
      });
    } else if (now.leader !== now.replicas[0] && chance.isHit(0.2)) nemesis.topics.electPreferred();
    nemesis.later(pollMs, "polls for a new leader", poll);
  };
  poll();
  return first;
}

/** Prefers the first partition, which receives the most records. */
function pickPartition({ cluster }: Nemesis, chance: Chance): PartitionState | undefined {
  const led = topicsOf(cluster.image)
    .flatMap((topic) => partitionsOf(topic))
    .filter(({ leader }) => leader !== -1);
  return chance.isHit(0.5) || led.length === 0 ? led[0] : chance.pick(led);
}

/**
 * Usually delays some links to the replicas, each by a different amount (F8). Logs then diverge,
 * and epochs end before all replicas have learned of them.
 */
function delaySomeReplicas(nemesis: Nemesis, chance: Chance, { replicas }: PartitionState): string {
  if (chance.isHit(0.3)) return "no delays";
  const lateMs = chance.pick([30, 300, 1_000]);
  for (const link of pairs(nemesis.nodeIds, replicas)) {
    if (link[0] === link[1] || chance.isHit(0.5)) continue;
    const maxMs = chance.within(0, lateMs);
    delayMessages(nemesis, [link], { maxMs, isResponsesOnly: false, forMs: chaseMs });
  }
  return `messages up to ${lateMs} ms late`;
}

function nameOf({ partition, leader }: PartitionState): string {
  return `partition ${partition}, led by n${leader}`;
}

export const leaderFaults: readonly Fault[] = [
  leaderKills,
  leaderIsolation,
  leaderFlapping,
  deposition,
];
