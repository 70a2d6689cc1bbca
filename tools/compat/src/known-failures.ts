/** The checks that are expected to fail. A listed check that passes fails the run. */
export const knownFailures: readonly KnownFailure[] = [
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
