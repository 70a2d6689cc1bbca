import type { Chance } from "@sordini/toolkit/chance";
import { type FaultKind, FaultMissed } from "./fault.ts";

/** Ends a fault, and returns the evidence that it took effect. */
export type Heal = () => string | Promise<string>;

interface ClientFaultOptions extends Pick<FaultKind, "name" | "description"> {
  /** Default: the fault ends as soon as `inject` resolves. */
  readonly holdMs?: FaultKind["holdMs"];
  readonly needs?: FaultKind["needs"];
  /** Chooses a victim among the processes that run at this moment, and starts the fault. */
  readonly inject: (chance: Chance) => Promise<Heal>;
}

/** Defines a fault of a workload's own processes, such as the members of a group. */
export function clientFault(options: ClientFaultOptions): FaultKind {
  const { name, description, holdMs = { min: 0, max: 0 }, needs = [], inject } = options;
  return {
    name,
    description,
    scope: "client",
    holdMs,
    needs,
    prepare(_context, chance) {
      let heal: Heal | undefined;
      return {
        text: description,
        nodeIds: [],
        affected: [],
        async inject() {
          heal = await inject(chance);
        },
        async heal() {
          if (heal === undefined) throw new FaultMissed(`${name} did not begin`);
          return heal();
        },
      };
    },
  };
}
