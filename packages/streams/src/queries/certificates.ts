// Bun and Deno have no TLS with a pre-shared key. Each instance therefore derives a
// certificate authority from the app's key, issues itself a certificate (RFC 5280), and trusts only
// that authority. Node cannot write certificates, and these two are too simple to need a library.

import {
  createECDH,
  createHmac,
  createPrivateKey,
  createPublicKey,
  type KeyObject,
  sign,
} from "node:crypto";

/** The name in every instance's certificate. No public authority may issue it (RFC 2606). */
export const serverName = "sordini-streams.invalid";

/** The TLS options of both sides, as PEM. */
export interface Certificates {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

const tags = { bits: 3, octets: 4, utf8: 12, utcTime: 23, time: 24, set: 0x31, dnsName: 0x82 };
const extensionsTag = 0xa3;

/** The constant parts of a certificate, in DER. */
const version3 = hex("a003020102");
const ecdsaWithSha256 = hex("300a06082a8648ce3d040302");
const commonNameId = hex("0603550403");
const alternativeNameId = hex("0603551d11");
const isAuthorityExtension = hex("300f0603551d130101ff040530030101ff");
/** The certificates are always valid, so that a wrong clock cannot stop queries. */
const validity = sequence(
  der(tags.utcTime, Buffer.from("700101000000Z")),
  der(tags.time, Buffer.from("99991231235959Z")),
);

/** Returns certificates that are trusted by exactly the instances that have the same `appKey`. */
export function deriveCertificates(appKey: Buffer): Certificates {
  const authority = {
    name: "Sordini Streams",
    serialNumber: hex("020101"),
    key: derivePrivateKey(appKey, "authority"),
    extension: isAuthorityExtension,
  };
  const names = sequence(der(tags.dnsName, Buffer.from(serverName)));
  const instance = {
    name: serverName,
    serialNumber: hex("020102"),
    key: derivePrivateKey(appKey, "instance"),
    extension: sequence(alternativeNameId, der(tags.octets, names)),
  };
  return {
    ca: issue({ subject: authority, issuer: authority }),
    cert: issue({ subject: instance, issuer: authority }),
    key: instance.key.export({ type: "pkcs8", format: "pem" }),
  };
}

function derivePrivateKey(appKey: Buffer, purpose: string): KeyObject {
  const scalar = createHmac("sha256", appKey).update(purpose).digest();
  // A private key must be smaller than the order of the curve.
  scalar.writeUInt8(scalar.readUInt8() & 0x7f);
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(scalar);
  const point = curve.getPublicKey();
  const x = point.toString("base64url", 1, 33);
  const y = point.toString("base64url", 33);
  const d = scalar.toString("base64url");
  return createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x, y, d } });
}

interface Party {
  readonly name: string;
  readonly serialNumber: Buffer;
  readonly key: KeyObject;
  readonly extension: Buffer;
}

function issue({ subject, issuer }: { subject: Party; issuer: Party }): string {
  const content = sequence(
    version3,
    subject.serialNumber,
    ecdsaWithSha256,
    nameOf(issuer),
    validity,
    nameOf(subject),
    createPublicKey(subject.key).export({ type: "spki", format: "der" }),
    der(extensionsTag, sequence(subject.extension)),
  );
  const signature = der(tags.bits, Buffer.of(0), sign("sha256", content, issuer.key));
  const base64 = sequence(content, ecdsaWithSha256, signature).toString("base64");
  const lines = base64.replaceAll(/.{1,64}/g, "$&\n");
  return `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`;
}

function nameOf({ name }: Party): Buffer {
  return sequence(der(tags.set, sequence(commonNameId, der(tags.utf8, Buffer.from(name)))));
}

function sequence(...parts: Buffer[]): Buffer {
  return der(0x30, ...parts);
}

/** Encodes a value of less than 64 KiB. */
function der(tag: number, ...parts: Buffer[]): Buffer {
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  const longForm = length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 128 ? [length] : longForm)), ...parts]);
}

function hex(text: string): Buffer {
  return Buffer.from(text, "hex");
}
