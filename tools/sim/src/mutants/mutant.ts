import type { Focus } from "../run/focus.ts";
import type { ProfileName } from "../run/profiles.ts";
import type { SourcePatch } from "../threads/source-patch.ts";

/**
 * A bug that is planted on purpose, to test whether the simulator finds it. The production code is
 * not changed on disk: the edits are applied while its modules load (threads/plant.ts).
 */
export interface Mutant extends SourcePatch {
  /** A sentence that describes the bug. */
  readonly what: string;
  /** The invariants that it violates and the known bugs that it repeats (docs/invariants.md). */
  readonly breaks: readonly string[];
  /** What a scenario needs to expose the bug. It makes the search much cheaper. */
  readonly focus?: Focus;
  /** The profile whose scenarios are searched if there is no focus. `--profile` sets it. */
  readonly profile?: ProfileName | undefined;
  /** Replaces `Scenario.storeAccident` in every seed of the profile `restore`. */
  readonly storeAccident?: string;
}
