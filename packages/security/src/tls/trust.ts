import type { X509Certificate } from "node:crypto";
import type { Millis } from "@sordini/base";

/** Bounds the signatures that one chain can make this module verify. */
const chainLengthMax = 8;

/**
 * Returns the wall-clock time until which the `trusted` certificates vouch for the first one in
 * `chain`, or null if they do not. That is the earliest expiry on the path between them.
 *
 * This does not replace OpenSSL's verification during the handshake. It tells when a chain that
 * has passed that verification stops being valid, which OpenSSL cannot be asked.
 */
export function trustedUntilMs(
  chain: readonly X509Certificate[],
  trusted: readonly X509Certificate[],
): Millis | null {
  const unused = new Set(chain.slice(0, chainLengthMax));
  let untilMs = Number.POSITIVE_INFINITY;
  let [next] = chain;
  while (next !== undefined) {
    const subject = next;
    unused.delete(subject);
    untilMs = Math.min(untilMs, expiryMsOf(subject));
    const anchors = trusted.filter((each) => each.raw.equals(subject.raw) || signs(each, subject));
    if (anchors.length > 0) return Math.min(untilMs, Math.max(...anchors.map(expiryMsOf)));
    next = [...unused].find((each) => each.ca && signs(each, subject));
  }
  return null;
}

/** Returns the wall-clock time at which a certificate expires. */
export function expiryMsOf(certificate: X509Certificate): Millis {
  return certificate.validToDate.getTime();
}

function signs(issuer: X509Certificate, subject: X509Certificate): boolean {
  return subject.checkIssued(issuer) && subject.verify(issuer.publicKey);
}
