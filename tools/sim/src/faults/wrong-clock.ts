import type { Fault } from "./fault.ts";

const dayMs = 86_400_000;

/**
 * Sets the wall clock of one machine off by more than any retention time, or corrects it (I81).
 * A run has only one such machine, and the error can outlast a restart.
 */
export const wrongClock: Fault = {
  name: "wrong clock",
  weight: 3,
  inject({ cluster }, chance) {
    const nodes = [...cluster.machines.values()];
    const node = nodes.find(({ clockErrorMs }) => clockErrorMs !== null) ?? chance.pick(nodes);
    // A single broker may have no other clock to compare its own with.
    if (cluster.image.brokers.size < 2) return null;
    const days = chance.pick([30, 30, -30, -30, 0]);
    const wallOffsetMs = days * dayMs;
    node.clockErrorMs = wallOffsetMs;
    if (node.process !== null) node.process.clock = { rate: 1, wallOffsetMs };
    return `n${node.nodeId} is ${days} days off`;
  },
};
