import { type Endpoint, isValidEndpoint } from "@sordini/base";
import { type Listener, parseBootstrapServers, parseVoters, type Voter } from "@sordini/configs";
import type { GivenSettings } from "./given-settings.ts";
import { isLoopback, isWildcard, type Machine } from "./machine.ts";

const votersKey = "controller.quorum.voters";
const bootstrapKey = "controller.quorum.bootstrap.servers";
const controllerPortDefault = 9093;

/** The configured controllers, either with their ids or by address alone (KIP-853). */
export interface NamedControllers {
  readonly voters: readonly Voter[];
  /** Empty if there are voters. */
  readonly bootstrapServers: readonly Endpoint[];
}

/** Reads the voters or, without them, the bootstrap servers. Throws ConfigError. */
export function readControllers(
  given: GivenSettings,
  { nodeId, isController }: { readonly nodeId: number; readonly isController: boolean },
): NamedControllers {
  const voters = given.parsed(votersKey, parseVoters) ?? [];
  const bootstrapServers = given.parsed(bootstrapKey, parseBootstrapServers) ?? [];
  if (voters.length === 0) {
    if (bootstrapServers.length > 0) return { voters, bootstrapServers };
    throw given.invalid(votersKey, `id@host:port for each controller, or ${bootstrapKey} instead`);
  }
  if (isController && !voters.some((voter) => voter.nodeId === nodeId)) {
    const ids = voters.map((voter) => voter.nodeId).join(", ");
    throw given.invalid(votersKey, `node.id ${nodeId} among the voters (${ids})`);
  }
  return { voters, bootstrapServers: [] };
}

/** Returns the port for a controller whose listener is not configured. */
export function impliedControllerPort(
  { voters, bootstrapServers }: NamedControllers,
  { nodeId, machine }: { readonly nodeId: number; readonly machine: Machine },
): number {
  const own =
    voters.find((voter) => voter.nodeId === nodeId) ??
    bootstrapServers.find(({ host }) => machine.isOwnHost(host));
  return own?.port ?? controllerPortDefault;
}

interface NodeDescription {
  readonly nodeId: number;
  /** Empty on a node that is not a controller. */
  readonly controllerListeners: readonly Listener[];
  readonly machine: Machine;
}

/**
 * Returns this controller's address: its entry in the voter list or else, as in Kafka, the
 * advertised address of its first controller listener. Returns null on a broker-only node.
 */
export function ownController(
  { voters }: NamedControllers,
  { nodeId, controllerListeners, machine }: NodeDescription,
): Voter | null {
  const [listener] = controllerListeners;
  if (listener === undefined) return null;
  const voter = voters.find((each) => each.nodeId === nodeId);
  if (voter !== undefined) return voter;
  const { host, port } = listener.advertised ?? listener;
  return { nodeId, host: isWildcard(host) ? machine.hostName : host, port };
}

/**
 * Returns the endpoint that this controller advertises to the others. Returns undefined if the
 * kernel chooses the port, or if this node's voter entry is a local address such as
 * `localhost:9093` while other voters are remote, because they would connect to themselves.
 */
export function advertisedEndpoint(config: {
  readonly voters: readonly Voter[];
  readonly ownController: Voter | null;
}): Endpoint | undefined {
  const { voters, ownController: own } = config;
  if (own === null || !isValidEndpoint(own)) return undefined;
  const isLocal = ({ host }: Voter): boolean => isLoopback(host) || isWildcard(host);
  const isListed = voters.some(({ nodeId }) => nodeId === own.nodeId);
  if (isListed && isLocal(own) && !voters.every(isLocal)) return undefined;
  return { host: own.host, port: own.port };
}

/**
 * Makes a controller the only voter if every bootstrap server is that controller itself, as in
 * Kafka's own server.properties. Kafka needs `format --standalone` for this. If the list names
 * any other node, a cluster may exist there, and starting a second one would split the data.
 */
export function withStandaloneVoter(
  named: NamedControllers,
  node: NodeDescription,
): NamedControllers {
  const { nodeId, controllerListeners, machine } = node;
  const [first] = named.bootstrapServers;
  const isThisNode = (server: Endpoint): boolean =>
    controllerListeners.some((listener) => isAddressOf(server, listener, machine));
  if (first === undefined || !named.bootstrapServers.every(isThisNode)) return named;
  return { voters: [{ nodeId, ...first }], bootstrapServers: [] };
}

function isAddressOf(server: Endpoint, listener: Listener, machine: Machine): boolean {
  const { advertised } = listener;
  if (advertised?.port === server.port && isSameHost(advertised.host, server.host)) return true;
  if (listener.port !== server.port) return false;
  if (isWildcard(listener.host)) return machine.isOwnHost(server.host);
  return isSameHost(listener.host, server.host);
}

function isSameHost(one: string, other: string): boolean {
  const normalize = (host: string): string =>
    host.toLowerCase().replace(/^localhost$/, "127.0.0.1");
  return normalize(one) === normalize(other);
}
