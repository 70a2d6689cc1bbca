const kafkajsDoesNotRetry =
  "Sordini accepts an EndTxn on a new connection only when it is repeated (ADR 0037), and " +
  "kafkajs does not repeat it. The commit throws, and nothing is committed. Kafka accepts it.";

/** The checks that are expected to fail. A listed check that passes fails the run. */
export const knownFailures: readonly KnownFailure[] = [
  {
    client: "kafkajs",
    check: "Transaction commit on a new connection",
    reason: kafkajsDoesNotRetry,
  },
  {
    client: "kafkajs",
    check: "Transaction commit across a coordinator failover",
    reason: kafkajsDoesNotRetry,
  },
  {
    client: "kafka-python",
    check: "Transaction commit across a coordinator failover",
    reason:
      "The client discards its EndTxn when the coordinator refuses the connection, and the " +
      "commit never returns. The same happens with Kafka.",
  },
];

export interface KnownFailure {
  readonly client: string;
  readonly check: string;
  readonly reason: string;
}
