import { nearestNames } from "@sordini/base";
import { usesSasl } from "@sordini/model";
import {
  adviceForIgnored,
  classifyUnsupported,
  equivalentKeys,
  listenerSecuritySettings,
  parseList,
  parsePrefixedKey,
  serverConfigs,
} from "@sordini/configs";
import { ConfigError, showSetting } from "./given-settings.ts";
import { httpListenerName } from "./http.ts";
import { isLoopback } from "./machine.ts";
import { refuseMisspelledRestriction } from "./misspelled-keys.ts";
import type { Notice } from "./notices.ts";
import type { Property } from "./properties.ts";
import { referencePattern } from "./providers.ts";
import { appliesToNoListener, isPrefixedSecurityKey } from "./security.ts";
import type { ServerConfig } from "./server-config.ts";

const definitionsByName = new Map(
  [...serverConfigs.values()].flatMap((definition) => {
    const names = [definition, ...(definition.aliases ?? [])].map(({ key }) => key);
    return names.map((name) => [name, definition] as const);
  }),
);

/**
 * Reports the settings with which Kafka starts although they are probably mistakes, and those that
 * Sordini does not implement. With `sordini.config.strict`, throws a ConfigError for a warning.
 * It always does so for a misspelled setting that restricts access.
 */
export function noticesOfSettings(properties: readonly Property[], config: ServerConfig): Notice[] {
  const notices = [
    ...properties.flatMap((property) => noticesOfProperty(property, config)),
    ...properties.flatMap(noticesOfReferences),
    ...noticesOfDirectories(config),
    ...tokenListenersOf(config).flatMap((listener) => noticesOfTokens(listener, config)),
  ];
  const first = notices.find(({ level }) => level === "warn");
  if (first === undefined || !config.boolean("sordini.config.strict")) return notices;
  throw new ConfigError(`sordini.config.strict=true makes this warning an error: ${first.message}`);
}

function noticesOfProperty(property: Property, config: ServerConfig): Notice[] {
  const { key, value, source } = property;
  const { security } = config;
  const ignoring = `Ignoring ${key} (${source})`;
  if (key.startsWith("config.providers.")) return [];
  if (appliesToNoListener(key, security.knownListeners)) {
    refuseMisspelledRestriction(property, config);
    const names = [...security.knownListeners].join(", ").toLowerCase();
    const advice = `the listeners are ${names} in lower case, and no ssl key takes a mechanism`;
    return warning(`${ignoring}, which applies to no listener; ${advice}`);
  }
  const prefixed = isPrefixedSecurityKey(key) ? parsePrefixedKey(key) : null;
  const definition = definitionsByName.get(prefixed?.key ?? key);
  if (definition !== undefined && definition.ignored === undefined) {
    const checked = definition.type.check(value);
    if (!("warning" in checked)) return [];
    return warning(`${showSetting(property, definition.type)} ${checked.warning}`);
  }
  const advice = adviceForIgnored(definition?.ignored, value);
  if (advice !== null) return warning(`${ignoring}: ${advice}`);
  const unsupported = classifyUnsupported(key, value);
  if (unsupported?.action === "warn") return warning(`${ignoring}: ${unsupported.advice}`);
  if (definition === undefined && unsupported === null) {
    refuseMisspelledRestriction(property, config);
    return noticesOfUnknownKey(property);
  }
  return [{ level: "info", message: `${ignoring}, which has no effect in Sordini` }];
}

function noticesOfDirectories(config: ServerConfig): Notice[] {
  const { length } = config.listedDirectories;
  if (length === 1 || config.number("sordini.broker.count") > 1) return [];
  return warning(
    "log.dirs lists several directories, but one of them holds all data; " +
      `--brokers ${length} runs a broker in each`,
  );
}

function noticesOfUnknownKey({ key, value, source, origin }: Property): Notice[] {
  if (origin !== "environment" && /^=?$/.test(value) && /^[A-Za-z0-9+/]+$/.test(key)) {
    // The text is not shown, because it may be a line of a private key in PEM format.
    const advice = "end the previous line with a backslash if its value continues here";
    return warning(`Ignoring ${source}, which has no value; ${advice}`);
  }
  const ignoring = `Ignoring unknown setting ${key} (${source})`;
  const securityKeys = Object.keys(listenerSecuritySettings);
  if (origin === "environment" && securityKeys.some((each) => key.endsWith(`.${each}`))) {
    return warning(
      `${ignoring}; in a variable, write "__" for an underscore and "___" for a hyphen`,
    );
  }
  const plainKey = parsePrefixedKey(key)?.key ?? key;
  const near =
    equivalentKeys("broker", key) ?? nearestNames(plainKey, [...definitionsByName.keys()]);
  return warning(near.length > 0 ? `${ignoring}; did you mean ${near.join(" or ")}?` : ignoring);
}

/** The reference is not shown, because it is now a part of what may be a password. */
function noticesOfReferences({ key, value, unresolvedValue = value, source }: Property): Notice[] {
  const references: string[] = unresolvedValue.match(referencePattern) ?? [];
  if (!references.some((reference) => value.includes(reference))) return [];
  return warning(
    `No config provider has resolved a reference in ${key} (${source}), so its text is used ` +
      "literally; check config.providers, the provider's allow-list, and that the key exists",
  );
}

function tokenListenersOf(config: ServerConfig): string[] {
  const { security, brokerListeners, controllerListeners, http } = config;
  const names = [...brokerListeners, ...controllerListeners]
    .map(({ name }) => name)
    .filter((name) => {
      const enabled = security.forListener(name).optional("sasl.enabled.mechanisms") ?? "";
      return (
        usesSasl(security.protocolOf(name)) &&
        parseList(enabled.toUpperCase()).includes("OAUTHBEARER")
      );
    });
  return http?.authentication.includes("bearer") ? [...names, httpListenerName] : names;
}

function noticesOfTokens(listener: string, { security }: ServerConfig): Notice[] {
  const settings = security.forListener(listener, "OAUTHBEARER");
  const option = (name: string) => settings.optional(`sasl.oauthbearer.${name}`);
  const subject = `OAUTHBEARER on the listener ${listener}`;
  const url = URL.parse(option("jwks.endpoint.url") ?? "");
  if (url === null) {
    return warning(
      `${subject} has no sasl.oauthbearer.jwks.endpoint.url. With Kafka's unsecured JAAS options ` +
        "any client can log in as any user, and without them no token is valid",
    );
  }
  const notices = ["issuer", "audience"]
    .filter((claim) => parseList(option(`expected.${claim}`) ?? "").length === 0)
    .filter((claim) => option(`allow.unverified.${claim}`)?.toLowerCase() === "true")
    .flatMap((claim) =>
      warning(`${subject} accepts any ${claim}: set sasl.oauthbearer.expected.${claim}`),
    );
  if (url.protocol !== "http:" || isLoopback(url.hostname.replace(/[[\]]/g, ""))) return notices;
  const risk = "so an attacker on the network can forge tokens: use an https: or file: URL";
  return [...notices, ...warning(`${subject} loads its keys over HTTP, ${risk}`)];
}

function warning(message: string): Notice[] {
  return [{ level: "warn", message }];
}
