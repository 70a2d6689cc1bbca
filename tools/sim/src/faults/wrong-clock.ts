import { brokersOf } from "@sordini/metadata";
import type { SimNode } from "../cluster/sim-node.ts";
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
    // A combined node that starts before every other broker has to stamp records with its own
    // clock (docs/adr/0081), so its clock falls behind only after another has confirmed it.
    const isCombined = node.roles.broker && node.roles.controller;
    if (isCombined && days < 0 && !isConfirmed(node)) return null;
    node.clockErrorMs = isCombined ? Math.max(0, wallOffsetMs) : wallOffsetMs;
    if (node.process !== null) node.process.clock = { rate: 1, wallOffsetMs };
    return `n${node.nodeId} is ${days} days off`;
  },
};

function isConfirmed({ broker }: SimNode): boolean {
  if (broker === null || broker.isClockSuspect) return false;
  return brokersOf(broker.metadata.image).filter(({ fenced }) => !fenced).length > 1;
}
