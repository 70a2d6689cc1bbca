import { joinBytes, type NodeId } from "@sordini/base";
import {
  loadAdmin,
  loadQueueWorker,
  type Socket,
  type SocketHandlers,
  type Sockets,
} from "@sordini/client/internal";
import { ConnectError } from "@sordini/security";
import type { SimProcess } from "../world/sim-process.ts";
import type { Connection } from "./connection.ts";
import { AcceptedSocket, type KafkaEndpoint } from "./kafka-socket.ts";
import type { Network } from "./network.ts";

// An import during a run would take real time, so the run would not be deterministic.
await Promise.all([loadAdmin(), loadQueueWorker()]);

export interface SimulatedSocketsOptions {
  readonly network: {
    connect(
      options: Parameters<Network["connect"]>[0],
    ): Pick<Connection, "id" | "deliver" | "break" | "close">;
  };
  readonly process: SimProcess;
  /** Looks up a broker's listener at the moment when a connection arrives. */
  readonly endpointOf: (nodeId: NodeId) => KafkaEndpoint | undefined;
}

const connectTimeoutMs = 3_000;

/** Connects the SDK to the production Kafka listeners. The port of an address is the node id. */
export function simulatedSockets(options: SimulatedSocketsOptions): Sockets {
  return { connect: ({ port }, handlers) => connect(options, port, handlers) };
}

function connect(
  { network, process, endpointOf }: SimulatedSocketsOptions,
  nodeId: NodeId,
  handlers: SocketHandlers,
): Socket {
  let accepted: AcceptedSocket | undefined;
  const onClosed = (reason: string): void => handlers.onClosed(new ConnectError(null, reason));
  const timer = process.after(connectTimeoutMs, () => onClosed("the connection timed out"));
  const connection = network.connect({
    from: process,
    to: nodeId,
    listenerRole: "broker",
    what: "sdk",
    onBroken: (side, reason) => (side === "client" ? onClosed(reason) : accepted?.onClosed()),
  });
  connection.deliver("server", () => {
    const endpoint = endpointOf(nodeId);
    if (endpoint === undefined) return connection.break("connection refused");
    connection.deliver("client", () => {
      timer.cancel();
      handlers.onConnected();
    });
    accepted = new AcceptedSocket({
      ...endpoint,
      address: `sdk-${process.nodeId}:${connection.id}`,
      openSession: undefined,
      write: (bytes) => connection.deliver("client", () => handlers.onData(bytes)),
      close: () => connection.close("server"),
    });
  });
  return {
    write(parts, onWritten) {
      const packet = new Uint8Array(joinBytes(parts));
      connection.deliver("server", () => accepted?.onPacket(packet));
      if (onWritten !== undefined) process.soon(onWritten);
    },
    close() {
      timer.cancel();
      connection.close("client");
    },
  };
}
