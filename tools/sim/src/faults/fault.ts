import type { Millis } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { Nemesis } from "./nemesis.ts";

/** One kind of fault. */
export interface Fault {
  readonly name: string;
  /** The relative frequency with which the fault is drawn. */
  readonly weight: number;
  /**
   * Injects the fault now, and schedules its end if it is temporary. Returns a short description,
   * or null if the fault is not applicable at the moment.
   */
  inject(nemesis: Nemesis, chance: Chance): string | null;
}

/** A scheduled fault. Its seed determines the details when it is injected. */
export interface Action {
  readonly atMs: Millis;
  readonly fault: string;
  readonly seed: number;
}
