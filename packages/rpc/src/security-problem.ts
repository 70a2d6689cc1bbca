import { Metadata, type StatusObject, status } from "@grpc/grpc-js";

/** The reasons for which TLS or SASL can keep a connection from carrying calls. */
const securityProblems = [
  "invalidTlsOptions",
  "untrustedCertificate",
  "expiredCertificate",
  "wrongHostName",
  "rejectedByCheck",
  "clientCertificateMissing",
  "clientCertificateRejected",
  "tlsRequired",
  "tlsUnsupported",
  "handshakeFailed",
  "saslRequired",
  "saslUnsupported",
  "mechanismUnsupported",
  "loginFailed",
  "secretUnavailable",
] as const;

export type SecurityProblem = (typeof securityProblems)[number];

/** A failure to secure a connection. Its message is a clause that never contains a secret. */
export class ConnectError extends Error {
  override readonly name = "ConnectError";
  /** Null if the cause is the network, and not the settings of either side. */
  readonly problem: SecurityProblem | null;

  constructor(problem: SecurityProblem | null, message: string) {
    super(message);
    this.problem = problem;
  }
}

// A channel replaces the status of a call that it never sent with one that carries this trailer.
const notSentKey = "sordini-not-sent";

/** Returns the status of a call that was not sent because of `error`. */
export function notSentStatus({ problem, message }: ConnectError): StatusObject {
  const metadata = new Metadata();
  metadata.set(notSentKey, problem ?? "network");
  return { code: status.UNAVAILABLE, details: message, metadata };
}

/** The inverse of `notSentStatus`. Returns null for any other status. */
export function notSentReasonOf(
  metadata: Metadata | undefined,
): SecurityProblem | "network" | null {
  const [reason] = metadata?.get(notSentKey) ?? [];
  if (reason === undefined) return null;
  return securityProblems.find((problem) => problem === reason) ?? "network";
}
