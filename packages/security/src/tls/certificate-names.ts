import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import type { CertifiedNode } from "../identity.ts";

/** The attribute types that RFC 2253 names. Java writes all others as numbers. */
const keywords: ReadonlyMap<string, string> = new Map([
  ["2.5.4.3", "CN"],
  ["2.5.4.6", "C"],
  ["2.5.4.7", "L"],
  ["2.5.4.8", "ST"],
  ["2.5.4.9", "STREET"],
  ["2.5.4.10", "O"],
  ["2.5.4.11", "OU"],
  ["0.9.2342.19200300.100.1.1", "UID"],
  ["0.9.2342.19200300.100.1.25", "DC"],
]);

/** UTF8String, PrintableString, T61String, IA5String, GeneralString and BMPString. */
const stringTags: ReadonlySet<number> = new Set([0x0c, 0x13, 0x14, 0x16, 0x1b, 0x1e]);
const versionTag = 0xa0;
/** The serial number, signature algorithm, issuer and validity precede the subject (RFC 5280). */
const subjectIndex = 4;
/** Anyone can send a subject, and the time to format an object identifier in it is quadratic. */
const subjectBytesMax = 4_096;

/** One entry of Node's `subjectAltName`. A value with special characters is a JSON string. */
const alternativeName = /(?:[^,"]|"(?:[^"\\]|\\.)*")+/g;
const nodeUri = /^ ?URI:urn:sordini:(broker|controller|additional-broker):(0|[1-9]\d{0,9})$/;

/**
 * Returns the subject exactly as Java's `X500Principal.getName` does (RFC 2253), such as
 * `CN=alice,O=Acme\, Inc.,C=DE`. ACLs from Kafka contain this form, which Node's `subject` cannot
 * reproduce. Throws if the certificate is not in DER, or if its subject is longer than 4 KiB.
 */
export function subjectOf(certificate: X509Certificate): string {
  const [signed] = childrenOf(elementAt(certificate.raw, 0));
  const subject = childrenOf(signed).filter(({ tag }) => tag !== versionTag)[subjectIndex];
  if ((subject?.contents.length ?? 0) > subjectBytesMax) {
    throw new Error(`the certificate's subject is longer than ${subjectBytesMax} bytes`);
  }
  return childrenOf(subject)
    .map((relativeName) => childrenOf(relativeName).map(formatAttribute).join("+"))
    .reverse()
    .join(",");
}

/**
 * Returns the node that the certificate's `urn:sordini:ROLE:ID` URIs name, or null if they name no
 * node or more than one.
 */
export function certifiedNodeOf(certificate: X509Certificate): CertifiedNode | null {
  const ids = new Set<number>();
  const roles = new Set<CertifiedNode["roles"][number]>();
  const additionalBrokerIds: number[] = [];
  for (const name of certificate.subjectAltName?.match(alternativeName) ?? []) {
    const [, role, id] = nodeUri.exec(name) ?? [];
    if (role === "additional-broker") additionalBrokerIds.push(Number(id));
    if (role !== "broker" && role !== "controller") continue;
    ids.add(Number(id));
    roles.add(role);
  }
  const [nodeId] = ids;
  if (nodeId === undefined || ids.size > 1) return null;
  const node = { nodeId, roles: [...roles] };
  return additionalBrokerIds.length === 0 ? node : { ...node, additionalBrokerIds };
}

/** Returns whether a client that connects to a host name or IP address accepts the certificate. */
export function certifiesHost(certificate: X509Certificate, host: string): boolean {
  return (isIP(host) ? certificate.checkIP(host) : certificate.checkHost(host)) !== undefined;
}

function formatAttribute(attribute: DerElement): string {
  const [type, value] = childrenOf(attribute);
  if (type === undefined || value === undefined) throw notDer();
  const oid = formatOid(type.contents);
  const keyword = keywords.get(oid);
  if (keyword === undefined || !stringTags.has(value.tag)) {
    return `${keyword ?? oid}=#${value.encoded.toString("hex")}`;
  }
  // Java 17 and 21 decode every string type as UTF-8.
  const escaped = value.contents
    .toString("utf8")
    .replaceAll(/[,=+<>#;"\\]/g, "\\$&")
    .replaceAll("\0", "\\00")
    .replaceAll(/^[ \r]+|(?<![ \r])[ \r]+$/g, (blanks) => blanks.replaceAll(/[ \r]/g, "\\$&"));
  return `${keyword}=${escaped}`;
}

function formatOid(bytes: Buffer): string {
  const arcs: bigint[] = [];
  let arc = 0n;
  for (const byte of bytes) {
    arc = (arc << 7n) | BigInt(byte & 0x7f);
    if (byte >= 0x80) continue;
    arcs.push(arc);
    arc = 0n;
  }
  // The first number holds two arcs (X.690, section 8.19).
  const [combined = 0n, ...rest] = arcs;
  const first = combined < 80n ? combined / 40n : 2n;
  return [first, combined - 40n * first, ...rest].join(".");
}

interface DerElement {
  readonly tag: number;
  readonly contents: Buffer;
  /** The tag, the length and the contents. */
  readonly encoded: Buffer;
}

function childrenOf(parent: DerElement | undefined): DerElement[] {
  if (parent === undefined) throw notDer();
  const children: DerElement[] = [];
  for (let position = 0; position < parent.contents.length;) {
    const child = elementAt(parent.contents, position);
    children.push(child);
    position += child.encoded.length;
  }
  return children;
}

function elementAt(bytes: Buffer, position: number): DerElement {
  const first = bytes.readUInt8(position + 1);
  if (first === 0x80) throw notDer();
  const lengthBytes = first < 0x80 ? 0 : first - 0x80;
  const length = lengthBytes === 0 ? first : bytes.readUIntBE(position + 2, lengthBytes);
  const start = position + 2 + lengthBytes;
  return {
    tag: bytes.readUInt8(position),
    contents: bytes.subarray(start, start + length),
    encoded: bytes.subarray(position, start + length),
  };
}

function notDer(): Error {
  return new Error("the certificate is not in DER format");
}
