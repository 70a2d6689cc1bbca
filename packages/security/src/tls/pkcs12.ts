// This module calls node-forge directly. jks-js wraps it too, but fails on an entry without an
// alias, which is what OpenSSL writes by default. Node's `pfx` option reads no trust stores.

// @ts-expect-error node-forge has no types. `Forge` describes the parts that are used here.
import untypedForge from "node-forge";

interface Forge {
  readonly asn1: {
    fromDer(binary: string): object;
    toDer(value: object): { getBytes(): string };
  };
  readonly pkcs12: {
    pkcs12FromAsn1(value: object, password: string): { safeContents: { safeBags: SafeBag[] }[] };
  };
  readonly pki: {
    readonly oids: { readonly certBag: string };
    certificateToAsn1(certificate: object): object;
    privateKeyToAsn1(key: object): object;
    wrapRsaPrivateKey(key: object): object;
  };
}

/** node-forge parses only RSA keys and their certificates. It leaves all others in `asn1`. */
interface SafeBag {
  readonly type: string;
  readonly key?: object | null;
  readonly cert?: object | null;
  readonly asn1: object;
}

const { asn1, pkcs12, pki } = untypedForge as Forge;

/** Returns the certificates and the PKCS#8 keys of a PKCS#12 store, in DER. Throws if it cannot. */
export function decodePkcs12(
  bytes: Buffer,
  password: string,
): { readonly certificates: Buffer[]; readonly keys: Buffer[] } {
  const store = pkcs12.pkcs12FromAsn1(asn1.fromDer(bytes.toString("latin1")), password);
  const certificates: Buffer[] = [];
  const keys: Buffer[] = [];
  for (const bag of store.safeContents.flatMap(({ safeBags }) => safeBags)) {
    if (bag.type === pki.oids.certBag) {
      certificates.push(toDer(bag.cert ? pki.certificateToAsn1(bag.cert) : bag.asn1));
    } else {
      keys.push(toDer(bag.key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(bag.key)) : bag.asn1));
    }
  }
  return { certificates, keys };
}

function toDer(value: object): Buffer {
  return Buffer.from(asn1.toDer(value).getBytes(), "latin1");
}
