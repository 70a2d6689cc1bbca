interface KnownFailure {
  /** Matches the names of checks, which have the form `EXAMPLE: WRITER -> READER`. */
  readonly checks: RegExp;
  readonly error: RegExp;
  readonly reason: string;
}

/** The pairs of clients that disagree about the wire format, whichever registry they use. */
export const knownFailures: readonly KnownFailure[] = [
  {
    checks: /guid-header: .* -> kafkajs$/,
    error: /magic byte/,
    reason: "kafkajs's client does not read headers.",
  },
  {
    checks: /protobuf-nested.*: kafkajs -> sordini$/,
    error: /shop\.Refund/,
    reason: "kafkajs's client writes no message indexes, which implies the file's first message.",
  },
  {
    checks: /protobuf-.*: kafkajs -> confluent-/,
    error: /index/i,
    reason: "kafkajs's client writes no message indexes.",
  },
  {
    checks: /protobuf-nested.*: (sordini|confluent-.*) -> kafkajs$/,
    error: /wire type|tag|deep-equal/,
    reason: "kafkajs's client takes the message indexes for a part of the message.",
  },
  {
    checks: /after-map: confluent-(python|java) -> confluent-javascript$/,
    error: /message index 2 out of range/,
    reason: "Confluent's JavaScript client does not count a map's entry type among the messages.",
  },
  {
    checks: /after-map: confluent-javascript -> (sordini|confluent-java(-.*)?)$/,
    error: /Gift|deep-equal/,
    reason: "Confluent's JavaScript client registers a map's entry type, but does not count it.",
  },
];
