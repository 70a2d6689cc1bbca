import type { LinkConditions } from "@sordini/testing/proxies";
import type { Chance } from "@sordini/toolkit/chance";
import type { FaultKind } from "./fault.ts";
import { FaultMissed, waitForEffect } from "./fault.ts";
import { pickDirections } from "./directions.ts";

export interface SlowLinks {
  readonly name: string;
  readonly description: string;
  draw(chance: Chance): { readonly conditions: Partial<LinkConditions>; readonly text: string };
}

/** Creates a fault that delays traffic but drops none. */
export function slowLinks(options: SlowLinks): FaultKind {
  const { name, description } = options;
  return {
    name,
    description,
    scope: "links",
    needs: ["procfs"],
    holdMs: { min: 1000, max: 15_000 },
    prepare(context, chance) {
      const { directions, text: where } = pickDirections(context, chance);
      const { conditions, text: how } = options.draw(chance);
      const { network } = context;
      const delayed = (): number => network.trafficOf(directions).delayedBytes;
      const before = delayed();
      let lift: (() => void) | undefined;
      return {
        text: `${how} ${where}`,
        nodeIds: [],
        affected: context.partitions.map(({ partition }) => partition),
        inject() {
          lift = network.impose(directions, conditions);
          return Promise.resolve();
        },
        async heal() {
          const bytes = await waitForEffect(before, delayed);
          lift?.();
          if (bytes === 0) throw new FaultMissed(`nothing was delayed: ${how} ${where}`);
          return `${bytes} bytes were delayed`;
        },
      };
    },
  };
}
