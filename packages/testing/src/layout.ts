import { freePorts } from "./ports.ts";

/** Where one node listens. */
export interface NodeLayout {
  readonly nodeId: number;
  /** The first is for clients. If the node is a controller, the last is for controllers. */
  readonly listeners: readonly ListenerLayout[];
  /** The advertised address of the client listener. */
  readonly address: string;
  /** The node's entry in `controller.quorum.voters`, or null if it is only a broker. */
  readonly voter: string | null;
  /** The address of the HTTP listener, or null if the node has none. */
  readonly httpUrl: string | null;
}

export interface ListenerLayout {
  readonly name: string;
  /** The port that the process listens on. */
  readonly port: number;
  /** The port that clients and other nodes connect to. It differs only if there is a proxy. */
  readonly advertisedPort: number;
}

export interface LayoutOptions {
  /** The client port of node 1, or undefined for free ports. */
  readonly firstPort: number | undefined;
  /** Whether the nodes have an HTTP listener, and optionally the HTTP port of node 1. */
  readonly http: boolean | { readonly port: number };
  readonly hasProxy: boolean;
  readonly isSecure: boolean;
  /** Whether the nodes are controllers as well as brokers. */
  readonly isController: boolean;
}

/** Chooses the listeners and ports of each node. */
export async function chooseLayouts(
  nodeIds: readonly number[],
  { firstPort, http, hasProxy, isSecure, isController }: LayoutOptions,
): Promise<NodeLayout[]> {
  // In a secure cluster, clients and nodes authenticate differently, and on separate listeners.
  const [clientName, ...internalNames] = isSecure ? ["CLIENT", "INTERNAL"] : ["PLAINTEXT"];
  // The ports that the caller has chosen are free too, and must not be given to another listener.
  const chosen = [firstPort, typeof http === "boolean" ? undefined : http.port].flatMap((first) =>
    first === undefined ? [] : nodeIds.map((nodeId) => first + nodeId - 1),
  );
  const count = nodeIds.length * (2 * (2 + internalNames.length) + 1);
  const ports = (await freePorts(count)).filter((port) => !chosen.includes(port));
  const takePort = (): number => ports.pop() as number;
  const listener = (name: string, advertisedPort = takePort()): ListenerLayout => {
    return { name, port: hasProxy ? takePort() : advertisedPort, advertisedPort };
  };
  return nodeIds.map((nodeId) => {
    const clientPort = firstPort === undefined ? undefined : firstPort + nodeId - 1;
    const client = listener(clientName, clientPort);
    const listeners = [client, ...internalNames.map((name) => listener(name))];
    const address = `127.0.0.1:${client.advertisedPort}`;
    const httpPort = typeof http === "boolean" ? takePort() : http.port + nodeId - 1;
    const httpUrl = http === false ? null : `http${isSecure ? "s" : ""}://127.0.0.1:${httpPort}`;
    if (!isController) return { nodeId, listeners, address, voter: null, httpUrl };
    const controller = listener("CONTROLLER");
    const voter = `${nodeId}@127.0.0.1:${controller.advertisedPort}`;
    return { nodeId, listeners: [...listeners, controller], address, voter, httpUrl };
  });
}

/** Formats `listeners` or `advertised.listeners`. */
export function listenersText({ listeners }: NodeLayout, port: "port" | "advertisedPort"): string {
  return listeners.map((listener) => `${listener.name}://127.0.0.1:${listener[port]}`).join(",");
}

/** Returns the nodes' client addresses, separated by commas. */
export function bootstrapOf(nodes: readonly Pick<NodeLayout, "address">[]): string {
  return nodes.map(({ address }) => address).join(",");
}
