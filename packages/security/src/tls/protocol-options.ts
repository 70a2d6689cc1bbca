import { getCiphers } from "node:tls";
import { runtimeSupports } from "@sordini/platform";
import { listOf, type SecuritySettings } from "../settings.ts";
import { TlsConfigError } from "./settings.ts";

const versions = ["TLSv1.2", "TLSv1.3"] as const;
type Version = (typeof versions)[number];

/** The TLS versions and cipher suites to offer, as Node's `tls` takes them. */
export interface ProtocolOptions {
  readonly minVersion: Version;
  readonly maxVersion: Version;
  readonly ciphers: string;
}

/** Enables a server's DHE cipher suites. */
export const dhparam = runtimeSupports.dheCiphers ? "auto" : undefined;

/** Every setting that `protocolOptionsOf` reads. */
export const protocolSettingKeys: readonly string[] = [
  "ssl.enabled.protocols",
  "ssl.cipher.suites",
];

/** AES-128 comes first because it takes a tenth less CPU time than AES-256, Node's choice. */
const defaultSuites = [
  "TLS_AES_128_GCM_SHA256",
  "TLS_AES_256_GCM_SHA384",
  "TLS_CHACHA20_POLY1305_SHA256",
  "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
  "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
  "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
  "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
  "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
  "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
];

/**
 * Translates `ssl.enabled.protocols` and `ssl.cipher.suites`, which use Java's names. As in Java,
 * versions before TLS 1.2 are never enabled, and neither is a version without a cipher suite.
 * Suites that Node lacks are skipped. Throws TlsConfigError if no suite or no version remains.
 */
export function protocolOptionsOf(settings: SecuritySettings): ProtocolOptions {
  const protocols = listOr(settings.optional("ssl.enabled.protocols"), versions);
  const suites = listOr(settings.optional("ssl.cipher.suites"), defaultSuites).filter(isSupported);
  if (suites.length === 0) {
    throw new TlsConfigError(
      `${settings.describe("ssl.cipher.suites")} contains no supported cipher suite. ` +
        "Use Java's names, such as TLS_AES_128_GCM_SHA256.",
    );
  }
  const enabled = versions.filter(
    (version) => protocols.includes(version) && suites.some((each) => versionOf(each) === version),
  );
  const [minVersion, maxVersion = minVersion] = enabled;
  if (minVersion === undefined || maxVersion === undefined) {
    throw new TlsConfigError(
      `${settings.describe("ssl.enabled.protocols")} enables no usable TLS version. ` +
        "Enable TLSv1.2 or TLSv1.3, and include a suite for it in ssl.cipher.suites if that is " +
        "set.",
    );
  }
  return { minVersion, maxVersion, ciphers: suites.map(opensslNameOf).join(":") };
}

/** Returns the configured cipher suites that `protocolOptionsOf` skips. */
export function unsupportedSuitesOf(settings: SecuritySettings): string[] {
  return listOf(settings.optional("ssl.cipher.suites")).filter((suite) => !isSupported(suite));
}

function isSupported(suite: string): boolean {
  return getCiphers().includes(opensslNameOf(suite).toLowerCase());
}

function listOr(text: string | null, defaults: readonly string[]): readonly string[] {
  const items = listOf(text);
  return items.length > 0 ? items : defaults;
}

function versionOf(suite: string): Version {
  return opensslNameOf(suite).startsWith("TLS_") ? "TLSv1.3" : "TLSv1.2";
}

/** For example, TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256 becomes ECDHE-RSA-AES128-SHA256. */
function opensslNameOf(suite: string): string {
  if (!suite.includes("_WITH_")) return suite;
  return suite
    .replace(/^TLS_(RSA_WITH_)?/, "")
    .replace("WITH_", "")
    .replace("AES_", "AES")
    .replace("CBC_", "")
    .replace("POLY1305_SHA256", "POLY1305")
    .replaceAll("_", "-");
}
