import type { X509Certificate } from "node:crypto";
import type { Millis } from "@sordini/base";
import type { ExpiringCertificate } from "@sordini/model/health";
import { subjectOf } from "./certificate-names.ts";
import { expiryMsOf } from "./trust.ts";

export const dayMs = 24 * 60 * 60 * 1_000;

/**
 * Returns the certificates of a `certificationPath` that are overdue for renewal at the wall-clock
 * time `nowMs`. It omits one whose overdue CA expires no later, because renewing it would not help.
 */
export function findExpiring(
  path: readonly X509Certificate[],
  nowMs: Millis,
): ExpiringCertificate[] {
  const overdue = path.filter((each) => expiryMsOf(each) - nowMs <= warningPeriodMs(each));
  return overdue
    .filter((each, index) =>
      overdue.slice(index + 1).every((issuer) => expiryMsOf(issuer) > expiryMsOf(each)),
    )
    .map((each) => ({
      subject: subjectOf(each),
      isAuthority: each !== path[0],
      expiresAt: each.validToDate.toISOString(),
      hasExpired: nowMs >= expiryMsOf(each),
    }));
}

/**
 * Returns how long before its expiry a certificate is overdue: 30 days if it lasts a year, 9 days
 * if it lasts 90, and 72 minutes if it lasts a day. Automatic renewal must come first. cert-manager
 * renews with a third of the lifetime left, and Vault's agent with only about a tenth.
 */
function warningPeriodMs(certificate: X509Certificate): Millis {
  const lifetimeMs = expiryMsOf(certificate) - certificate.validFromDate.getTime();
  return lifetimeMs < 10 * dayMs ? lifetimeMs / 20 : Math.min(lifetimeMs / 10, 30 * dayMs);
}
