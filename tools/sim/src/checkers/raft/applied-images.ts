import type { Image } from "@sordini/metadata";
import type { Index } from "@sordini/raft";
import { InvariantViolation } from "../cluster-view.ts";
import { isSameImage } from "../image-text.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";

/** Comparing images is expensive, so they are only compared at every eighth index. */
const comparedEvery = 8;
/** Older images are dropped, because a controller that far behind receives a snapshot. */
const imagesMax = 4_096;

/**
 * Checks that controllers that have applied the same entries have the same state (I7). This catches
 * a nondeterministic replay, and a snapshot with the wrong content (B21, B25, B62). Also checks
 * that a controller has applied all entries of earlier terms before it plans commands (I12, B24).
 */
export class AppliedImages implements RaftRule {
  /** The image after each index, from the first controller that applied it. */
  readonly #images = new Map<Index, Image>();

  check({ name, core, applied, image, isActive, log, before }: ControllerObservation): void {
    if (isActive && core.role.kind === "leader" && applied < core.role.termStart) {
      const text = `${name} is active after applying ${applied} entries`;
      throw new InvariantViolation("I12", `${text}, but its term starts at ${core.role.termStart}`);
    }
    if (applied === before?.applied) return;
    const known = this.#images.get(applied);
    if (known === undefined) {
      this.#images.set(applied, image);
      this.#images.delete(applied - imagesMax);
      return;
    }
    const isLoaded = before === null || log.base > before.applied;
    if (!isLoaded && applied % comparedEvery !== 0) return;
    if (isSameImage(known, image)) return;
    throw new InvariantViolation("I7", `the image of ${name} after entry ${applied} is different`);
  }
}
