import { assert } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { SystemFault } from "../disks/system-faults.ts";
import { clockErrorDays, clockErrors } from "./clock-errors.ts";
import { type FaultKind, FaultMissed, waitForEffect } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

export const hungDisk = degradedNode({
  name: "hung-disk",
  description: "block every write and sync of one node",
  draw: () => ({ text: "hang the disk", isHung: true }),
});

export const slowDisk = degradedNode({
  name: "slow-disk",
  description: "delay every sync of one node by up to 2 s",
  draw(chance) {
    const syncDelayMs = chance.pick([200, 700, 2000]);
    return { text: `add ${syncDelayMs} ms to the syncs`, syncDelayMs };
  },
});

export const wrongClock = degradedNode({
  name: "wrong-clock",
  description: "set the wall clock of one node 30 days ahead or behind",
  draw(chance) {
    const days = chance.pick([clockErrorDays, -clockErrorDays]);
    return { text: `add ${days} days to the clock`, clockOffsetSeconds: days * 86_400 };
  },
});

interface DegradedNodeOptions extends Pick<FaultKind, "name" | "description"> {
  readonly draw: (chance: Chance) => SystemFault & { readonly text: string };
}

/** Defines a fault of a node that keeps running and sending heartbeats. */
function degradedNode({ name, description, draw }: DegradedNodeOptions): FaultKind {
  return {
    name,
    description,
    scope: "node",
    holdMs: { min: 2000, max: 15_000 },
    needs: ["preload"],
    prepare(context, chance) {
      const { system } = context;
      assert(system !== null, "the environment provides what a fault needs");
      const { nodeId, chosenAs } = pickVictim(context, chance);
      const node = context.cluster.node(nodeId);
      const fault = draw(chance);
      let endClockError: (() => void) | undefined;
      return {
        text: `${fault.text} of node ${nodeId} (${chosenAs})`,
        nodeIds: [nodeId],
        affected: affectedBy([nodeId], context.partitions),
        inject() {
          if (fault.clockOffsetSeconds) endClockError = clockErrors.begin();
          system.begin(node, fault);
          return Promise.resolve();
        },
        async heal() {
          const count = await waitForEffect(0, () => system.affectedCalls(node));
          system.end(node);
          endClockError?.();
          if (count === 0) throw new FaultMissed(`no system call of node ${nodeId} was affected`);
          return `${count} system calls were affected`;
        },
      };
    },
  };
}
