import { freePorts } from "./ports.ts";

/** Where one node listens. */
export interface NodeLayout {
  readonly nodeId: number;
  /** The first is for clients, and the last for controllers. */
  readonly listeners: readonly ListenerLayout[];
  /** The advertised address of the client listener. */
  readonly address: string;
  /** The node's entry in `controller.quorum.voters`. */
  readonly voter: string;
}

export interface ListenerLayout {
  readonly name: string;
  /** The port that the process listens on. */
  readonly port: number;
  /** The port that clients and other nodes connect to. It differs only if there is a proxy. */
  readonly advertisedPort: number;
}

export interface LayoutOptions {
  readonly count: number;
  /** The client port of node 1, or undefined for free ports. */
  readonly firstPort: number | undefined;
  readonly hasProxy: boolean;
  readonly isSecure: boolean;
}

/** Chooses the listeners and ports of each node. */
export async function chooseLayouts(options: LayoutOptions): Promise<NodeLayout[]> {
  const { count, firstPort, hasProxy, isSecure } = options;
  // In a secure cluster, clients and nodes authenticate differently, and on separate listeners.
  const [clientName, ...internalNames] = isSecure ? ["CLIENT", "INTERNAL"] : ["PLAINTEXT"];
  const ports = await freePorts(count * 2 * (2 + internalNames.length));
  const takePort = (): number => ports.pop() as number;
  const listener = (name: string, port = takePort()): ListenerLayout => {
    return { name, port, advertisedPort: hasProxy ? takePort() : port };
  };
  return Array.from({ length: count }, (_, index) => {
    const nodeId = index + 1;
    const client = listener(clientName, firstPort === undefined ? undefined : firstPort + index);
    const controller = listener("CONTROLLER");
    return {
      nodeId,
      listeners: [client, ...internalNames.map((name) => listener(name)), controller],
      address: `127.0.0.1:${client.advertisedPort}`,
      voter: `${nodeId}@127.0.0.1:${controller.advertisedPort}`,
    };
  });
}

/** Formats `listeners` or `advertised.listeners`. */
export function listenersText({ listeners }: NodeLayout, port: "port" | "advertisedPort"): string {
  return listeners.map((listener) => `${listener.name}://127.0.0.1:${listener[port]}`).join(",");
}
