// @peculiar/x509 needs the reflection API while it loads, so this import must come first.
import "reflect-metadata";
import { createPrivateKey, KeyObject, randomBytes, webcrypto } from "node:crypto";
import { isIP } from "node:net";
import * as x509 from "@peculiar/x509";
import type { CertifiedNode } from "../identity.ts";

/** A certificate and its unencrypted PKCS#8 key, both in PEM format, as `node:tls` takes them. */
export interface CertificateAndKey {
  readonly cert: string;
  readonly key: string;
}

export interface CertificateOptions {
  /**
   * Replaces the default subject. The attributes are in the certificate's order, which is the
   * reverse of a principal's: `O=Acme, CN=alice` becomes `User:CN=alice,O=Acme`.
   */
  readonly subject?: string | undefined;
  /** Default: an hour ago, so that a machine whose clock is behind accepts the certificate. */
  readonly notBefore?: Date | undefined;
  /** Default: ten years from now for a CA, and one year from now for other certificates. */
  readonly notAfter?: Date | undefined;
}

export interface NodeCertificateOptions extends CertificateOptions {
  readonly nodeId: number;
  /** Default: both roles. With no roles, the certificate is a server's that names no node. */
  readonly roles?: CertifiedNode["roles"] | undefined;
  /** The other brokers that the node's server runs, which share its certificate. */
  readonly additionalBrokerIds?: readonly number[] | undefined;
  /** The DNS names and IP addresses by which clients and other nodes reach the node. */
  readonly hosts: readonly string[];
}

export interface ClientCertificateOptions extends CertificateOptions {
  /** The common name. By default, the client's principal is `User:CN=<name>`. */
  readonly name: string;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const hourMs = 3_600_000;
const yearMs = 365 * 24 * hourMs;

/** Creates a self-signed CA. Its default name is unique, so that two CAs are easy to tell apart. */
export async function createCa(options: CertificateOptions = {}): Promise<CertificateAndKey> {
  const keys = await generateKeys();
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: options.subject ?? commonName(`Sordini CA ${randomBytes(4).toString("hex")}`),
    keys,
    signingAlgorithm: algorithm,
    ...validity(options, 10 * yearMs),
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  });
  return toPem(certificate, keys.privateKey);
}

/**
 * Issues the certificate with which a node both accepts and opens connections. Its default subject
 * is `CN=node-<id>`, and it has one URI `urn:sordini:ROLE:ID` for each role.
 *
 * @throws If the CA's key is not a P-256 key.
 */
export function issueNodeCertificate(
  ca: CertificateAndKey,
  options: NodeCertificateOptions,
): Promise<CertificateAndKey> {
  const { nodeId, hosts, roles = ["broker", "controller"] } = options;
  const names: x509.JsonGeneralName[] = [];
  for (const host of hosts) names.push({ type: isIP(host) === 0 ? "dns" : "ip", value: host });
  for (const role of roles) names.push({ type: "url", value: `urn:sordini:${role}:${nodeId}` });
  for (const id of options.additionalBrokerIds ?? []) {
    names.push({ type: "url", value: `urn:sordini:additional-broker:${id}` });
  }
  const { serverAuth, clientAuth } = x509.ExtendedKeyUsage;
  const extensions: x509.Extension[] = [
    new x509.ExtendedKeyUsageExtension([serverAuth, clientAuth]),
  ];
  if (names.length > 0) extensions.push(new x509.SubjectAlternativeNameExtension(names));
  return issue(ca, { ...options, name: `node-${nodeId}` }, extensions);
}

/**
 * Issues a client's certificate. It lacks the serverAuth usage, so it can never pose as a server.
 *
 * @throws If the CA's key is not a P-256 key.
 */
export function issueClientCertificate(
  ca: CertificateAndKey,
  options: ClientCertificateOptions,
): Promise<CertificateAndKey> {
  const usage = new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.clientAuth]);
  return issue(ca, options, [usage]);
}

async function issue(
  ca: CertificateAndKey,
  options: CertificateOptions & { readonly name: string },
  extensions: readonly x509.Extension[],
): Promise<CertificateAndKey> {
  const issuer = new x509.X509Certificate(ca.cert);
  const caKey = createPrivateKey(ca.key).export({ type: "pkcs8", format: "der" });
  const keys = await generateKeys();
  const certificate = await x509.X509CertificateGenerator.create({
    subject: options.subject ?? commonName(options.name),
    issuer: issuer.subjectName,
    publicKey: keys.publicKey,
    signingKey: await webcrypto.subtle.importKey("pkcs8", caKey, algorithm, false, ["sign"]),
    signingAlgorithm: algorithm,
    ...validity(options, yearMs),
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(issuer.publicKey),
      ...extensions,
    ],
  });
  return toPem(certificate, keys.privateKey);
}

function generateKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
}

/** Builds a subject without parsing the name, which may contain commas or start with `#`. */
function commonName(name: string): x509.Name {
  return new x509.Name([{ CN: [{ utf8String: name }] }]);
}

function validity({ notBefore, notAfter }: CertificateOptions, defaultLifetimeMs: number) {
  const now = Date.now();
  // If only an expiry in the past is given, the certificate must still start before it ends.
  const defaultStart = Math.min(now, notAfter?.getTime() ?? now) - hourMs;
  return {
    notBefore: notBefore ?? new Date(defaultStart),
    notAfter: notAfter ?? new Date(now + defaultLifetimeMs),
  };
}

function toPem(certificate: x509.X509Certificate, key: webcrypto.CryptoKey): CertificateAndKey {
  return {
    cert: `${certificate.toString("pem")}\n`,
    key: KeyObject.from(key).export({ type: "pkcs8", format: "pem" }),
  };
}
