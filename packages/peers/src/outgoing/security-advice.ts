import { status } from "@grpc/grpc-js";
import { isStatusError, toCallError } from "../rpc/index.ts";
import type { SecurityProblem } from "@sordini/security";

const sameProtocol =
  "Give this listener the same protocol on all nodes, or change it with sordini.tls.migration.";

const adviceByProblem: Readonly<Record<SecurityProblem, string>> = {
  invalidTlsOptions: "Check this node's ssl.* settings.",
  untrustedCertificate: "Add the other node's CA to this node's trust store.",
  expiredCertificate: "Renew the other node's certificate, and check both clocks.",
  wrongHostName:
    "Add the host to the other node's certificate, or set ssl.endpoint.identification.algorithm " +
    "to an empty value.",
  rejectedByCheck: "Check the other node's certificate and address.",
  clientCertificateMissing: "Set ssl.keystore.location on this node.",
  clientCertificateRejected: "Add this node's CA to the other node's trust store.",
  tlsRequired: sameProtocol,
  tlsUnsupported: sameProtocol,
  handshakeFailed: "Give all nodes the same ssl.enabled.protocols and ssl.cipher.suites.",
  saslRequired: sameProtocol,
  saslUnsupported: sameProtocol,
  mechanismUnsupported: "Add this node's mechanism to sasl.enabled.mechanisms on the other node.",
  loginFailed: "Give all nodes the same username and password in sasl.jaas.config.",
  secretUnavailable: "Check sasl.jaas.config on this node.",
};

/**
 * Returns the fix if a call to another node failed because one of the two did not trust the other.
 * Returns null for any other failure.
 */
export function securityAdviceFor(error: Error): string | null {
  if (isStatusError(error) && error.code === status.PERMISSION_DENIED) {
    return "The other node does not accept this one as a node; the reason names the fix.";
  }
  const { securityProblem } = toCallError(error);
  return securityProblem === null ? null : adviceByProblem[securityProblem];
}

/** Describes why a call to another node failed, with the fix if the cause is TLS or SASL. */
export function describeCallFailure(error: Error): string {
  const { message, securityProblem } = toCallError(error);
  if (securityProblem === null) return message;
  return `${message.replace(/\.$/, "")}. ${adviceByProblem[securityProblem]}`;
}
