import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { decodeText } from "@sordini/platform/text";
import type { SecuritySettings } from "../settings.ts";
import { nonEmpty, TlsConfigError } from "./settings.ts";

/** A key store or trust store that has been read, but not parsed. */
export interface StoreSource {
  readonly kind: "keystore" | "truststore";
  /** The file and its setting, or only the setting if the store is inline. */
  readonly name: string;
  readonly bytes: Buffer;
}

export interface StoreContents {
  /** The first private key of a key store. The keys in a trust store are ignored. */
  readonly key: KeyObject | null;
  readonly certificates: readonly X509Certificate[];
}

const jksMagic = "feedfeed";
/** PKCS#12 starts with an ASN.1 sequence whose first element is the version, 3. */
const pkcs12Start = /^30(..){1,5}020103/;
const pemBlock = /-----BEGIN ([A-Z\d ]+)-----(.*?)-----END \1-----/gs;

/**
 * Parses a store in PEM, PKCS#12 or JKS format. The contents decide the format, and
 * `ssl.keystore.type` does not, because many files named `.jks` are PKCS#12. Throws TlsConfigError.
 */
export async function parseStore(
  source: StoreSource,
  settings: SecuritySettings,
): Promise<StoreContents> {
  const start = source.bytes.toString("hex", 0, 16);
  try {
    if (start.startsWith(jksMagic)) return await parseJks(source, settings);
    if (pkcs12Start.test(start)) return await parsePkcs12(source, settings);
    return parsePem(source, settings);
  } catch (error) {
    if (error instanceof TlsConfigError) throw error;
    const reason = (error as Error).message;
    throw new TlsConfigError(
      `Cannot parse ${source.name}: ${reason}. ` +
        "Replace it with a complete PEM, PKCS#12 or JKS store.",
    );
  }
}

function parsePem(source: StoreSource, settings: SecuritySettings): StoreContents {
  const text = decodeText(source.bytes, source.name, { isLossy: true }).replaceAll("\\n", "\n");
  const blocks = [...text.matchAll(pemBlock)].map(([, label = "", body = ""]) => ({ label, body }));
  if (blocks.length === 0) throw new Error(text === "" ? "it is empty" : "its format is unknown");
  // A file that is still being written must not pass as a store with fewer certificates.
  if (blocks.length !== text.split("-----BEGIN").length - 1) throw new Error("it is truncated");
  const certificates = blocks
    .filter(({ label }) => label === "CERTIFICATE")
    .map(({ body }) => new X509Certificate(Buffer.from(body, "base64")));
  const keyBlock = blocks.find(({ label }) => label.endsWith("PRIVATE KEY"));
  if (keyBlock === undefined || source.kind === "truststore") return { key: null, certificates };

  const { label, body } = keyBlock;
  const hasHeaders = body.includes("Proc-Type:");
  // A properties file joins the lines of an inline key, but OpenSSL needs them.
  const lines = hasHeaders ? body.trim() : body.trim().replaceAll(/\s+/g, "\n");
  const pem = `-----BEGIN ${label}-----\n${lines}\n-----END ${label}-----\n`;
  try {
    const passphrase = settings.optional("ssl.key.password") ?? "";
    return { key: createPrivateKey({ key: pem, passphrase }), certificates };
  } catch (error) {
    const isEncrypted = hasHeaders || label.startsWith("ENCRYPTED");
    throw isEncrypted ? wrongKeyPassword(source, settings) : error;
  }
}

async function parseJks(source: StoreSource, settings: SecuritySettings): Promise<StoreContents> {
  const { default: jks } = await import("jks-js");
  const password = storePasswordOf(source, settings);
  const entries = withStorePassword(source, settings, () => jks.parseJks(source.bytes, password));
  if (source.kind === "truststore") {
    // Like Java, this trusts the certificate of a key entry, but not the rest of its chain.
    const trusted = entries.flatMap((each) =>
      "cert" in each ? each.cert : each.chain.slice(0, 1),
    );
    return { key: null, certificates: trusted.map(({ value }) => new X509Certificate(value)) };
  }
  const entry = entries.find((each) => "chain" in each);
  if (entry === undefined) return { key: null, certificates: [] };
  const certificates = entry.chain.map(({ value }) => new X509Certificate(value));
  try {
    const keyPassword = nonEmpty(settings, "ssl.key.password") ?? password;
    const key = createPrivateKey(jks.decrypt(entry.protectedPrivateKey, keyPassword));
    return { key, certificates };
  } catch (error) {
    const isWrong = (error as Error).message === "Cannot recover key";
    throw isWrong ? wrongKeyPassword(source, settings) : error;
  }
}

async function parsePkcs12(
  source: StoreSource,
  settings: SecuritySettings,
): Promise<StoreContents> {
  const { decodePkcs12 } = await import("./pkcs12.ts");
  const password = storePasswordOf(source, settings);
  const decoded = withStorePassword(source, settings, () => decodePkcs12(source.bytes, password));
  const certificates = decoded.certificates.map((der) => new X509Certificate(der));
  const [key] = decoded.keys;
  if (key === undefined || source.kind === "truststore") return { key: null, certificates };
  return { key: createPrivateKey({ key, format: "der", type: "pkcs8" }), certificates };
}

function storePasswordOf({ kind }: StoreSource, settings: SecuritySettings): string {
  return settings.optional(`ssl.${kind}.password`) ?? "";
}

/** Calls `parse`, and replaces a library's complaint about the password with advice. */
function withStorePassword<T>(source: StoreSource, settings: SecuritySettings, parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    if (!/password/i.test((error as Error).message)) throw error;
    const setting = settings.describe(`ssl.${source.kind}.password`);
    throw new TlsConfigError(
      `The password of ${source.name} is wrong or missing. Set ${setting} to the store's password.`,
    );
  }
}

function wrongKeyPassword({ name }: StoreSource, settings: SecuritySettings): TlsConfigError {
  const setting = settings.describe("ssl.key.password");
  return new TlsConfigError(
    `Cannot decrypt the private key in ${name}. Set ${setting} to the key's password.`,
  );
}
