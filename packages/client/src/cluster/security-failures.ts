import type { Clock, Millis } from "@sordini/base";
import type { ConnectError, SecurityProblem } from "@sordini/security";
import { AuthenticationError } from "../errors.ts";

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
    secretUnavailable: [login, "check the function in the sasl option"],
  };

/** Returns one sentence with the cause and the fix. `target` is the broker's address. */
export function describeProblem(problem: SecurityProblem, cause: Error, target: string): string {
  return `${target}: ${cause.message}; ${problems[problem][1]}`;
}

export interface SecurityFailuresOptions {
  readonly clock: Clock;
  /** The broker's address. */
  readonly target: string;
  /** Returns how long failures may continue before they are final. */
  readonly toleranceMs: () => number;
}

/**
 * Decides when the TLS or SASL failures of one connection stop being retried. A broker may refuse
 * a correct client for a moment, while a certificate is rotated or a new password propagates.
 */
export class SecurityFailures {
  readonly #options: SecurityFailuresOptions;
  #series: { readonly firstMs: Millis; lastMs: Millis } | null = null;

  constructor(options: SecurityFailuresOptions) {
    this.#options = options;
  }

  /** Records that the broker has responded on this connection. */
  clear(): void {
    this.#series = null;
  }

  /** Records a failure. Returns AuthenticationError if it is final, and otherwise `error`. */
  record(error: ConnectError): ConnectError | AuthenticationError {
    const { problem } = error;
    if (problem === null) return error;
    const { clock, target } = this.#options;
    const toleranceMs = this.#options.toleranceMs();
    const now = clock.monotonicMs();
    // Two failures with a long pause between them do not show that the problem has lasted.
    if (this.#series === null || now - this.#series.lastMs > toleranceMs / 2) {
      this.#series = { firstMs: now, lastMs: now };
    }
    this.#series.lastMs = now;
    if (now - this.#series.firstMs < toleranceMs) return error;
    const message = describeProblem(problem, error, target);
    return new AuthenticationError(problems[problem][0], message, { cause: error });
  }
}
