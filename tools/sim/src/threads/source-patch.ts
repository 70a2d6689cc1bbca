/** The source edits of a mutant, which a worker thread applies while it loads modules. */
export interface SourcePatch {
  /** The name of the mutant, which is also that of its file in mutants/planted/. */
  readonly name: string;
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
export function mutate(mutant: SourcePatch, file: string, source: string): string {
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
export function filesOf({ edits }: SourcePatch): readonly string[] {
  return [...new Set(edits.map(({ file }) => file))];
}
