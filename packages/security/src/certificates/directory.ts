import { createPrivateKey, X509Certificate } from "node:crypto";
import { existsSync, mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { readTextFileSync } from "@sordini/platform/text";
import { writeFileAtomically } from "../atomic-file.ts";
import {
  type CertificateAndKey,
  type ClientCertificateOptions,
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
  type NodeCertificateOptions,
} from "./issue.ts";

/** Thrown if a directory's CA cannot sign. The message names the file and the fix. */
export class UnusableCaError extends Error {
  override readonly name = "UnusableCaError";
}

/** A certificate, and the absolute paths of the files that its node or client needs. */
export interface StoredCertificate extends CertificateAndKey {
  /** The key and the certificate chain, for `ssl.keystore.location` with the type PEM. */
  readonly keyStoreFile: string;
  /** The CA's certificate, for `ssl.truststore.location` with the type PEM. */
  readonly trustStoreFile: string;
  /** Whether the certificate has replaced an earlier one. */
  readonly isRenewed: boolean;
}

/**
 * A CA and its certificates on disk. Each subdirectory holds all that one node or client needs and
 * no other secret, so it can be copied or mounted as a whole. A key shares its file with its
 * certificate, so that one rename replaces both.
 *
 *     ca.crt, ca.key
 *     node-1/keystore.pem, node-1/ca.crt
 *     client-alice/keystore.pem, client-alice/ca.crt
 */
export class CertificateDirectory {
  readonly path: string;
  readonly ca: CertificateAndKey;
  /** The file with the CA's certificate. */
  readonly caFile: string;
  /** Whether `open` has created the CA. */
  readonly isCaNew: boolean;

  /**
   * Loads the directory's CA, or creates one if there is none. It never replaces a CA.
   *
   * @throws UnusableCaError if the CA is incomplete, malformed or expired.
   */
  static async open(directory: string): Promise<CertificateDirectory> {
    const path = resolve(directory);
    const files = { cert: join(path, "ca.crt"), key: join(path, "ca.key") };
    if (existsSync(files.cert) || existsSync(files.key)) {
      return new CertificateDirectory(path, readCa(files), false);
    }
    const ca = await createCa();
    mkdirSync(path, { recursive: true });
    writeFileAtomically(files.key, ca.key, { isSecret: true, mustBeNew: true });
    writeFileAtomically(files.cert, ca.cert, { isSecret: false, mustBeNew: true });
    return new CertificateDirectory(path, ca, true);
  }

  private constructor(path: string, ca: CertificateAndKey, isCaNew: boolean) {
    this.path = path;
    this.ca = ca;
    this.caFile = join(path, "ca.crt");
    this.isCaNew = isCaNew;
  }

  /** Issues or renews the certificate in `node-<id>/`. */
  async issueNode(options: NodeCertificateOptions): Promise<StoredCertificate> {
    return this.#store(`node-${options.nodeId}`, await issueNodeCertificate(this.ca, options));
  }

  /** Issues or renews the certificate in `client-<name>/`. */
  async issueClient(options: ClientCertificateOptions): Promise<StoredCertificate> {
    const subdirectory = `client-${encodeURIComponent(options.name)}`;
    return this.#store(subdirectory, await issueClientCertificate(this.ca, options));
  }

  #store(subdirectory: string, { cert, key }: CertificateAndKey): StoredCertificate {
    const keyStoreFile = join(this.path, subdirectory, "keystore.pem");
    const trustStoreFile = join(this.path, subdirectory, "ca.crt");
    const isRenewed = existsSync(keyStoreFile);
    mkdirSync(join(this.path, subdirectory), { recursive: true });
    // While a CA is being replaced, the trust store also holds the other CA, which must stay.
    const trusted = existsSync(trustStoreFile) ? readPem(trustStoreFile) : "";
    if (!trusted.includes(this.ca.cert)) {
      writeFileAtomically(trustStoreFile, this.ca.cert, { isSecret: false });
    }
    writeFileAtomically(keyStoreFile, key + cert + this.ca.cert, { isSecret: true });
    return { cert, key, keyStoreFile, trustStoreFile, isRenewed };
  }
}

/** `files` holds the paths of the CA's certificate and key. */
function readCa(files: CertificateAndKey): CertificateAndKey {
  const missing = [files.cert, files.key].find((file) => !existsSync(file));
  if (missing !== undefined) {
    throw new UnusableCaError(
      `Cannot use the existing CA: ${missing} is missing. Restore it, or choose another directory.`,
    );
  }
  const ca = { cert: readPem(files.cert), key: readPem(files.key) };
  const problem = checkCa(ca);
  if (problem === null) return ca;
  throw new UnusableCaError(
    `Cannot use the CA in ${files.cert} and ${files.key}: ${problem}. Choose another directory.`,
  );
}

function readPem(file: string): string {
  return readTextFileSync(file, { isLossy: true });
}

/** Returns the reason why a CA cannot sign, or null if it can. */
function checkCa({ cert, key }: CertificateAndKey): string | null {
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(cert);
    if (!certificate.checkPrivateKey(createPrivateKey(key))) {
      return "the key does not belong to the certificate";
    }
  } catch {
    return "they must be a certificate and an unencrypted key in PEM format";
  }
  if (!certificate.ca) return "the certificate is not a CA's";
  if (certificate.publicKey.asymmetricKeyDetails?.namedCurve !== "prime256v1") {
    return "only P-256 keys are supported";
  }
  const expiry = certificate.validToDate;
  return expiry.getTime() < Date.now() ? `it expired at ${expiry.toISOString()}` : null;
}
