import { anonymousPrincipal, internalListenerName } from "@sordini/base";
import { type SecurityProtocol, securityProtocols } from "@sordini/model";
import {
  listenerSecuritySettings,
  parsePrefixedKey,
  type ScopedSettings,
  serverConfigs,
} from "@sordini/configs";
import { readAclSettings } from "./acl-settings.ts";
import { ConfigError, type GivenSettings, validate } from "./given-settings.ts";
import { httpListenerName } from "./http.ts";
import type { Listeners } from "./listeners.ts";
import type { Property } from "./properties.ts";

/** The security protocol and the TLS and SASL settings of each listener. */
export interface SecurityConfig {
  /** The listener whose settings apply when this node connects to a controller. */
  readonly controllerListenerName: string;
  /** Accepts this node's listeners, `controllerListenerName`, and INTER.BROKER on any broker. */
  readonly protocolOf: (listener: string) => SecurityProtocol;
  /** The names that a prefix may have. They include those of other nodes with the same settings. */
  readonly knownListeners: ReadonlySet<string>;
  /** Returns the settings of a listener, or of one SASL mechanism on it. */
  forListener(listener: string, mechanism?: string): ScopedSettings;
}

export interface SecurityInput {
  readonly given: GivenSettings;
  /** The last property of each key. */
  readonly properties: ReadonlyMap<string, Property>;
  readonly listeners: Listeners;
  readonly controllerListenerName: string;
  /** `listener.security.protocol.map`, or null if it is not set. */
  readonly protocols: ReadonlyMap<string, string> | null;
}

/** Resolves the protocols and validates the prefixed settings. Throws ConfigError. */
export function readSecurity(input: SecurityInput): SecurityConfig {
  const { given, properties, listeners, controllerListenerName } = input;
  const protocols = protocolsOf(input);
  const known = new Set([...protocols.keys(), ...(input.protocols?.keys() ?? securityProtocols)]);
  if (given.text("sordini.http.listeners") !== "" && !known.has(httpListenerName)) {
    refuseHttpClientAuth(properties);
    known.add(httpListenerName);
  }
  for (const property of properties.values()) validatePrefixed(property, known);
  // A broker without the default listener may still have to connect to that of another broker.
  const isBroker = listeners.replicationListener !== null;
  const internal = isBroker ? internalSecurity(input, protocols) : null;
  if (internal !== null) protocols.set(internalListenerName, internal.protocol);
  checkInterBrokerProtocol(given, protocols.get(listeners.replicationListener ?? ""));
  return {
    controllerListenerName,
    knownListeners: known,
    protocolOf(listener) {
      const protocol = protocols.get(listener);
      if (protocol === undefined) throw new Error(`Unknown listener: ${listener}`);
      return protocol;
    },
    forListener(listener, mechanism) {
      const name = listener === internalListenerName && internal ? internal.settingsFrom : listener;
      const prefix = `listener.name.${name.toLowerCase()}.`;
      const prefixes = mechanism ? [`${prefix}${mechanism.toLowerCase()}.`, prefix] : [prefix];
      return scopedSettings({ given, properties }, prefixes);
    },
  };
}

/** Returns whether the key is a TLS or SASL setting with a listener's prefix. */
export function isPrefixedSecurityKey(key: string): boolean {
  return Object.hasOwn(listenerSecuritySettings, parsePrefixedKey(key)?.key ?? "");
}

/** Returns whether a TLS or SASL setting has a prefix with which no listener reads it. */
export function appliesToNoListener(key: string, knownListeners: ReadonlySet<string>): boolean {
  const prefixed = parsePrefixedKey(key);
  if (prefixed === null || !isPrefixedSecurityKey(key)) return false;
  if (prefixed.mechanism !== null && prefixed.key.startsWith("ssl.")) return true;
  return key !== key.toLowerCase() || !knownListeners.has(prefixed.listener);
}

function validatePrefixed(property: Property, known: ReadonlySet<string>): void {
  const { key, value } = property;
  if (!isPrefixedSecurityKey(key) || appliesToNoListener(key, known) || value.trim() === "") return;
  const definition = listenerSecuritySettings[parsePrefixedKey(key)?.key ?? ""];
  if (definition !== undefined) validate(definition.type, property, value);
}

/** The HTTP listener does not read this key, so it would stay open. */
function refuseHttpClientAuth(properties: SecurityInput["properties"]): void {
  const property = properties.get(
    `listener.name.${httpListenerName.toLowerCase()}.ssl.client.auth`,
  );
  if (property === undefined) return;
  throw new ConfigError(
    `${property.source}: ${property.key} applies to no listener. Set sordini.http.authentication.`,
  );
}

/** `prefixes` are in order of precedence. The key without a prefix comes after all of them. */
function scopedSettings(
  { given, properties }: Pick<SecurityInput, "given" | "properties">,
  prefixes: readonly string[],
): ScopedSettings {
  const prefixed = (key: string): Property | undefined =>
    prefixes.map((prefix) => properties.get(prefix + key)).find((each) => each !== undefined);
  const propertyOf = (key: string): Property | null => prefixed(key) ?? given.propertyOf(key);
  return {
    optional(key) {
      const text = prefixed(key)?.value.trim() ?? given.optional(key);
      const { type } = serverConfigs.get(key) ?? {};
      if (text === null || type?.type !== "string") return text;
      // A choice such as `REQUIRED` is returned in the spelling of the settings table.
      const checked = type.check(text);
      return "value" in checked ? String(checked.value) : text;
    },
    isGiven: (key) => propertyOf(key) !== null,
    isPrefixed: (key) => prefixed(key) !== undefined,
    describe(key) {
      const property = propertyOf(key);
      return property === null ? key : `${property.key} (${property.source})`;
    },
  };
}

/**
 * Returns the protocol of each configured listener and of the controllers' listener. Without an
 * entry in the map, a listener that is named after a protocol has that protocol. Any other listener
 * is PLAINTEXT only if all of them are, so that none is left open by an oversight.
 */
function protocolsOf(input: SecurityInput): Map<string, SecurityProtocol> {
  const { given, listeners, controllerListenerName, protocols } = input;
  const own = [...listeners.brokerListeners, ...listeners.controllerListeners];
  const names = [...own.map(({ name }) => name), controllerListenerName];
  const declared = (name: string) =>
    securityProtocols.find((protocol) => protocol === (protocols?.get(name) ?? name));
  const isAnySecure = names.some((name) => (declared(name) ?? "PLAINTEXT") !== "PLAINTEXT");
  const isUnmapped = (name: string): boolean =>
    protocols !== null && !protocols.has(name) && own.some((listener) => listener.name === name);
  const missing = names.find((name) => isUnmapped(name) || (isAnySecure && !declared(name)));
  if (missing !== undefined) {
    const protocol = declared(missing) ?? (isAnySecure ? "SSL" : "PLAINTEXT");
    const allowed = `an entry for the listener ${missing}, such as ${missing}:${protocol}`;
    throw given.invalid("listener.security.protocol.map", allowed);
  }
  return new Map(names.map((name) => [name, declared(name) ?? "PLAINTEXT"]));
}

function checkInterBrokerProtocol(
  given: GivenSettings,
  actual: SecurityProtocol | undefined,
): void {
  const key = "security.inter.broker.protocol";
  const configured = given.optional(key)?.toUpperCase() ?? actual;
  if (actual === undefined || configured === actual) return;
  // Kafka starts with this default value too, and the listener is no weaker than it says.
  if (configured === "PLAINTEXT") return;
  throw given.invalid(key, `${actual}, which is the protocol of the inter-broker listener`);
}

/** The protocols from the strongest to the weakest. */
const byStrength: readonly SecurityProtocol[] = ["SASL_SSL", "SSL", "SASL_PLAINTEXT", "PLAINTEXT"];

/**
 * Chooses the protocol of the INTER.BROKER listener, and the listener whose TLS and SASL settings
 * it uses. It is weaker than a client listener only if Kafka would replicate in plaintext too. It
 * follows the controller listener if it can, because nodes already authenticate each other there.
 */
function internalSecurity(
  { given, listeners, controllerListenerName }: SecurityInput,
  protocols: ReadonlyMap<string, SecurityProtocol>,
): { readonly protocol: SecurityProtocol; readonly settingsFrom: string } {
  const clientListeners = listeners.brokerListeners.map(({ name }) => name);
  const key = "security.inter.broker.protocol";
  const value = given.optional(key)?.toUpperCase();
  // A value that names a listener selects that listener, and says nothing about this one.
  const requested = securityProtocols.find(
    (each) => each === value && !clientListeners.includes(each),
  );
  const kafkaDefault = listeners.brokerListeners.find(({ name }) => name === "PLAINTEXT");
  const isOpen = kafkaDefault?.advertised && protocols.get("PLAINTEXT") === "PLAINTEXT";
  if (isOpen && requested === undefined && allowsAnonymousBrokers(given)) {
    return { protocol: "PLAINTEXT", settingsFrom: "PLAINTEXT" };
  }
  const withProtocol = (protocol: SecurityProtocol, names: readonly string[]) =>
    names.find((name) => protocols.get(name) === protocol);
  const strongest = byStrength.find((each) => withProtocol(each, clientListeners)) ?? "PLAINTEXT";
  // Both TLS protocols authenticate nodes, so SSL is enough next to SASL_SSL.
  const weakestAllowed = Math.max(byStrength.indexOf(strongest), byStrength.indexOf("SSL"));
  const allowed = byStrength.slice(0, weakestAllowed + 1);
  const chosen = allowed.find((each) => each === requested);
  if (chosen !== requested && listeners.internalListener !== null) {
    throw given.invalid(key, `${allowed.join(" or ")}, because a client listener has ${strongest}`);
  }
  const ofControllers = allowed.find((each) => each === protocols.get(controllerListenerName));
  const protocol = chosen ?? ofControllers ?? strongest;
  const names = [controllerListenerName, ...clientListeners];
  const settingsFrom = withProtocol(protocol, names) ?? withProtocol(strongest, names);
  return { protocol, settingsFrom: settingsFrom ?? controllerListenerName };
}

/** Returns whether Kafka's default applies: any client of the PLAINTEXT listener may replicate. */
function allowsAnonymousBrokers(given: GivenSettings): boolean {
  if (given.optional("sordini.node.principals") !== null) return false;
  if (given.text("sordini.node.authentication") === "strict") return false;
  const acls = readAclSettings(given.canonical);
  if (acls === undefined) return true;
  return acls.allowsEveryoneIfNoAclFound || acls.superUsers.has(anonymousPrincipal);
}
