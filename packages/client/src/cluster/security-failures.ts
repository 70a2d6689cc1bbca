import type { ConnectError, SecurityProblem } from "@sordini/security";
import { AuthenticationError, ConnectionError } from "../errors.ts";

const tls = "TLS_HANDSHAKE_FAILED";
const login = "SASL_AUTHENTICATION_FAILED";
const mechanism = "UNSUPPORTED_SASL_MECHANISM";

/** The error code and the fix for each reason why a connection cannot be secured. */
const problems: Readonly<Record<SecurityProblem, readonly [AuthenticationError["code"], string]>> =
  {
    invalidTlsOptions: [tls, "check tls.cert, tls.key and tls.passphrase"],
    untrustedCertificate: [tls, "pass the certificate of the cluster's CA as tls.ca"],
    expiredCertificate: [tls, "renew the broker's certificate, or correct this machine's clock"],
    wrongHostName: [tls, "connect by one of the certificate's names, or set tls.servername"],
    rejectedByCheck: [tls, "check the broker's certificate"],
    clientCertificateMissing: [tls, "pass tls.cert and tls.key"],
    clientCertificateRejected: [tls, "pass a current tls.cert from a CA that the broker trusts"],
    tlsRequired: [tls, "pass the tls option if the listener uses TLS, or else check the port"],
    tlsUnsupported: [tls, "remove the tls option, or use the port of a TLS listener"],
    handshakeFailed: [tls, "check the listener's ssl.* settings and the broker's log"],
    saslRequired: [login, "pass the sasl option"],
    saslUnsupported: [mechanism, "remove the sasl option, or use the port of a SASL listener"],
    mechanismUnsupported: [mechanism, "set sasl.mechanism to one that the listener has enabled"],
    loginFailed: [login, "check the credentials in the sasl option"],
    secretUnavailable: [login, "check the function in the sasl or tls option"],
  };

export interface SecurityFailure {
  readonly problem: SecurityProblem;
  readonly cause: ConnectError;
  /** The broker's address. */
  readonly target: string;
  /** Whether any broker has ever responded to this client. */
  readonly hasWorked: boolean;
}

/**
 * Returns the error for a connection that could not be secured, with the cause and the fix. It is
 * final only if the client's settings have never worked, because a broker may refuse a correct
 * client while a certificate is rotated or a new password propagates. A credentials function that
 * fails says nothing about the settings, so it is always called again.
 */
export function securityError(failure: SecurityFailure): AuthenticationError | ConnectionError {
  const { problem, cause, target, hasWorked } = failure;
  const [code, fix] = problems[problem];
  const message = `${target}: ${cause.message}; ${fix}`;
  if (hasWorked || problem === "secretUnavailable") return new ConnectionError(message, { cause });
  return new AuthenticationError(code, message, { cause });
}
