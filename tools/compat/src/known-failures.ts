const kafkajsDoesNotRetry =
  "Sordini accepts an EndTxn on a new connection only when it is repeated (ADR 0037), and " +
  "kafkajs does not repeat it. The commit throws, and nothing is committed. Kafka accepts it.";

/** The checks that are expected to fail. A listed check that passes fails the run. */
export const knownFailures: readonly KnownFailure[] = [
  "Transaction commit on a new connection",
  "Transaction commit across a coordinator failover",
].map((check) => ({ client: "kafkajs", check, reason: kafkajsDoesNotRetry }));

export interface KnownFailure {
  readonly client: string;
  readonly check: string;
  readonly reason: string;
}
