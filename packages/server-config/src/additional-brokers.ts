import { join, parse } from "node:path";
import { type Endpoint, formatEndpoint, type NodeId } from "@sordini/base";
import type { Listener, ListenerEndpoint } from "@sordini/configs";
import { ConfigError } from "./given-settings.ts";
import { httpListenerName, urlOf } from "./http.ts";
import { collide } from "./listeners.ts";
import type { ServerConfig } from "./server-config.ts";

// A server can run several brokers. The first is the configured node, and this module derives the
// settings of the additional ones. Those settings depend on a broker's index and never on the
// number of brokers, so that they stay the same when that number changes.

const portMax = 65_535;
const portAdvice = "Change sordini.broker.port.step, or the ports of the listeners.";

/**
 * Returns the settings of each of the server's processes, starting with `config` itself. Throws
 * ConfigError if their ids or ports could collide, or if `log.dirs` does not fit their number.
 */
export function processConfigsOf(config: ServerConfig): readonly ServerConfig[] {
  const count = config.number("sordini.broker.count");
  if (count === 1) return [config];
  if (!config.isBroker) {
    throw new ConfigError(`Cannot run ${count} brokers, because process.roles lacks "broker"`);
  }
  const idStep = config.number("sordini.broker.id.step");
  if (config.nodeId >= idStep) {
    throw new ConfigError(
      `Cannot run ${count} brokers with node.id ${config.nodeId}, because their ids could ` +
        `collide with those on another machine. Use a node.id below ${idStep}, or raise ` +
        "sordini.broker.id.step on all machines.",
    );
  }
  const listed = config.listedDirectories.length;
  if (listed !== 1 && listed !== count) {
    throw new ConfigError(
      `Cannot run ${count} brokers with ${listed} directories in log.dirs. Each broker uses one ` +
        `directory, so list ${count}, use --brokers ${listed}, or list one for all brokers.`,
    );
  }
  const configs = [config, ...additionalBrokersOf(config).map((each) => configOf(config, each))];
  validatePorts(configs);
  validateAdvertised(configs);
  return configs;
}

/** A broker that a server runs besides the configured node. */
export interface AdditionalBroker {
  /** The position among the server's brokers, starting at 1. */
  readonly index: number;
  readonly nodeId: NodeId;
  /** The number that is added to each configured port. */
  readonly portOffset: number;
}

/**
 * Lists the brokers that follow `first`, or none if that is itself an additional broker. With the
 * default port step, a broker skips the ports of earlier ones. For example, with listeners on 9092
 * and 9192, the eleventh broker gets 9202. A configured step is followed exactly.
 */
export function additionalBrokersOf(first: ServerConfig): AdditionalBroker[] {
  const idStep = first.number("sordini.broker.id.step");
  // `processConfigsOf` keeps the id of the first of several brokers below the step.
  if (first.nodeId >= idStep) return [];
  const portStep = first.number("sordini.broker.port.step");
  const maySkip = !first.settings.has("sordini.broker.port.step");
  const http = (first.http?.endpoints ?? []).map((each) => ({ ...each, name: httpListenerName }));
  const listenersAt = (offset: number): ListenerEndpoint[] =>
    [...first.brokerListeners, ...http].map((each) => withOffset(each, offset));
  const taken = [...first.controllerListeners, ...listenersAt(0)];
  const isTaken = (listener: ListenerEndpoint) => taken.some((each) => collide(each, listener));
  const brokers: AdditionalBroker[] = [];
  const count = first.number("sordini.broker.count");
  for (let portOffset = portStep; brokers.length < count - 1; portOffset += portStep) {
    const listeners = listenersAt(portOffset);
    if (maySkip && listeners.some(isTaken)) continue;
    taken.push(...listeners);
    const index = brokers.length + 1;
    brokers.push({ index, nodeId: first.nodeId + index * idStep, portOffset });
  }
  return brokers;
}

/** Returns the id of the additional broker that uses this subdirectory of `log.dirs`, if any. */
export function brokerOfDirectory(name: string): NodeId | null {
  const id = /^broker-(\d+)$/.exec(name)?.[1];
  return id === undefined ? null : Number(id);
}

function withOffset<T extends Endpoint>(endpoint: T, portOffset: number): T {
  return endpoint.port === 0 ? endpoint : { ...endpoint, port: endpoint.port + portOffset };
}

function configOf(
  first: ServerConfig,
  { index, nodeId, portOffset }: AdditionalBroker,
): ServerConfig {
  const shifted = <T extends Endpoint>(endpoint: T): T => withOffset(endpoint, portOffset);
  const derived: ServerConfig = {
    ...first,
    nodeId,
    serverId: first.nodeId,
    isController: false,
    isStandalone: false,
    ownController: null,
    controllerListeners: [],
    metadataDirectory: null,
    brokerListeners: first.brokerListeners.map((listener) => ({
      ...shifted(listener),
      advertised: listener.advertised && shifted(listener.advertised),
    })),
    http: first.http && { ...first.http, endpoints: first.http.endpoints.map(shifted) },
    logDirectory: first.listedDirectories[index] ?? join(first.logDirectory, `broker-${nodeId}`),
  };
  const changed = changedSettings(derived);
  return {
    ...derived,
    settings: new Map([...first.settings, ...changed]),
    text: (key) => changed.get(key) ?? first.text(key),
    number: (key) => (key === "node.id" ? nodeId : first.number(key)),
  };
}

/** Returns the derived values as text, which is how the broker describes them to clients. */
function changedSettings(config: ServerConfig): ReadonlyMap<string, string> {
  const { nodeId, brokerListeners, logDirectory, http, settings } = config;
  const advertised = brokerListeners.flatMap(advertisedEndpointOf);
  const changed = new Map([
    ["process.roles", "broker"],
    ["node.id", `${nodeId}`],
    ["broker.id", `${nodeId}`],
    ["log.dirs", logDirectory],
    ["listeners", brokerListeners.map(formatListener).join()],
    ["advertised.listeners", advertised.map(formatListener).join()],
  ]);
  if (settings.has("log.dir")) changed.set("log.dir", logDirectory);
  if (http !== null) changed.set("sordini.http.listeners", http.endpoints.map(urlOf).join());
  const auditLog = settings.get("sordini.audit.log");
  if (auditLog !== undefined && auditLog !== "stdout" && auditLog !== "off") {
    // Two processes cannot rotate one file.
    const { dir, name, ext } = parse(auditLog);
    changed.set("sordini.audit.log", join(dir, `${name}-${nodeId}${ext}`));
  }
  return changed;
}

function validatePorts(configs: readonly ServerConfig[]): void {
  const bound: ListenerEndpoint[] = [];
  for (const { nodeId, brokerListeners, controllerListeners, http } of configs) {
    const ofNode = <T extends Endpoint>(endpoint: T, name: string): ListenerEndpoint => ({
      ...endpoint,
      name: `${name} of node ${nodeId}`,
    });
    const own = [
      ...[...brokerListeners, ...controllerListeners].map((each) => ofNode(each, each.name)),
      ...(http?.endpoints ?? []).map((each) => ofNode(each, httpListenerName)),
    ];
    const advertised = brokerListeners.flatMap(advertisedEndpointOf);
    for (const { name, port } of [...own, ...advertised.map((each) => ofNode(each, each.name))]) {
      if (port <= portMax) continue;
      throw new ConfigError(
        `Listener ${name} would have port ${port}, above ${portMax}. ${portAdvice}`,
      );
    }
    for (const listener of own) {
      const other = bound.find((each) => collide(each, listener));
      if (other === undefined) continue;
      throw new ConfigError(
        `Listeners ${other.name} and ${listener.name} would both use port ${other.port}. ` +
          portAdvice,
      );
    }
    bound.push(...own);
  }
}

/** Behind a port mapping, advertised addresses can collide although the bound ones do not. */
function validateAdvertised(configs: readonly ServerConfig[]): void {
  const owners = new Map<string, { readonly nodeId: NodeId; readonly name: string }>();
  for (const { nodeId, brokerListeners } of configs) {
    for (const endpoint of brokerListeners.flatMap(advertisedEndpointOf)) {
      if (endpoint.port === 0) continue;
      const address = formatEndpoint(endpoint);
      const other = owners.get(address);
      if (other !== undefined && other.nodeId !== nodeId) {
        throw new ConfigError(
          `Listeners ${other.name} of node ${other.nodeId} and ${endpoint.name} of node ` +
            `${nodeId} would both advertise ${address}. ${portAdvice}`,
        );
      }
      owners.set(address, { nodeId, name: endpoint.name });
    }
  }
}

function advertisedEndpointOf({ name, advertised }: Listener): ListenerEndpoint[] {
  return advertised === null ? [] : [{ name, ...advertised }];
}

function formatListener(listener: ListenerEndpoint): string {
  return `${listener.name}://${formatEndpoint(listener)}`;
}
