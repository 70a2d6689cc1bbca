import { usesSasl, usesTls } from "@sordini/model";
import type { AclSettings } from "@sordini/broker";
import { parseListeners, serverConfigs } from "@sordini/configs";
import type { GivenSettings } from "./given-settings.ts";
import { givenHttpEndpoints, isHttps } from "./http.ts";
import { isLoopback } from "./machine.ts";
import type { ServerConfig } from "./server-config.ts";

/** A log line about a setting that is ignored, unknown or adjusted. It does not prevent startup. */
export interface Notice {
  readonly level: "warn" | "info";
  readonly message: string;
}

/** Reports each number that is valid for Kafka but that this server replaces by a nearby one. */
export function noticesOfAdjusted(given: GivenSettings, config: ServerConfig): Notice[] {
  return [...serverConfigs.values()].flatMap(({ key, type }): Notice[] => {
    const property = given.propertyOf(key);
    if (property === null || (type.type !== "int" && type.type !== "long")) return [];
    const used = config.number(key);
    const meansNoLimit = used === -1 || used === Number.MAX_SAFE_INTEGER;
    if (meansNoLimit || used === Number(given.text(key))) return [];
    const { source, value, unresolvedValue = value } = property;
    const setting = `${key}=${unresolvedValue} (${source})`;
    return [{ level: "warn", message: `Using the nearest supported value ${used} for ${setting}` }];
  });
}

/** Warns about each controller listener of a broker-only node, which stays closed. */
export function noticesOfListeners(given: GivenSettings, config: ServerConfig): Notice[] {
  if (config.isController) return [];
  return (given.parsed("listeners", parseListeners) ?? [])
    .filter(({ name }) => !config.brokerListeners.some((listener) => listener.name === name))
    .map(({ name }) => ({
      level: "warn",
      message: `Ignoring the listener ${name}, because process.roles does not include controller`,
    }));
}

/**
 * Reports each listener without a host that binds loopback, where Kafka binds all interfaces. The
 * node cannot tell whether a port is forwarded to it, as in a container of another image.
 */
export function noticesOfEmptyHosts(given: GivenSettings, config: ServerConfig): Notice[] {
  const bound = [...config.brokerListeners, ...config.controllerListeners];
  const kafka = (given.parsed("listeners", parseListeners) ?? []).map((entry) => {
    const address = bound.find(({ name }) => name === entry.name)?.host;
    return { ...entry, address, key: "listeners" };
  });
  const http = givenHttpEndpoints(given).map((entry, index) => {
    const address = config.http?.endpoints[index]?.host;
    return { ...entry, name: entry.scheme, address, key: "sordini.http.listeners" };
  });
  return [...kafka, ...http]
    .filter(({ host, address = "" }) => host === "" && isLoopback(address))
    .map(({ name, port, address, key }) => ({
      level: "info",
      message:
        `The listener ${name}://:${port} binds only ${address}, because it names no host and ` +
        "only this machine is told to use it. In a container, or behind a forwarded port, " +
        `write ${name}://0.0.0.0:${port} in ${key}`,
    }));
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
