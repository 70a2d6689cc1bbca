import type { Mutant } from "./mutant.ts";

/** Returns a focus in which one fault repeatedly hits the cluster that the README recommends. */
export function electionFocus(fault: string): NonNullable<Mutant["focus"]> {
  const shape = { controllers: 1, combined: false, spareControllers: 0, minInsync: 2, thinkMs: 20 };
  return { shape, faults: [fault], intervalMs: 300 };
}
