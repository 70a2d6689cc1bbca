import type { ScopedSettings } from "@sordini/configs";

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
