/** The checks that are expected to fail. A listed check that passes fails the run. */
export const knownFailures: readonly KnownFailure[] = [];

export interface KnownFailure {
  readonly client: string;
  readonly check: string;
  readonly reason: string;
}
