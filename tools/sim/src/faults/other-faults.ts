import { clockRateMax } from "../cluster/shape.ts";
import { isSame, type Peer, type Voter } from "@sordini/raft";
import type { Fault } from "./fault.ts";
import { wrongClock } from "./wrong-clock.ts";

/** Changes the speed of a node's clock and makes its wall time jump (F17). */
const clock: Fault = {
  name: "clock",
  weight: 2,
  inject({ awake, cluster }, chance) {
    const target = awake.length === 0 ? undefined : chance.pick(awake);
    if (target?.process === undefined || target.process === null) return null;
    const rate = chance.pick([0.7, 0.95, 1, 1.05, clockRateMax]);
    const wallOffsetMs = chance.pick([0, 3_600_000, -3_600_000]);
    target.process.clock = { rate, wallOffsetMs };
    // This fault can hit most nodes, and its drift is too small for the brokers to detect.
    cluster.clockSkewMs = 3 * 3_600_000;
    return `n${target.nodeId} at ${rate}, ${wallOffsetMs} ms off`;
  },
};

/** Creates, deletes or grows a topic, elects leaders, or changes a setting (F18). */
const administration: Fault = {
  name: "administration",
  weight: 6,
  inject: ({ topics }, chance) => topics.runRandomOperation(chance),
};

/** Adds or removes a voter (F18, I10). */
const membership: Fault = {
  name: "voters",
  weight: 3,
  inject({ cluster, budget }, chance) {
    if (cluster.active === undefined || !budget.areVotersIntact) return null;
    const { voters } = cluster.voters;
    const isVoter = (peer: Peer) => voters.some((voter) => isSame(voter, peer));
    const known = cluster
      .nodes()
      .filter(({ nodeId }) => budget.isRaftIntact(nodeId))
      .flatMap((node) => node.controller?.self ?? []);
    const adds = chance.isHit(0.5) || voters.length === 1;
    const candidates: readonly Voter[] = adds ? known.filter((peer) => !isVoter(peer)) : voters;
    if (candidates.length === 0) return null;
    const { nodeId, directoryId } = chance.pick(candidates);
    if (directoryId === null) return null;
    const peer = { nodeId, directoryId };
    if (!adds && cluster.isNeededAnchor(peer.nodeId)) return null;
    cluster.changeVoters({ kind: adds ? "addVoter" : "removeVoter", peer });
    return `${adds ? "add" : "remove"} n${peer.nodeId}`;
  },
};

/**
 * Restarts a controller at another address, with its old disk or an empty one (F18). Only its own
 * settings change (docs/design/metadata-quorum.md#voters).
 */
const moved: Fault = {
  name: "controller moves",
  weight: 3,
  inject(nemesis, chance) {
    const { cluster, budget } = nemesis;
    const { anchor } = cluster;
    const { voters, isCertain } = cluster.voters;
    const isAnchored = voters.some(({ nodeId }) => nodeId === anchor.nodeId);
    if (!isCertain || !isAnchored || !budget.isRaftIntact(anchor.nodeId)) return null;
    const movable = cluster.nodes().filter((node) => node.roles.controller && node !== anchor);
    if (movable.length === 0) return null;
    const node = chance.pick(movable);
    const isReplaced = chance.isHit(0.3) && !node.roles.broker && budget.allowsRaft(node);
    cluster.kill(node);
    node.moves += 1;
    cluster.reconfigure(node);
    if (isReplaced) {
      budget.spendRaft(node);
      node.disk.replace();
    }
    nemesis.startLater(node, nemesis.pickDownMs(chance));
    const disk = isReplaced ? "a new disk" : "its disk";
    return `n${node.nodeId} to ${node.controllerAddress.host}, with ${disk}`;
  },
};

export const otherFaults: readonly Fault[] = [clock, wrongClock, administration, membership, moved];
