import { joinBytes, type Millis, viewOf } from "@sordini/base";
import type { Socket, SocketHandlers, Sockets } from "@sordini/client/internal";
import { openRequest, type RequestHeader } from "@sordini/wire";
import type { SimCluster } from "../../src/cluster/sim-cluster.ts";
import { simulatedSockets } from "../../src/network/sdk-sockets.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";

/** A frame with its length prefix, and how long the proxy holds it back. */
export interface Forwarded {
  readonly frame: Uint8Array;
  readonly delayMs: Millis;
}

export interface ProxyFaults {
  /** Returns null to lose the request. */
  onRequest(header: RequestHeader, frame: Uint8Array): Forwarded | null;
  onResponse(request: RequestHeader, frame: Uint8Array): Forwarded;
}

const lengthBytes = 4;

/** A client's process, and a proxy between it and the brokers that changes and delays frames. */
export class FaultProxy implements Sockets {
  readonly process: SimProcess;
  readonly #proxy: SimProcess;
  readonly #sockets: Sockets;
  readonly #faults: ProxyFaults;
  /** The socket events that have arrived during a pause. */
  readonly #unread: (() => void)[] = [];
  #dropCount = 0;

  constructor(cluster: SimCluster, faults: ProxyFaults) {
    this.process = cluster.newClient();
    this.#proxy = cluster.newClient();
    this.#faults = faults;
    this.#sockets = simulatedSockets({
      network: cluster.network,
      process: this.#proxy,
      endpointOf: (nodeId) => cluster.node(nodeId).kafkaEndpoint(),
    });
  }

  connect(...[address, handlers]: Parameters<Sockets["connect"]>): Socket {
    const dropCount = this.#dropCount;
    const isDropped = () => dropCount !== this.#dropCount;
    const requests = new Map<number, RequestHeader>();
    const socket = this.#sockets.connect(address, this.#relay(handlers, requests, isDropped));
    const forward = this.#inOrder();
    const send = splitFrames((frame) => {
      const { header } = openRequest(frame.subarray(lengthBytes));
      requests.set(header.correlationId, header);
      const sent = this.#faults.onRequest(header, frame);
      if (sent !== null && !isDropped()) forward(sent.delayMs, () => socket.write([sent.frame]));
    });
    return {
      write: (parts, onWritten) => {
        send(joinBytes(parts));
        if (onWritten !== undefined) this.process.soon(onWritten);
      },
      close: () => (isDropped() ? undefined : forward(0, () => socket.close())),
    };
  }

  /** Drops the open connections without telling either side. */
  dropConnections(): void {
    this.#dropCount += 1;
  }

  /** Pauses the client's process, and resolves when it runs again. */
  async pause(ms: Millis): Promise<void> {
    this.process.pause();
    await this.#proxy.sleep(ms);
    // As in Node, the timers that have expired run before the sockets are read.
    for (const event of this.#unread.splice(0)) this.process.run(event);
    this.process.resume();
  }

  /** Waits on the proxy's clock, which keeps running if the client is killed. */
  sleep(ms: Millis): Promise<void> {
    return this.#proxy.sleep(ms);
  }

  /** Returns a function that delays events, and keeps their order as TCP does. */
  #inOrder(): (delayMs: Millis, event: () => void) => void {
    let previous = Promise.resolve();
    return (delayMs, event) => {
      previous = Promise.all([previous, this.#proxy.sleep(delayMs)]).then(event);
    };
  }

  #relay(
    handlers: SocketHandlers,
    requests: ReadonlyMap<number, RequestHeader>,
    isDropped: () => boolean,
  ): SocketHandlers {
    const forward = this.#inOrder();
    const deliver = (delayMs: Millis, event: () => void): void => {
      forward(delayMs, () => {
        if (this.process.isPaused) this.#unread.push(event);
        else this.process.run(event);
      });
    };
    return {
      isIdle: () => handlers.isIdle(),
      onConnected: () => deliver(0, () => handlers.onConnected()),
      onClosed: (reason) => (isDropped() ? undefined : deliver(0, () => handlers.onClosed(reason))),
      onData: splitFrames((frame) => {
        if (isDropped()) return;
        const request = requests.get(viewOf(frame).getInt32(lengthBytes)) as RequestHeader;
        const response = this.#faults.onResponse(request, frame);
        deliver(response.delayMs, () => handlers.onData(response.frame));
      }),
    };
  }
}

/** Returns a function that takes bytes, and passes on each whole frame with its length. */
function splitFrames(onFrame: (frame: Uint8Array) => void): (chunk: Uint8Array) => void {
  let pending: Uint8Array = new Uint8Array(0);
  return (chunk) => {
    pending = Uint8Array.from(joinBytes([pending, chunk]));
    while (pending.length >= lengthBytes) {
      const end = lengthBytes + viewOf(pending).getInt32(0);
      if (pending.length < end) return;
      onFrame(pending.slice(0, end));
      pending = pending.subarray(end);
    }
  };
}
