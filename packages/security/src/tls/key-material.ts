import type { X509Certificate } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { decodeText, readLimited, TextError } from "@sordini/platform/text";
import type { SecuritySettings } from "../settings.ts";
import { nonEmpty, TlsConfigError } from "./settings.ts";
import { parseStore, type StoreSource } from "./store-formats.ts";

/** The contents of a key store and a trust store in PEM format, as Node's `tls` takes them. */
export interface KeyMaterial {
  /** The trusted certificates. Without a trust store it is undefined, and Node's CAs apply. */
  readonly ca: string | undefined;
  /** The certificate of `key`, followed by its issuers. Undefined without a key store. */
  readonly cert: string | undefined;
  /** The unencrypted private key. Undefined without a key store. */
  readonly key: string | undefined;
}

/** The stores that the settings name. A store that is not configured is null. */
export interface StoreSources {
  readonly keystore: StoreSource | null;
  readonly truststore: StoreSource | null;
}

/** The settings that hold a store's contents instead of the path of a file (KIP-651). */
const inlineKeys = {
  keystore: ["ssl.keystore.key", "ssl.keystore.certificate.chain"],
  truststore: ["ssl.truststore.certificates"],
} as const;

/** Every setting that `readKeyMaterial` reads. */
export const storeSettingKeys: readonly string[] = [
  "ssl.keystore.location",
  "ssl.keystore.password",
  "ssl.key.password",
  "ssl.truststore.location",
  "ssl.truststore.password",
  ...inlineKeys.keystore,
  ...inlineKeys.truststore,
];

/**
 * Reads the key store and the trust store that Kafka's `ssl.*` settings name. Each is optional, and
 * may be inline PEM or a file in PEM, PKCS#12 or JKS format. Throws TlsConfigError if a file is
 * missing or malformed, a password is wrong, or the key matches no certificate.
 */
export async function readKeyMaterial(settings: SecuritySettings): Promise<KeyMaterial> {
  return parseKeyMaterial(await readStores(settings), settings);
}

/** Reads the stores without parsing them, which is cheap enough to poll. Throws TlsConfigError. */
export async function readStores(settings: SecuritySettings): Promise<StoreSources> {
  return {
    keystore: await readStore("keystore", settings),
    truststore: await readStore("truststore", settings),
  };
}

/** Parses the stores that `readStores` has returned. Throws TlsConfigError. */
export async function parseKeyMaterial(
  { keystore, truststore }: StoreSources,
  settings: SecuritySettings,
): Promise<KeyMaterial> {
  const own = keystore === null ? null : await parseKeystore(keystore, settings);
  const ca = truststore === null ? undefined : await parseTruststore(truststore, settings);
  return { ca, cert: own?.cert, key: own?.key };
}

async function readStore(
  kind: StoreSource["kind"],
  settings: SecuritySettings,
): Promise<StoreSource | null> {
  const locationKey = `ssl.${kind}.location`;
  const path = nonEmpty(settings, locationKey);
  const inline = inlineKeys[kind].filter((key) => nonEmpty(settings, key) !== null);
  if (inline.length > 0) {
    const name = inline.map((key) => settings.describe(key)).join(" and ");
    if (path !== null) {
      const location = settings.describe(locationKey);
      throw new TlsConfigError(`${location} conflicts with ${name}. Remove one of them.`);
    }
    const pem = inline.map((key) => settings.optional(key)).join("\n");
    return { kind, name, bytes: Buffer.from(pem) };
  }
  if (path === null) return null;
  const name = `the file ${path} of ${settings.describe(locationKey)}`;
  try {
    return { kind, name, bytes: await (kind === "keystore" ? readKeystore(path) : readFile(path)) };
  } catch (error) {
    if (error instanceof TextError)
      throw new TlsConfigError(`Cannot read ${name}: ${error.message}`);
    const { code, path: failedPath } = error as NodeJS.ErrnoException;
    const missing = resolve(failedPath ?? path) === resolve(path) ? "it" : failedPath;
    const reason = code === "ENOENT" ? `${missing} does not exist` : code;
    throw new TlsConfigError(
      `Cannot read ${name}: ${reason}. Check the path, and that this user may read the file.`,
    );
  }
}

/** Reads a file, or a directory with the two files of a Kubernetes TLS Secret. */
async function readKeystore(path: string): Promise<Buffer> {
  if (!(await stat(path)).isDirectory()) return readFile(path);
  const files = ["tls.key", "tls.crt"].map(async (name) =>
    decodeText(await readFile(join(path, name)), name, { isLossy: true }),
  );
  return Buffer.from((await Promise.all(files)).join("\n"));
}

function readFile(path: string): Promise<Buffer> {
  return readLimited(createReadStream(path), path);
}

async function parseKeystore(source: StoreSource, settings: SecuritySettings) {
  const { key, certificates } = await parseStore(source, settings);
  if (key === null || certificates.length === 0) {
    const missing = key === null ? "private key" : "certificate";
    throw new TlsConfigError(
      `There is no ${missing} in ${source.name}. ` +
        "A key store needs a private key and its certificate chain.",
    );
  }
  const leaf = certificates.find((each) => each.checkPrivateKey(key));
  if (leaf === undefined) {
    throw new TlsConfigError(
      `The private key in ${source.name} does not match its certificate. ` +
        "Use the key for which the certificate was issued.",
    );
  }
  // A store may list the chain in any order, and may contain unrelated certificates.
  const chain = new Set([leaf]);
  for (const subject of chain) {
    for (const issuer of certificates) if (subject.checkIssued(issuer)) chain.add(issuer);
  }
  return { cert: toPem([...chain]), key: key.export({ format: "pem", type: "pkcs8" }) };
}

async function parseTruststore(source: StoreSource, settings: SecuritySettings): Promise<string> {
  const { certificates } = await parseStore(source, settings);
  if (certificates.length > 0) return toPem(certificates);
  throw new TlsConfigError(
    `There is no certificate in ${source.name}. Add the certificates of the CAs to trust.`,
  );
}

function toPem(certificates: readonly X509Certificate[]): string {
  return [...new Set(certificates.map(String))].join("");
}
