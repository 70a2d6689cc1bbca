import type { Listener, ListenerEndpoint } from "@sordini/configs";
import { isWildcard } from "./machine.ts";
import { ownListener, ownListenerName, peerInterface } from "./peer-places.ts";

// Kafka's rules for several listeners on one server: each has a name, a place where it listens and
// a place where others find it, and clients are told the endpoints of the listener through which
// they came. So containers talk to each other by their own names while clients outside use the
// host's.

export interface Listeners {
  /** For clients and other brokers; empty on a node that is no broker. */
  readonly brokerListeners: readonly Listener[];
  /** For controllers and broker sessions; empty on a node that is no controller. */
  readonly controllerListeners: readonly Listener[];
  /** The name of the listener on which brokers replicate; null on no broker. */
  readonly replicationListener: string | null;
  /** That listener, where it is none of those for clients. */
  readonly ownListener: Listener | null;
}

/** The settings that decide together; names are in upper case. */
export interface ListenerSettings {
  readonly isBroker: boolean;
  readonly isController: boolean;
  /** Advertised in place of an empty host. */
  readonly hostName: string;
  /** Null where the key is not set, here and below. */
  readonly listeners: readonly ListenerEndpoint[] | null;
  readonly advertised: readonly ListenerEndpoint[] | null;
  readonly controllerNames: readonly string[];
  readonly interBrokerName: string | null;
  /** The port where the voters find this controller; null on no controller. */
  readonly controllerPort: number | null;
  /** The hosts of the voters, and this node's among them; null where it is none. */
  readonly voterHosts: readonly string[];
  readonly ownVoterHost: string | null;
  /** Protocol by name, as `listener.security.protocol.map` has it. */
  readonly protocols: ReadonlyMap<string, string> | null;
}

/** Two or more settings do not fit; `key` is the one to change, the message what would be right. */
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

/** What listens where, and who is told of it. Throws ListenerConflict. */
export function resolveListeners(configured: ListenerSettings): Listeners {
  const settings = { ...configured, advertised: advertisedForRoles(configured) };
  const endpoints = endpointsOf(settings);
  checkPorts(endpoints);
  checkProtocols(settings, endpoints);
  checkRoles(settings, endpoints);
  checkAdvertised(settings, endpoints);
  const listeners = endpoints.map((endpoint) => ({
    ...endpoint,
    host: endpoint.host || "0.0.0.0",
    advertised: advertisementOf(settings, endpoint),
  }));
  const isControllers = ({ name }: Listener): boolean => settings.controllerNames.includes(name);
  const brokerListeners = listeners.filter((listener) => !isControllers(listener));
  return {
    brokerListeners,
    controllerListeners: listeners.filter(isControllers),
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
): Pick<Listeners, "replicationListener" | "ownListener"> {
  if (!settings.isBroker) return { replicationListener: null, ownListener: null };
  if (settings.interBrokerName !== null) {
    const named = replicationListener(settings, settings.interBrokerName, brokerListeners);
    return { replicationListener: named, ownListener: null };
  }
  const advertised = brokerListeners.flatMap(({ name, advertised: told }) =>
    told === null ? [] : [{ name, ...told }],
  );
  if (advertised.length === 0) {
    throw new ListenerConflict("inter.broker.listener.name", "an advertised listener");
  }
  const { voterHosts, ownVoterHost } = settings;
  const own = ownListener({ advertised, voterHosts, ownVoterHost }, brokerListeners);
  return { replicationListener: own.name, ownListener: own };
}

/**
 * As Kafka's images do: who says only where it is found listens there on every interface. The
 * voters' list says it of a controller, which stays on the loopback interface where all nodes do.
 */
function endpointsOf(settings: ListenerSettings): readonly ListenerEndpoint[] {
  const { isBroker, listeners, advertised, controllerNames, controllerPort } = settings;
  if (listeners !== null) return listeners;
  const found = advertised?.map((endpoint) => ({ ...endpoint, host: "0.0.0.0" }));
  const endpoints = found ?? (isBroker ? listenersDefault : []);
  const [name] = controllerNames;
  if (controllerPort === null || name === undefined) return endpoints;
  if (endpoints.some((endpoint) => controllerNames.includes(endpoint.name))) return endpoints;
  const { voterHosts, ownVoterHost } = settings;
  const host = peerInterface({ advertised: advertised ?? [], voterHosts, ownVoterHost });
  return [...endpoints, { name, host, port: controllerPort }];
}

function checkPorts(endpoints: readonly ListenerEndpoint[]): void {
  for (const [index, one] of endpoints.entries()) {
    const other = endpoints.slice(index + 1).find((later) => collide(one, later));
    if (other === undefined) continue;
    const text = `a port of its own for each listener, found ${one.port} for both ${one.name}`;
    throw new ListenerConflict("listeners", `${text} and ${other.name}`);
  }
}

function collide(one: ListenerEndpoint, other: ListenerEndpoint): boolean {
  if (one.port === 0 || one.port !== other.port) return false;
  return one.host === other.host || isWildcard(one.host) || isWildcard(other.host);
}

function checkProtocols(
  { protocols }: ListenerSettings,
  endpoints: readonly ListenerEndpoint[],
): void {
  const notYet = "TLS and SASL are not supported yet";
  for (const { name } of endpoints) {
    const protocol = protocols?.get(name);
    if (protocols !== null && protocol !== "PLAINTEXT") {
      const found = protocol === undefined ? "" : `, not ${name}:${protocol} (${notYet})`;
      const text = `${name}:PLAINTEXT${found}, since listeners has a listener ${name}`;
      throw new ListenerConflict("listener.security.protocol.map", text);
    }
    // Without a map Kafka takes the name for the protocol.
    if (protocols === null && /^(SSL|SASL_PLAINTEXT|SASL_SSL)$/.test(name)) {
      throw new ListenerConflict("listeners", `no listener ${name}: ${notYet}, use PLAINTEXT`);
    }
  }
}

function checkRoles(
  { isBroker, isController, controllerNames }: ListenerSettings,
  endpoints: readonly ListenerEndpoint[],
): void {
  const controllers = endpoints.find(({ name }) => controllerNames.includes(name));
  const brokers = endpoints.find(({ name }) => !controllerNames.includes(name));
  const refuse = (allowed: string): never => {
    throw new ListenerConflict("listeners", allowed);
  };
  if (endpoints.some(({ name }) => name === ownListenerName)) {
    refuse(`no listener ${ownListenerName}, which is a reserved name`);
  }
  if (isController && controllers === undefined) {
    refuse(`a listener named ${controllerNames.join(" or ")} for the controller`);
  }
  if (isBroker && brokers === undefined) {
    refuse(`a listener for the broker, beside ${controllerNames.join(", ")}`);
  }
  if (!isBroker && brokers !== undefined) {
    const others = `or controller.listener.names with ${brokers.name} in it`;
    refuse(`no listener ${brokers.name} without process.roles=broker, ${others}`);
  }
  if (!isController && controllers !== undefined) {
    refuse(`no listener ${controllers.name} without process.roles=controller`);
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
      const text = `a host that others can reach for ${endpoint.name}, found ${endpoint.host}`;
      throw new ListenerConflict("advertised.listeners", text);
    }
  }
  if (advertised !== null || !isBroker) return;
  const silent = endpoints.find(
    (endpoint) => endpoint.host === "0.0.0.0" && !controllerNames.includes(endpoint.name),
  );
  if (silent === undefined) return;
  const text = `advertised.listeners beside it, with the host under which others find`;
  throw new ListenerConflict("listeners", `${text} ${silent.name}`);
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
    throw new ListenerConflict(key, `${choice}: a controller's listener does not serve brokers`);
  }
  throw new ListenerConflict(key, `${choice}: a broker's listener that is advertised`);
}

function nameOf({ name }: Listener): string {
  return name;
}
