import { SordiniError } from "../errors.ts";

/** Collects the reasons for missing values, and keeps only the first error of each kind. */
export class Warnings {
  readonly #sentences = new Map<string, string>();

  get sentences(): string[] {
    return [...this.#sentences.values()];
  }

  /** Records the sentence `consequence: message`, unless `error` is null. */
  add(consequence: string, error: SordiniError | null): void {
    const key = `${consequence} ${error?.code}`;
    if (error === null || this.#sentences.has(key)) return;
    this.#sentences.set(key, `${consequence}: ${error.message}`);
  }

  /** Returns the value, or null if it is an error, which is then recorded. */
  valueOrNull<T>(value: T | SordiniError, consequence: string): T | null {
    if (!(value instanceof SordiniError)) return value;
    this.add(consequence, value);
    return null;
  }
}
