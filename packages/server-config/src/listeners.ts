import { internalListenerName } from "@sordini/base";
import type { Listener, ListenerEndpoint } from "@sordini/configs";
import { isLoopback, isWildcard } from "./machine.ts";
import { internalListener, peerInterface } from "./internal-listener.ts";

// This module implements Kafka's rules for multiple listeners. Each listener has a name, a bind
// address and an advertised address. A client receives the advertised addresses of the listener
// that it connected to, so containers can use their own host names while external clients use the
// host's.

export interface Listeners {
  /** The listeners for clients and other brokers. Empty on a controller-only node. */
  readonly brokerListeners: readonly Listener[];
  /** The listeners for controllers and broker sessions. Empty on a broker-only node. */
  readonly controllerListeners: readonly Listener[];
  /** The name of the listener that brokers use for replication. Null on a controller-only node. */
  readonly replicationListener: string | null;
  /** The replication-only listener that is added if `inter.broker.listener.name` is not set. */
  readonly internalListener: Listener | null;
}

/** The settings that together determine the listeners. Listener names are in upper case. */
export interface ListenerSettings {
  readonly isBroker: boolean;
  readonly isController: boolean;
  /** The host name that is advertised for a listener with an empty host. */
  readonly hostName: string;
  readonly isContainer: boolean;
  /** Null if the key is not set. The same holds for `advertised` and `interBrokerName`. */
  readonly listeners: readonly ListenerEndpoint[] | null;
  readonly advertised: readonly ListenerEndpoint[] | null;
  readonly controllerNames: readonly string[];
  readonly interBrokerName: string | null;
  /** The port on which other voters reach this controller. Null on a broker-only node. */
  readonly controllerPort: number | null;
  readonly voterHosts: readonly string[];
  /** This node's host in the voter list, or null if it is not a voter. */
  readonly ownVoterHost: string | null;
  /** `security.inter.broker.protocol`, or null if it is not set. */
  readonly interBrokerProtocol: string | null;
}

/**
 * Thrown when listener settings contradict each other. `key` is the setting to change, and the
 * message describes its valid values.
 */
export class ListenerConflict extends Error {
  override readonly name = "ListenerConflict";
  readonly key: string;

  constructor(key: string, allowed: string) {
    super(allowed);
    this.key = key;
  }
}

const listenersDefault: readonly ListenerEndpoint[] = [
  { name: "PLAINTEXT", host: "127.0.0.1", port: 9092 },
];

/** Returns the bind and advertised address of each listener. Throws ListenerConflict. */
export function resolveListeners(configured: ListenerSettings): Listeners {
  const settings = { ...configured, advertised: advertisedForRoles(configured) };
  const endpoints = endpointsOf(settings);
  checkControllerPort(settings);
  checkPorts(endpoints);
  checkRoles(settings, endpoints);
  checkAdvertised(settings, endpoints);
  const isControllerListener = ({ name }: ListenerEndpoint): boolean =>
    settings.controllerNames.includes(name);
  const ofBroker = endpoints
    .filter((endpoint) => !isControllerListener(endpoint))
    .map((endpoint) => ({ ...endpoint, host: endpoint.host || settings.hostName }));
  const listeners = endpoints.map((endpoint) => {
    const advertised = advertisementOf(settings, endpoint);
    // Other nodes find a listed controller in their list of voters, and not by its host name.
    const isListed =
      settings.advertised === null &&
      settings.ownVoterHost !== null &&
      isControllerListener(endpoint);
    const told = { ...endpoint, host: isListed ? undefined : advertised?.host };
    const host =
      endpoint.host ||
      interfaceOf({ ...settings, advertised: settings.advertised ?? ofBroker }, told);
    return { ...endpoint, host, advertised };
  });
  const brokerListeners = listeners.filter((listener) => !isControllerListener(listener));
  return {
    brokerListeners,
    controllerListeners: listeners.filter(isControllerListener),
    ...peerListener(settings, brokerListeners),
  };
}

/**
 * Brokers and controllers often share one advertised.listeners. As in Kafka, a node ignores the
 * entries of the role that it does not have.
 */
function advertisedForRoles(settings: ListenerSettings): readonly ListenerEndpoint[] | null {
  const { advertised, controllerNames, isBroker, isController, hostName } = settings;
  if (advertised === null) return null;
  return advertised
    .filter(({ name }) => (controllerNames.includes(name) ? isController : isBroker))
    .map((endpoint) => ({ ...endpoint, host: endpoint.host || hostName }));
}

function peerListener(
  settings: ListenerSettings,
  brokerListeners: readonly Listener[],
): Pick<Listeners, "replicationListener" | "internalListener"> {
  if (!settings.isBroker) return { replicationListener: null, internalListener: null };
  // As in Kafka, the inter-broker protocol selects the listener that is named after it.
  const ofProtocol = brokerListeners.find(({ name }) => name === settings.interBrokerProtocol);
  const interBrokerName = settings.interBrokerName ?? ofProtocol?.name ?? null;
  if (interBrokerName !== null) {
    const named = replicationListener(settings, interBrokerName, brokerListeners);
    return { replicationListener: named, internalListener: null };
  }
  const advertised = brokerListeners.flatMap(({ name, advertised: endpoint }) =>
    endpoint === null ? [] : [{ name, ...endpoint }],
  );
  if (advertised.length === 0) {
    throw new ListenerConflict("inter.broker.listener.name", "an advertised listener");
  }
  const { voterHosts, ownVoterHost } = settings;
  const own = internalListener({ advertised, voterHosts, ownVoterHost }, brokerListeners);
  return { replicationListener: own.name, internalListener: own };
}

/**
 * Returns the addresses to bind. If `listeners` is not set, the node binds each advertised
 * listener. A controller also binds its port from the voter list, and does so on loopback if all
 * configured hosts are loopback addresses.
 */
function endpointsOf(settings: ListenerSettings): readonly ListenerEndpoint[] {
  const { isBroker, listeners, advertised, controllerNames, controllerPort } = settings;
  if (listeners !== null) {
    return listeners.filter(({ name }) => settings.isController || !controllerNames.includes(name));
  }
  const found = advertised?.map((endpoint) => ({
    ...endpoint,
    host: interfaceOf(settings, endpoint),
  }));
  const endpoints = found ?? (isBroker ? listenersDefault : []);
  const [name] = controllerNames;
  if (controllerPort === null || name === undefined) return endpoints;
  if (endpoints.some((endpoint) => controllerNames.includes(endpoint.name))) return endpoints;
  const { voterHosts, ownVoterHost } = settings;
  const host = peerInterface({ advertised: advertised ?? [], voterHosts, ownVoterHost });
  return [...endpoints, { name, host, port: controllerPort }];
}

/**
 * Returns the address to bind for a listener whose user has chosen none. `host` is the advertised
 * one, if any. Only this machine can use a loopback advertisement, except in a container, whose
 * published ports arrive on another interface.
 */
function interfaceOf(
  settings: ListenerSettings,
  { name, host }: { readonly name: string; readonly host: string | undefined },
): string {
  const { isContainer, controllerNames, voterHosts, ownVoterHost, advertised } = settings;
  if (isContainer) return "0.0.0.0";
  const told = host ?? peerInterface({ ...settings, advertised: advertised ?? [] });
  // Other nodes find a controller in their list of voters, whatever it advertises.
  const isController = controllerNames.includes(name);
  if (!isLoopback(told) || (isController && !voterHosts.every(isLoopback))) return "0.0.0.0";
  const address = (isController ? ownVoterHost : null) ?? told;
  return address.toLowerCase() === "localhost" ? "127.0.0.1" : address;
}

/** Without a controller listener, the port comes from the voters, so the error names that key. */
function checkControllerPort(settings: ListenerSettings): void {
  const { isBroker, controllerNames, controllerPort } = settings;
  const given = settings.listeners ?? settings.advertised ?? [];
  if (!isBroker || given.some(({ name }) => controllerNames.includes(name))) return;
  const other = given.find(({ port }) => port !== 0 && port === controllerPort);
  if (other === undefined) return;
  throw new ListenerConflict(
    "controller.quorum.voters",
    `id@host:port with a free port for the controller, but ${other.name} uses ${other.port}`,
  );
}

function checkPorts(endpoints: readonly ListenerEndpoint[]): void {
  for (const [index, one] of endpoints.entries()) {
    const other = endpoints.slice(index + 1).find((later) => collide(one, later));
    if (other === undefined) continue;
    throw new ListenerConflict(
      "listeners",
      `a different port for each listener, but ${one.name} and ${other.name} both use ${one.port}`,
    );
  }
}

/** Returns whether two listeners on one machine would bind the same address. */
export function collide(one: ListenerEndpoint, other: ListenerEndpoint): boolean {
  if (one.port === 0 || one.port !== other.port) return false;
  return one.host === other.host || isWildcard(one.host) || isWildcard(other.host);
}

function checkRoles(
  { isBroker, isController, controllerNames, controllerPort }: ListenerSettings,
  endpoints: readonly ListenerEndpoint[],
): void {
  const controllers = endpoints.find(({ name }) => controllerNames.includes(name));
  const brokers = endpoints.find(({ name }) => !controllerNames.includes(name));
  const refuse = (allowed: string): never => {
    throw new ListenerConflict("listeners", allowed);
  };
  if (endpoints.some(({ name }) => name === internalListenerName)) {
    refuse(`no listener ${internalListenerName}, which is a reserved name`);
  }
  if (isController && controllers === undefined) {
    const example = `${controllerNames[0]}://:${controllerPort}`;
    refuse(
      `a listener named ${controllerNames.join(" or ")} for the controller, such as ${example}`,
    );
  }
  if (isBroker && brokers === undefined) {
    refuse(`a listener for the broker in addition to ${controllerNames.join(", ")}`);
  }
  if (!isBroker && brokers !== undefined) {
    const { name } = brokers;
    refuse(
      `no listener ${name} without process.roles=broker, unless it is in controller.listener.names`,
    );
  }
}

function checkAdvertised(
  { isBroker, controllerNames, advertised }: ListenerSettings,
  endpoints: readonly ListenerEndpoint[],
): void {
  const names = endpoints.map(({ name }) => name);
  for (const endpoint of advertised ?? []) {
    if (!names.includes(endpoint.name)) {
      const text = `only names of listeners (${names.join(", ")}), found ${endpoint.name}`;
      throw new ListenerConflict("advertised.listeners", text);
    }
    if (endpoint.host === "0.0.0.0") {
      const text = `a routable host for ${endpoint.name}, found ${endpoint.host}`;
      throw new ListenerConflict("advertised.listeners", text);
    }
  }
  if (advertised !== null || !isBroker) return;
  const unroutable = endpoints.find(
    (endpoint) => endpoint.host === "0.0.0.0" && !controllerNames.includes(endpoint.name),
  );
  if (unroutable === undefined) return;
  throw new ListenerConflict(
    "listeners",
    `0.0.0.0 only if advertised.listeners gives a routable host for ${unroutable.name}`,
  );
}

function advertisementOf(
  { advertised, hostName }: ListenerSettings,
  endpoint: ListenerEndpoint,
): Listener["advertised"] {
  const given = advertised === null ? endpoint : advertised.find(isSame);
  return given === undefined ? null : { host: given.host || hostName, port: given.port };

  function isSame({ name }: ListenerEndpoint): boolean {
    return name === endpoint.name;
  }
}

function replicationListener(
  { controllerNames }: ListenerSettings,
  interBrokerName: string,
  brokerListeners: readonly Listener[],
): string {
  const key = "inter.broker.listener.name";
  const names = brokerListeners.filter(({ advertised }) => advertised !== null).map(nameOf);
  if (names.includes(interBrokerName)) return interBrokerName;
  const choice = names.join(" or ");
  if (names.length === 0) throw new ListenerConflict(key, "an advertised listener");
  if (controllerNames.includes(interBrokerName)) {
    throw new ListenerConflict(
      key,
      `${choice} (a controller listener cannot be used between brokers)`,
    );
  }
  throw new ListenerConflict(key, `${choice} (it must be an advertised broker listener)`);
}

function nameOf({ name }: Listener): string {
  return name;
}
