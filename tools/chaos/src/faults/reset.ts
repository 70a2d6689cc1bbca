import type { FaultKind } from "./fault.ts";
import { FaultMissed, waitForEffect } from "./fault.ts";
import { pickDirections } from "./directions.ts";

const pauseMs = { min: 50, max: 1000 } as const;

/** Resets connections repeatedly, which discards the bytes in flight (F9). */
export const reset: FaultKind = {
  name: "reset",
  description: "reset connections between nodes repeatedly",
  scope: "links",
  holdMs: { min: 1000, max: 10_000 },
  needs: ["procfs"],
  prepare(context, chance) {
    const { directions, text } = pickDirections(context, chance);
    const { network } = context;
    const resets = (): number => network.trafficOf(directions).resets;
    const before = resets();
    let timer: NodeJS.Timeout | undefined;
    const resetAll = (): void => {
      for (const direction of directions) network.link(direction).reset();
      timer = setTimeout(resetAll, chance.between(pauseMs.min, pauseMs.max));
    };
    return {
      text: `reset connections ${text}`,
      nodeIds: [],
      affected: context.partitions.map(({ partition }) => partition),
      inject: () => Promise.resolve(resetAll()),
      async heal() {
        const count = await waitForEffect(before, resets);
        clearTimeout(timer);
        if (count === 0) throw new FaultMissed(`no connection was reset ${text}`);
        return `${count} resets`;
      },
    };
  },
};
