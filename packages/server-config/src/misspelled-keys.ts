import { nearestNames } from "@sordini/base";
import { listenerSecuritySettings, serverConfigs } from "@sordini/configs";
import { saslMechanisms } from "@sordini/model";
import { ConfigError } from "./given-settings.ts";
import type { Property } from "./properties.ts";
import type { ServerConfig } from "./server-config.ts";

// Kafka ignores a key that it does not know, so a typing error can leave a node open to everyone.
// This module recognizes such errors. Its matching is much narrower than that of the hint in a
// warning, because many keys of clients and other distributions resemble a broker's.

/**
 * The settings without which a node lets in more, each with the words by which users misremember
 * it. Settings that only grant access, such as `super.users`, are safe to ignore.
 */
const restrictions: Readonly<Record<string, readonly string[]>> = {
  listeners: [],
  "listener.security.protocol.map": ["security.protocol.map", "listener.protocol.map"],
  "inter.broker.listener.name": [],
  "security.inter.broker.protocol": [],
  "authorizer.class.name": ["authorizer", "authorizer.class", "authorizer.name"],
  "max.connections.per.ip": [],
  "connections.max.reauth.ms": [],
  "ssl.client.auth": ["client.auth", "ssl.auth"],
  "ssl.truststore.location": [],
  "ssl.truststore.certificates": [],
  "ssl.principal.mapping.rules": [],
  "ssl.enabled.protocols": [],
  "ssl.cipher.suites": [],
  "sasl.enabled.mechanisms": [],
  "sasl.server.callback.handler.class": [],
  "sasl.oauthbearer.jwks.endpoint.url": [],
  "sasl.oauthbearer.expected.issuer": [],
  "sasl.oauthbearer.expected.audience": [],
  "sasl.oauthbearer.sub.claim.name": [],
  "sordini.node.authentication": ["node.auth"],
  "sordini.node.principals": [],
  "sordini.http.listeners": [],
  "sordini.http.authentication": ["http.auth"],
  "sordini.http.allowed.hosts": [],
  "sordini.http.console.enable": [],
  "sordini.http.registry.enable": [],
};

/** The setting that a key was meant to be. */
interface Intended {
  readonly key: string;
  /** The listener and the mechanism that the key's prefix names, if it has one. */
  readonly listener?: string;
  readonly mechanism?: string | undefined;
}

/**
 * Throws ConfigError if a key that the node does not read nearly matches a setting that restricts
 * access, unless that setting already has the same value.
 */
export function refuseMisspelledRestriction(property: Property, config: ServerConfig): void {
  const { key, source, origin } = property;
  const words = wordsOf(key);
  const plainKey = restrictionLike(words);
  const intended = plainKey === undefined ? prefixedLike(words, config) : { key: plainKey };
  const value = property.value.trim().toLowerCase();
  if (intended === undefined || value === "" || value === valueOf(intended, config)) return;
  const name = nameOf(intended);
  const needsEscapes = origin === "environment" && /[_-]/.test(name);
  throw new ConfigError(
    `Unknown setting ${key} (${source}); did you mean ${name}? That setting restricts access, ` +
      "so the node does not start without it. Correct the name, or remove the setting." +
      (needsEscapes ? ' In a variable, write "__" for an underscore and "___" for a hyphen.' : ""),
  );
}

/** A variable's prefix is easily doubled or confused, so it does not count as a word. */
function wordsOf(key: string): string[] {
  const withoutProduct = key.toLowerCase().replace(/^(sordini|kafka)[._]/, "");
  return withoutProduct.split(/[._-]+/);
}

function restrictionLike(words: readonly string[]): string | undefined {
  const match = Object.entries(restrictions).find(
    ([key, otherNames]) =>
      otherNames.includes(words.join(".")) || isMisspelling(words, wordsOf(key)),
  );
  return match?.[0];
}

/** Allows other separators, another order of the words, or two wrong letters. */
function isMisspelling(words: readonly string[], correct: readonly string[]): boolean {
  // These two differ by one letter, and `ssl.enabled.mechanisms` is common in Compose files.
  const families = [words[0], correct[0]];
  if (families.includes("ssl") && families.includes("sasl")) return false;
  if (words.toSorted().join() === correct.toSorted().join()) return true;
  return nearestNames(words.join(""), [correct.join("")], 2).length > 0;
}

/** Matches `listener.name.NAME.[MECHANISM.]KEY`, with an error in any of its parts. */
function prefixedLike(words: readonly string[], config: ServerConfig): Intended | undefined {
  const [first = "", second = ""] = words;
  if (!isMisspelling([first], ["listener"]) && first !== "listenername") return undefined;
  const rest = words.slice(isSimilarName(second, "name") ? 2 : 1);
  // A variable does not show where a name such as SSL_HOST ends, so every length is tried.
  for (let length = 1; length < rest.length; length++) {
    const listener = listenerLike(rest.slice(0, length).join(""), config);
    if (listener === undefined) continue;
    const tail = rest.slice(length);
    const mechanism = saslMechanisms.find((each) => startsWith(tail, wordsOf(each)));
    const key = restrictionLike(tail.slice(mechanism ? wordsOf(mechanism).length : 0));
    if (key === undefined || !Object.hasOwn(listenerSecuritySettings, key)) continue;
    if (mechanism === undefined || !key.startsWith("ssl.")) return { key, listener, mechanism };
    // Other TLS settings of a mechanism are meant for its connections to an identity provider.
    if (key === "ssl.client.auth") return { key, listener };
  }
  return undefined;
}

/** Nodes may share their settings, so the exact name of another node's listener is no error. */
function listenerLike(name: string, config: ServerConfig): string | undefined {
  const { brokerListeners, controllerListeners, security } = config;
  const own = [...brokerListeners, ...controllerListeners].map((listener) => listener.name);
  const lettersOf = (listener: string): string => listener.toLowerCase().replace(/[._-]/g, "");
  const exact = [...own, ...security.knownListeners].find((each) => lettersOf(each) === name);
  if (exact !== undefined) return own.includes(exact) ? exact : undefined;
  return own.find((each) => isSimilarName(name, lettersOf(each)));
}

/** Allows one wrong letter or swapped letters. Two wrong letters turn INTERNAL into EXTERNAL. */
function isSimilarName(name: string, correct: string): boolean {
  // Names that are short, or that differ in a number, are more likely two listeners.
  if (correct.length < 4 || name.replace(/\D/g, "") !== correct.replace(/\D/g, "")) return false;
  if (name.split("").sort().join() === correct.split("").sort().join()) return true;
  return nearestNames(name, [correct], 1).length > 0;
}

function startsWith(words: readonly string[], prefix: readonly string[]): boolean {
  return prefix.every((word, index) => words[index] === word);
}

/** Returns the value that the setting has without the misspelled key, in lower case. */
function valueOf({ key, listener, mechanism }: Intended, config: ServerConfig): string | undefined {
  const settings = config.security.forListener(listener ?? "", mechanism);
  // A SASL_SSL listener does not inherit `ssl.client.auth`, so only a prefixed value counts.
  const isInherited = key === "ssl.client.auth" && listener && !settings.isPrefixed(key);
  const value = isInherited ? serverConfigs.get(key)?.defaultValue : settings.optional(key);
  return value?.toLowerCase();
}

function nameOf({ key, listener, mechanism }: Intended): string {
  if (listener === undefined) return key;
  const parts = ["listener.name", listener, ...(mechanism === undefined ? [] : [mechanism]), key];
  return parts.join(".").toLowerCase();
}
