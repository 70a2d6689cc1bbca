import { existsSync } from "node:fs";
import type { ScopedSettings } from "@sordini/configs";
import { javaSystemProperty } from "@sordini/server-config/environment";

/** The keys that replace a listener's key store when this node connects. Null means "unset". */
const replacements = new Map([
  ["ssl.keystore.location", "sordini.node.keystore.location"],
  ["ssl.keystore.password", "sordini.node.keystore.password"],
  ["ssl.key.password", "sordini.node.key.password"],
  ["ssl.keystore.key", null],
  ["ssl.keystore.certificate.chain", null],
]);

/**
 * Returns the settings with which this node connects to a listener. Public CAs no longer issue
 * certificates for clients, so the node may have a second key store for this (KIP-1354).
 */
export function dialingSettingsOf(settings: ScopedSettings): ScopedSettings {
  if (!settings.isGiven("sordini.node.keystore.location")) return settings;
  const keyFor = (key: string): string => replacements.get(key) ?? key;
  const isUnset = (key: string): boolean => replacements.get(key) === null;
  return {
    optional: (key) => (isUnset(key) ? null : settings.optional(keyFor(key))),
    isGiven: (key) => !isUnset(key) && settings.isGiven(keyFor(key)),
    isPrefixed: (key) => !isUnset(key) && settings.isPrefixed(keyFor(key)),
    describe: (key) => settings.describe(keyFor(key)),
  };
}

const javaProperties = new Map([
  ["ssl.truststore.location", "javax.net.ssl.trustStore"],
  ["ssl.truststore.password", "javax.net.ssl.trustStorePassword"],
]);

/**
 * Adds the trust store in the options for Kafka's JVM to settings that have none. As in Java, the
 * public CAs apply if that file does not exist.
 */
export function withJavaTrustStore(
  settings: ScopedSettings,
  environment: NodeJS.ProcessEnv,
): ScopedSettings {
  const ownKeys = ["ssl.truststore.location", "ssl.truststore.certificates"];
  if (ownKeys.some((key) => settings.optional(key))) return settings;
  const store = javaSystemProperty(environment, "javax.net.ssl.trustStore");
  if (store === undefined || !existsSync(store.value)) return settings;
  return {
    ...settings,
    optional(key) {
      const name = javaProperties.get(key);
      if (name === undefined) return settings.optional(key);
      return javaSystemProperty(environment, name)?.value ?? null;
    },
    describe(key) {
      const name = javaProperties.get(key);
      return name === undefined ? settings.describe(key) : `-D${name} (${store.source})`;
    },
  };
}
