/** The reasons for which TLS or SASL can keep a connection from carrying requests. */
export const securityProblems = [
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

/** A failure to open or secure a connection. Its message is a clause without any secret. */
export class ConnectError extends Error {
  override readonly name = "ConnectError";
  /** Null if the cause is the network, and not the settings of either side. */
  readonly problem: SecurityProblem | null;

  constructor(problem: SecurityProblem | null, message: string) {
    super(message);
    this.problem = problem;
  }
}

/** A client gives up on a TLS handshake or a login that takes longer than this. */
export const secureStepMsMax = 10_000;
