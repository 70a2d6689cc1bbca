import type { Focus } from "../run/focus.ts";

/**
 * A bug that is planted on purpose, to test whether the simulator finds it. The production code is
 * not changed on disk: the edits are applied while its modules load (plant.ts).
 */
export interface Mutant {
  /** The name, which is also that of its file in planted/. */
  readonly name: string;
  /** A sentence that describes the bug. */
  readonly what: string;
  /** The invariants that it violates and the known bugs that it repeats (docs/invariants.md). */
  readonly breaks: readonly string[];
  /** What a scenario needs to expose the bug. Only bugs that are rarely hit have one. */
  readonly focus?: Focus;
  readonly edits: readonly Edit[];
}

export interface Edit {
  /** The path relative to the root of the repository. */
  readonly file: string;
  /** Text that occurs exactly once in the file. Keep it short, so that it survives refactoring. */
  readonly fragment: string;
  readonly replacement: string;
}

/** A fragment no longer matches the source, so the mutant has to be updated. */
export class StaleMutantError extends Error {
  override readonly name = "StaleMutantError";
}

/**
 * Applies the mutant's edits to the source of `file`. Throws StaleMutantError if a fragment does
 * not occur exactly once.
 */
export function mutate(mutant: Mutant, file: string, source: string): string {
  let mutated = source;
  for (const edit of mutant.edits) {
    if (edit.file !== file) continue;
    const count = mutated.split(edit.fragment).length - 1;
    if (count !== 1) {
      throw new StaleMutantError(
        `mutant ${mutant.name}: ${JSON.stringify(edit.fragment)} occurs ${count} times in ` +
          `${file}, expected once; update the fragment`,
      );
    }
    // A function is used because "$" is special in a replacement string.
    mutated = mutated.replace(edit.fragment, () => edit.replacement);
  }
  return mutated;
}

/** Returns the distinct files that the mutant changes. */
export function filesOf({ edits }: Mutant): readonly string[] {
  return [...new Set(edits.map(({ file }) => file))];
}
