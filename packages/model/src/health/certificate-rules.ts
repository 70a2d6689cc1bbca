import type { NodeCertificates } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { listed, nodes, sampleOf } from "./wording.ts";

const renewCertificate =
  "Renew each node's certificate at its issuer, and replace the node's key store. If Sordini " +
  "created it, repeat `sordini certs create DIRECTORY --node ID=HOSTS` with the same directory " +
  "and options, including each `--client`, and copy each new keystore.pem over the old one.";

const replaceAuthority =
  "To replace a CA, get new certificates from your issuer, or with `sordini certs create " +
  "NEW_DIRECTORY --node ID=HOSTS`. Then finish each step on all nodes and clients before the " +
  "next: add the new CA to the trust stores, replace the key stores, and remove the old CA.";

/** Lists the expiring certificates, earliest first. One that several nodes share appears once. */
export function checkCertificates(reports: readonly NodeCertificates[]): Finding[] {
  const uses = reports
    .flatMap(({ nodeId, expiringCertificates = [] }) =>
      expiringCertificates.map((certificate) => ({ ...certificate, nodeId })),
    )
    .sort((a, b) => Number(a.expiresAt > b.expiresAt) - Number(a.expiresAt < b.expiresAt));
  const byText = Map.groupBy(uses, ({ subject, isAuthority, expiresAt, hasExpired }) => {
    const kind = isAuthority ? "CA certificate" : "certificate";
    return `the ${kind} "${subject}" ${hasExpired ? "expired" : "expires"} at ${expiresAt}`;
  });
  const sample = sampleOf(
    [...byText].map(([text, shared]) => {
      const nodeIds = shared.map(({ nodeId }) => nodeId);
      return `${text} (${nodes("node", nodeIds)})`;
    }),
  );
  const repairs = new Set(
    uses.map(({ isAuthority }) => (isAuthority ? replaceAuthority : renewCertificate)),
  );
  return finding("certificates-expiring", sample, {
    message: `${listed(sample)}. TLS connections fail from then on.`,
    advice: `${[...repairs].join(" ")} The nodes reload these files without a restart.`,
  });
}
