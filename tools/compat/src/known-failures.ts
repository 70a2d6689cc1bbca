/** What does not pass yet, and why. This list only gets shorter: what passes must leave it. */
export const knownFailures: readonly KnownFailure[] = [];

export interface KnownFailure {
  readonly client: string;
  readonly check: string;
  readonly why: string;
}
