import { usesTls } from "@sordini/model";
import {
  classifyUnsupported,
  parseList,
  parseListeners,
  parsePrefixedKey,
  parseProtocols,
  serverConfigs,
} from "@sordini/configs";
import { parseStoreUrl } from "@sordini/node-ports/object-store/location";
import { readAclSettings } from "./acl-settings.ts";
import { hasNodeData } from "./container.ts";
import {
  impliedControllerPort,
  type NamedControllers,
  ownController,
  readControllers,
  withStandaloneVoter,
} from "./controllers.ts";
import { listedDirectoriesOf } from "./data-directories.ts";
import { ConfigError, GivenSettings, showSetting } from "./given-settings.ts";
import { readHttpConfig } from "./http.ts";
import { withCertifiedHost, withHostsOf } from "./internal-listener.ts";
import { ListenerConflict, type Listeners, resolveListeners } from "./listeners.ts";
import { isLoopback, type Machine, thisMachine } from "./machine.ts";
import {
  type Notice,
  noticesOfAdjusted,
  noticesOfEmptyHosts,
  noticesOfListeners,
  noticesOfSecurity,
  noticesOfVoters,
} from "./notices.ts";
import type { Property } from "./properties.ts";
import { readSecurity, type SecurityConfig } from "./security.ts";
import type { ServerConfig } from "./server-config.ts";
import { noticesOfSettings } from "./setting-notices.ts";

export { ConfigError };

export interface LoadedConfig {
  readonly config: ServerConfig;
  readonly notices: readonly Notice[];
}

/**
 * Converts properties to settings. Where a key is given twice the later property wins, so pass
 * the file first, then the environment, then overrides. Throws ConfigError.
 */
export function loadConfig(
  properties: readonly Property[],
  machine: Machine = thisMachine(),
): LoadedConfig {
  const latest = latestByKey(properties);
  refuseUnsupported(latest);
  const given = new GivenSettings(latest);
  const config = toServerConfig(given, latest, machine);
  const notices = [
    ...noticesOfSettings([...latest.values()], config),
    ...noticesOfAdjusted(given, config),
    ...noticesOfListeners(given, config),
    ...noticesOfEmptyHosts(given, config),
    ...noticesOfVoters(config),
    ...noticesOfSecurity(given, config),
  ];
  return { config, notices };
}

/** Returns the last property of each key, ordered by that last occurrence. */
function latestByKey(properties: readonly Property[]): ReadonlyMap<string, Property> {
  const latest = new Map<string, Property>();
  for (const property of properties) {
    if (property.value.trim() === "" && isUnsetWhenEmpty(property.key)) continue;
    latest.delete(property.key);
    latest.set(property.key, property);
  }
  return latest;
}

/** Whether an empty value means "not set". Compose files pass unset variables as empty strings. */
function isUnsetWhenEmpty(key: string): boolean {
  // Falling back to another directory would start the node without its data.
  if (key === "log.dirs") return false;
  const isOptionalAlias = key === "broker.id" || key === "cluster.id";
  return (
    isOptionalAlias ||
    key === "replica.selector.class" ||
    serverConfigs.get(parsePrefixedKey(key)?.key ?? key)?.defaultValue === null
  );
}

function refuseUnsupported(latest: ReadonlyMap<string, Property>): void {
  for (const property of latest.values()) {
    const unsupported = classifyUnsupported(property.key, property.value);
    const advice =
      unsupported?.action === "refuse" ? unsupported.advice : checkZooKeeper(property, latest);
    if (advice !== null) throw new ConfigError(`${showSetting(property)}: ${advice}`);
  }
}

/**
 * Kafka ignores a leftover zookeeper.connect if KRaft is configured too. Without KRaft settings it
 * must be an error, because each broker would use the image's defaults and start its own cluster.
 */
function checkZooKeeper(
  { key, value, source }: Property,
  latest: ReadonlyMap<string, Property>,
): string | null {
  if (key !== "zookeeper.connect" || value.trim() === "") return null;
  const roles = latest.get("process.roles");
  const withoutLine = (location: string): string => location.replace(/:\d+$/, "");
  // Roles in another file are the image's defaults.
  const isInSameFile = roles !== undefined && withoutLine(roles.source) === withoutLine(source);
  if (isInSameFile || (roles !== undefined && roles.origin !== "file")) return null;
  return (
    "ZooKeeper is not supported. Replace the key with controller.quorum.voters, or each broker " +
    "forms its own cluster. See docs/migrate/zookeeper-tutorials.md."
  );
}

interface Identity {
  readonly isBroker: boolean;
  readonly isController: boolean;
  readonly nodeId: number;
  readonly machine: Machine;
}

function toServerConfig(
  given: GivenSettings,
  properties: ReadonlyMap<string, Property>,
  machine: Machine,
): ServerConfig {
  const roles = parseList(given.text("process.roles"));
  const isBroker = roles.includes("broker");
  const isController = roles.includes("controller");
  const nodeId = given.typed("node.id") as number;
  const identity = { isBroker, isController, nodeId, machine };
  const named = readControllers(given, identity);
  const listeners = readListeners(given, identity, named);
  const controllers = withStandaloneVoter(named, { ...identity, ...listeners });
  const isStandalone = isController && controllers.voters.length === 1;
  checkAddressLimits(given);
  const intervals = heartbeatIntervals(given);
  const security = readSecurity({
    given,
    properties,
    listeners,
    controllerListenerName: controllerNamesOf(given)[0] ?? "CONTROLLER",
    protocols: given.parsed("listener.security.protocol.map", parseProtocols),
  });
  return {
    isBroker,
    isController,
    isStandalone,
    nodeId,
    clusterId: given.optional("sordini.cluster.id"),
    ...controllers,
    ownController: ownController(controllers, { ...identity, ...listeners }),
    ...listeners,
    internalListener: internalListenerOf(listeners, security),
    security,
    http: readHttpConfig(given, httpInterfaceOf(listeners, machine)),
    logDirectory: logDirectoryOf(given),
    listedDirectories: listedDirectoriesOf(given),
    objectStoreUrl: objectStoreUrlOf(given),
    metadataDirectory: given.optional("metadata.log.dir"),
    rack: given.optional("broker.rack"),
    hostId: given.optional("sordini.host.id") ?? machine.hostName,
    number: (key) => intervals.get(key) ?? (given.typed(key) as number),
    boolean: (key) => given.typed(key) === true,
    text: (key) => given.text(key),
    settings: given.canonical,
    acls: readAclSettings(given.canonical),
  };
}

/** HTTP is no more open than the other listeners, except that the image publishes its port. */
function httpInterfaceOf(listeners: Listeners, { isContainer = false }: Machine): string {
  const { brokerListeners, controllerListeners, internalListener } = listeners;
  const others = [...brokerListeners, ...controllerListeners, internalListener ?? []].flat();
  return !isContainer && others.every(({ host }) => isLoopback(host)) ? "127.0.0.1" : "0.0.0.0";
}

function internalListenerOf(
  { internalListener, brokerListeners }: Listeners,
  { protocolOf }: SecurityConfig,
): Listeners["internalListener"] {
  if (internalListener === null) return null;
  const isPlaintext = ({ name }: { readonly name: string }) => protocolOf(name) === "PLAINTEXT";
  const kafkaDefault = brokerListeners.find(({ name }) => name === "PLAINTEXT");
  if (kafkaDefault && isPlaintext(internalListener) && !brokerListeners.every(isPlaintext)) {
    return withHostsOf(kafkaDefault, internalListener);
  }
  if (!usesTls(protocolOf(internalListener.name))) return internalListener;
  return withCertifiedHost(internalListener, brokerListeners);
}

/** A node must find its data again if the order of the directories changes. */
function logDirectoryOf(given: GivenSettings): string {
  const directories = listedDirectoriesOf(given);
  // With several brokers, the data in the other directories is theirs.
  if (given.typed("sordini.broker.count") !== 1) return directories[0];
  return directories.find(hasNodeData) ?? directories[0];
}

function objectStoreUrlOf(given: GivenSettings): string | null {
  const key = "sordini.object.store.url";
  const url = given.optional(key);
  try {
    if (url !== null) parseStoreUrl(url);
    return url;
  } catch (error) {
    throw new ConfigError(`${given.propertyOf(key)?.source}: ${key}: ${(error as Error).message}`);
  }
}

function checkAddressLimits(given: GivenSettings): void {
  const key = "max.connections.per.ip";
  if (given.optional(key) !== "0" || given.text(`${key}.overrides`) !== "") return;
  throw given.invalid(key, `0 only if ${key}.overrides lists the hosts that may connect`);
}

function readListeners(
  given: GivenSettings,
  identity: Identity,
  named: NamedControllers,
): Listeners {
  const { isBroker, isController, nodeId, machine } = identity;
  const { voters, bootstrapServers } = named;
  try {
    return resolveListeners({
      isBroker,
      isController,
      hostName: machine.hostName,
      isContainer: machine.isContainer === true,
      controllerPort: isController ? impliedControllerPort(named, identity) : null,
      voterHosts: [...voters, ...bootstrapServers].map(({ host }) => host),
      ownVoterHost: voters.find((voter) => voter.nodeId === nodeId)?.host ?? null,
      listeners: given.parsed("listeners", parseListeners),
      advertised: given.parsed("advertised.listeners", parseListeners),
      controllerNames: controllerNamesOf(given),
      interBrokerName: given.optional("inter.broker.listener.name")?.toUpperCase() ?? null,
      interBrokerProtocol: given.optional("security.inter.broker.protocol")?.toUpperCase() ?? null,
    });
  } catch (error) {
    if (!(error instanceof ListenerConflict)) throw error;
    throw given.invalid(error.key, error.message);
  }
}

function controllerNamesOf(given: GivenSettings): readonly string[] {
  return parseList(given.text("controller.listener.names").toUpperCase());
}

/**
 * Adjusts each heartbeat interval to its timeout, so that one late heartbeat is never fatal.
 * Sordini's defaults are shorter than Kafka's, and a file may set only one value of a pair.
 */
function heartbeatIntervals(given: GivenSettings): ReadonlyMap<string, number> {
  const number = (key: string): number => given.typed(key) as number;
  const sessionKey = "broker.session.timeout.ms";
  const threeHeartbeatsMs = Math.min(3 * number("broker.heartbeat.interval.ms"), 0x7fff_ffff);
  if (threeHeartbeatsMs > number(sessionKey)) given.setDefault(sessionKey, `${threeHeartbeatsMs}`);
  const fitted = (intervalKey: string, timeoutKey: string): [string, number] => [
    intervalKey,
    Math.min(number(intervalKey), Math.floor(number(timeoutKey) / 2)),
  ];
  return new Map([
    fitted("broker.heartbeat.interval.ms", sessionKey),
    fitted("sordini.controller.heartbeat.interval.ms", "controller.quorum.election.timeout.ms"),
  ]);
}
