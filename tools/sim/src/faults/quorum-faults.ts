import type { Millis, NodeId } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimNode } from "../cluster/sim-node.ts";
import type { Fault } from "./fault.ts";
import type { Nemesis } from "./nemesis.ts";

/**
 * Isolates the active controller, in one or both directions, while administrators send commands
 * (F5, F6). It is then replaced without knowing it, or resigns with commands in flight that its
 * successor commits.
 */
const cutOff: Fault = {
  name: "controller cut off",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, topics } = nemesis;
    const { shape, active } = cluster;
    if (active === undefined || cluster.controllerIds.length < 3) return null;
    const blocksOutbound = chance.isHit(0.3);
    const forMs = shape.raft.electionTimeoutMs.max * chance.pick([1, 2, 4]);
    void topics.createAndDelete();
    // The command may be in flight or waiting for the quorum.
    nemesis.later(chance.within(0, 8 * shape.network.latencyMs.max), "a cut", () => {
      const unblock = blockLinks(nemesis, active, { blocksInbound: true, blocksOutbound });
      nemesis.later(forMs, "controller links are unblocked", unblock);
    });
    for (let commands = chance.between(0, 2); commands > 0; commands--) {
      nemesis.later(chance.within(0, forMs), "administration", () => void topics.createAndDelete());
    }
    return `n${active.nodeId} ${blocksOutbound ? "both ways" : "inbound"} for ${forMs} ms`;
  },
};

const stormMs = 1_500;
const downMs = [1, 10, 50, 300];

/**
 * Crashes and restarts each new Raft leader (F4, F5). Some crash before their messages arrive, some
 * at their first commit, and some while followers catch up. The logs then end in entries of many
 * terms that only a few nodes hold (figure 8 of the Raft paper).
 */
const leaderCrashes: Fault = {
  name: "Raft leader crashes",
  weight: 4,
  inject(nemesis, chance) {
    const { active, controllerIds } = nemesis.cluster;
    if (active === undefined || controllerIds.length < 3) return null;
    let crashesOnCommit = false;
    nemesis.watchLeaderships(stormMs, (leader, event) => {
      if (event === "elected") {
        crashesOnCommit = chance.isHit(0.5);
        if (!crashesOnCommit) crashSoon(nemesis, leader, chance);
      } else if (crashesOnCommit) {
        crash(nemesis, leader, { afterMs: 0, blocksOutbound: false, downMs: chance.pick(downMs) });
      }
    });
    crashSoon(nemesis, active, chance);
    return `n${active.nodeId} and its successors`;
  },
};

function crashSoon(nemesis: Nemesis, leader: SimNode, chance: Chance): void {
  const { network, syncMs } = nemesis.cluster.shape;
  const afterMs = chance.within(0, 6 * network.latencyMs.max + 2 * syncMs.max);
  const blocksOutbound = chance.isHit(0.8);
  crash(nemesis, leader, { afterMs, blocksOutbound, downMs: chance.pick(downMs) });
}

function crash(
  nemesis: Nemesis,
  leader: SimNode,
  how: { readonly afterMs: Millis; readonly blocksOutbound: boolean; readonly downMs: Millis },
): void {
  const { incarnation } = leader;
  const unblock = blockLinks(nemesis, leader, {
    blocksInbound: false,
    blocksOutbound: how.blocksOutbound,
  });
  nemesis.later(how.afterMs, `n${leader.nodeId} crashes`, () => {
    if (leader.isRunning && leader.incarnation === incarnation) {
      // The reset drops the leader's last messages.
      const { network, controllerIds } = nemesis.cluster;
      for (const id of controllerIds) network.reset(leader.nodeId, id);
      nemesis.cluster.kill(leader);
      nemesis.startLater(leader, how.downMs);
    }
    unblock();
  });
}

/**
 * Blocks the links between one controller and the others. Returns a function that unblocks them.
 */
function blockLinks(
  { cluster }: Nemesis,
  { nodeId }: SimNode,
  {
    blocksInbound,
    blocksOutbound,
  }: { readonly blocksInbound: boolean; readonly blocksOutbound: boolean },
): () => void {
  const { network, controllerIds } = cluster;
  const others = controllerIds.filter((id) => id !== nodeId);
  const links = others.flatMap((other): (readonly [NodeId, NodeId])[] => [
    ...(blocksInbound ? [[other, nodeId] as const] : []),
    ...(blocksOutbound ? [[nodeId, other] as const] : []),
  ]);
  for (const [from, to] of links) network.block(from, to);
  return () => {
    for (const [from, to] of links) network.unblock(from, to);
  };
}

export const quorumFaults: readonly Fault[] = [cutOff, leaderCrashes];
