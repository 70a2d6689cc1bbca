import { X509Certificate } from "node:crypto";
import type { Millis } from "@sordini/base";
import { runtimeSupports } from "@sordini/platform";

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

/**
 * Returns the first certificate in `chain`, followed by its issuers as far as they are known. Like
 * OpenSSL, it prefers a trusted issuer to one in the chain. If a CA has been renewed with the same
 * key, the certificate that expires last counts. Unlike `trustedUntilMs`, it neither needs a
 * trusted issuer nor stops at one, because clients may have other trust stores.
 */
export function certificationPath(
  chain: readonly X509Certificate[],
  trusted: readonly X509Certificate[],
): X509Certificate[] {
  const path: X509Certificate[] = [];
  let [next] = chain;
  while (next !== undefined && path.length < chainLengthMax) {
    const subject = next;
    path.push(subject);
    if (subject.verify(subject.publicKey)) break;
    const issuerIn = (candidates: readonly X509Certificate[]) =>
      candidates
        .filter((each) => signs(each, subject))
        .sort((a, b) => expiryMsOf(b) - expiryMsOf(a))[0];
    next = issuerIn(trusted) ?? issuerIn(chain);
  }
  return path;
}

/** The object identifiers of the extended key usages (RFC 5280, section 4.2.1.12). */
const usageIds = { server: "1.3.6.1.5.5.7.3.1", client: "1.3.6.1.5.5.7.3.2" } as const;

/** Returns whether a certificate is for that side. One without extended key usages is for both. */
export function allowsUsage(certificate: X509Certificate, usage: keyof typeof usageIds): boolean {
  if (!runtimeSupports.extendedKeyUsage) return true;
  return certificate.keyUsage?.includes(usageIds[usage]) ?? true;
}

export interface RefusedVerification {
  /** The code of the last error in OpenSSL's verification. */
  readonly code: string | undefined;
  readonly trusted: readonly X509Certificate[];
  readonly usage: keyof typeof usageIds;
}

/**
 * Returns whether a certificate is valid although OpenSSL has refused it as self-signed. OpenSSL
 * does that, without checking the signature, if the certificate has no key identifiers and the same
 * subject as its CA. Kafka's guide leads to such certificates, and Java accepts them.
 */
export function isMistakenForSelfSigned(
  leaf: X509Certificate | undefined,
  { code, trusted, usage }: RefusedVerification,
): boolean {
  if (leaf === undefined || code !== "DEPTH_ZERO_SELF_SIGNED_CERT") return false;
  const now = new Date();
  const isCurrent = (each: X509Certificate) => each.validFromDate <= now && now <= each.validToDate;
  if (!isCurrent(leaf) || !allowsUsage(leaf, usage)) return false;
  const issuer = trusted.find((each) => each.ca && isCurrent(each) && signs(each, leaf));
  return issuer !== undefined && hasStrongSignature(leaf) && [leaf, issuer].every(hasStrongKey);
}

/** Matches the start of an AlgorithmIdentifier's contents, as DER in hexadecimal. */
const strongSignatures = [
  /^06092a864886f70d01010[b-e]/, // RSA with SHA-2
  /^06092a864886f70d01010a30..a0..30..06096086480165030402/, // RSA-PSS with SHA-2 or SHA-3
  /^06082a8648ce3d0403/, // ECDSA with SHA-2
  /^06096086480165030403/, // DSA with SHA-2, and NIST's later algorithms
  /^06032b657[01]/, // Ed25519 and Ed448
];

/** `verify` also accepts MD5 and SHA-1, and Node names the algorithm only since version 24.9. */
function hasStrongSignature({ raw }: X509Certificate): boolean {
  const contentsAt = (offset: number) => {
    const first = raw.readUInt8(offset + 1);
    const start = offset + 2 + Math.max(0, first - 0x80);
    const lengthBytes = first < 0x80 ? [first] : [...raw.subarray(offset + 2, start)];
    return { start, end: start + lengthBytes.reduce((sum, byte) => sum * 256 + byte, 0) };
  };
  const signedPart = contentsAt(contentsAt(0).start);
  const { start, end } = contentsAt(signedPart.end);
  return strongSignatures.some((pattern) => pattern.test(raw.toString("hex", start, end)));
}

/** Java's minimum for RSA and DSA keys. */
const modulusBitsMin = 1024;

function hasStrongKey({ publicKey }: X509Certificate): boolean {
  return (publicKey.asymmetricKeyDetails?.modulusLength ?? modulusBitsMin) >= modulusBitsMin;
}

/** Parses the certificates in a PEM text, and ignores anything else in it. */
export function certificatesOf(pem: string | undefined): X509Certificate[] {
  const blocks = pem?.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return blocks.map((block) => new X509Certificate(block));
}

/** Returns the wall-clock time at which a certificate expires. */
export function expiryMsOf(certificate: X509Certificate): Millis {
  return certificate.validToDate.getTime();
}

function signs(issuer: X509Certificate, subject: X509Certificate): boolean {
  return subject.checkIssued(issuer) && subject.verify(issuer.publicKey);
}
