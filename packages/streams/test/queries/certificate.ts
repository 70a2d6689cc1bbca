import { generateKeyPairSync, sign, X509Certificate } from "node:crypto";

const hex = (text: string) => Buffer.from(text, "hex");

/** Encodes a DER element of fewer than 256 bytes. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat(parts);
  const length = body.length < 128 ? [body.length] : [0x81, body.length];
  return Buffer.concat([Buffer.from([tag, ...length]), body]);
}

const sequence = (...parts: readonly Buffer[]) => der(0x30, ...parts);

/** Creates a self-signed certificate for "localhost" (RFC 5280, section 4.1), in PEM format. */
export function selfSignedCertificate(): { readonly cert: string; readonly key: string } {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const ed25519 = sequence(hex("06032b6570"));
  const commonName = sequence(hex("0603550403"), der(0x0c, Buffer.from("localhost")));
  const name = sequence(der(0x31, commonName));
  const times = ["200101000000Z", "491231000000Z"].map((time) => der(0x17, Buffer.from(time)));
  const serialNumber = hex("020101");
  const subjectKey = publicKey.export({ type: "spki", format: "der" });
  const signed = sequence(serialNumber, ed25519, name, sequence(...times), name, subjectKey);
  const signature = der(0x03, hex("00"), sign(null, signed, privateKey));
  return {
    cert: new X509Certificate(sequence(signed, ed25519, signature)).toString(),
    key: privateKey.export({ type: "pkcs8", format: "pem" }),
  };
}
