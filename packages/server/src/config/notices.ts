import { nearestNames, usesSasl, usesTls } from "@sordini/base";
import type { AclSettings } from "@sordini/broker";
import {
  ignoredKeys,
  refusedKeys,
  equivalentKeys,
  parsePrefixedKey,
  serverConfigs,
} from "@sordini/configs";
import type { GivenSettings } from "./given-settings.ts";
import { isHttps } from "./http.ts";
import type { Property } from "./properties.ts";
import { appliesToNoListener, isPrefixedSecurityKey } from "./security.ts";
import type { ServerConfig } from "./server-config.ts";

/** A log line about a setting that is ignored, unknown or adjusted. It does not prevent startup. */
export interface Notice {
  readonly level: "warn" | "info";
  readonly message: string;
}

const definitionsByName = new Map(
  [...serverConfigs.values()].flatMap((definition) => {
    const names = [definition, ...(definition.aliases ?? [])].map(({ key }) => key);
    return names.map((name) => [name, definition] as const);
  }),
);

/** Reports a key that has no effect or is unknown. */
export function noticesOfKey({ key, value, source, origin }: Property): Notice[] {
  const definition = definitionsByName.get(key);
  if (definition !== undefined && definition.isIgnored !== true) return [];
  if (isPrefixedSecurityKey(key)) return [];
  const plainKey = parsePrefixedKey(key)?.key ?? key;
  const patterns = [...refusedKeys.map((rule) => rule.key), ...ignoredKeys];
  if (definition !== undefined || patterns.some((pattern) => pattern.test(plainKey))) {
    const message = `Ignoring ${key} (${source}), which has no effect in Sordini`;
    return [{ level: "info", message }];
  }
  if (origin !== "environment" && /^=?$/.test(value) && /^[A-Za-z0-9+/]+$/.test(key)) {
    // The text is not shown, because it may be a line of a private key in PEM format.
    const advice = "end the previous line with a backslash if its value continues here";
    return [{ level: "warn", message: `Ignoring ${source}, which has no value; ${advice}` }];
  }
  const near = equivalentKeys("broker", key) ?? nearestNames(key, [...definitionsByName.keys()]);
  const hint = near.length > 0 ? `; did you mean ${near.join(" or ")}?` : "";
  return [{ level: "warn", message: `Ignoring unknown setting ${key} (${source})${hint}` }];
}

/** Warns about a TLS or SASL setting that is ignored because its prefix is wrong. */
export function noticesOfPrefix({ key, source }: Property, { security }: ServerConfig): Notice[] {
  if (!appliesToNoListener(key, security.knownListeners)) return [];
  const names = [...security.knownListeners].join(", ").toLowerCase();
  const advice = `the listeners are ${names}, and no ssl setting takes a mechanism`;
  const message = `Ignoring ${key} (${source}), which applies to no listener; ${advice}`;
  return [{ level: "warn", message }];
}

/** Reports each number that is valid for Kafka but that this server replaces by a nearby one. */
export function noticesOfAdjusted(given: GivenSettings, config: ServerConfig): Notice[] {
  return [...serverConfigs.values()].flatMap(({ key, type }): Notice[] => {
    const property = given.propertyOf(key);
    if (property === null || (type.type !== "int" && type.type !== "long")) return [];
    const used = config.number(key);
    const meansNoLimit = used === -1 || used === Number.MAX_SAFE_INTEGER;
    if (meansNoLimit || used === Number(given.text(key))) return [];
    const { source, value } = property;
    const setting = `${key}=${value} (${source})`;
    return [{ level: "warn", message: `Using the nearest supported value ${used} for ${setting}` }];
  });
}

/** Warns when the voter list names this node at a port on which it does not listen. */
export function noticesOfVoters({ voters, nodeId, controllerListeners }: ServerConfig): Notice[] {
  const own = voters.find((voter) => voter.nodeId === nodeId);
  const ports = controllerListeners.flatMap(({ port, advertised }) => [port, advertised?.port]);
  if (own === undefined || ports.length === 0) return [];
  if (ports.includes(0) || ports.includes(own.port)) return [];
  const listeners = controllerListeners.map(({ name, port }) => `${name} on ${port}`);
  return [
    {
      level: "warn",
      message:
        `This node does not listen on its port in controller.quorum.voters (${own.port}). ` +
        `Unless that port is forwarded, list one of its listeners: ${listeners.join(", ")}`,
    },
  ];
}

/** Warns about security settings that protect nothing, because another setting is missing. */
export function noticesOfSecurity(given: GivenSettings, config: ServerConfig): Notice[] {
  const { security, brokerListeners, controllerListeners } = config;
  const names = [...brokerListeners, ...controllerListeners].map(({ name }) => name);
  const protocols = [...names, security.controllerListenerName].map(security.protocolOf);
  const isGiven = (key: string): boolean => given.propertyOf(key) !== null;
  const advice = "set the protocol of a listener in listener.security.protocol.map";
  const messages: string[] = [];
  const hasTls = protocols.some(usesTls) || config.http?.endpoints.some(isHttps) === true;
  if (isGiven("ssl.keystore.location") && !hasTls) {
    messages.push(`A key store is set, but no listener uses TLS: ${advice}`);
  }
  if (isGiven("sasl.enabled.mechanisms") && !protocols.some(usesSasl)) {
    messages.push(`SASL mechanisms are set, but no listener uses SASL: ${advice}`);
  }
  const hasAclSettings = isGiven("super.users") || isGiven("allow.everyone.if.no.acl.found");
  if (hasAclSettings && given.optional("authorizer.class.name") === null) {
    messages.push("Every client may do everything, because authorizer.class.name is not set");
  }
  const notices = messages.map((message): Notice => ({ level: "warn", message }));
  return config.acls === undefined ? notices : [...notices, ...noticesOfAcls(config.acls)];
}

function noticesOfAcls({ superUsers, isAuditOnly }: AclSettings): Notice[] {
  const advice = "write User:NAME, and separate principals with semicolons";
  const notices = [...superUsers]
    .filter((entry) => !entry.startsWith("User:") || /[,\s]User:/.test(entry))
    .map((entry): Notice => {
      return { level: "warn", message: `No client matches "${entry}" in super.users: ${advice}` };
    });
  if (isAuditOnly) {
    notices.push({ level: "warn", message: "ACLs are not enforced in audit-only mode" });
  }
  return notices;
}
