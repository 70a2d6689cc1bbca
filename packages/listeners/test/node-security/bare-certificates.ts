// @peculiar/x509 needs the reflection API while it loads, so this import must come first.
import "reflect-metadata";
import { createPrivateKey, KeyObject, webcrypto } from "node:crypto";
import * as x509 from "@peculiar/x509";
import type { CertificateAndKey } from "@sordini/security/certificates";

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };

interface BareOptions {
  /** Default: the CA's own subject. */
  readonly subject?: string;
  readonly usage?: "serverAuth" | "clientAuth" | "codeSigning";
  readonly notAfter?: Date;
  readonly hash?: string;
}

/** Issues a certificate for 127.0.0.1 without key identifiers, as Kafka's guide does. */
export async function bareCertificate(
  ca: CertificateAndKey,
  {
    subject,
    usage,
    hash = "SHA-256",
    notAfter = new Date(Date.now() + 86_400_000),
  }: BareOptions = {},
): Promise<CertificateAndKey> {
  const issuer = new x509.X509Certificate(ca.cert).subjectName;
  const caKey = createPrivateKey(ca.key).export({ type: "pkcs8", format: "der" });
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: subject ?? issuer,
    issuer,
    publicKey: keys.publicKey,
    signingKey: await webcrypto.subtle.importKey("pkcs8", caKey, algorithm, false, ["sign"]),
    signingAlgorithm: { ...algorithm, hash },
    notBefore: new Date(Date.now() - 3_600_000),
    notAfter,
    extensions: [
      new x509.SubjectAlternativeNameExtension([{ type: "ip", value: "127.0.0.1" }]),
      ...(usage ? [new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage[usage]])] : []),
    ],
  });
  return {
    cert: `${certificate.toString("pem")}\n`,
    key: KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" }),
  };
}
