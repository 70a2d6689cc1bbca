import { joinBytes, type Millis, viewOf } from "@sordini/base";
import type { Socket, SocketHandlers, Sockets } from "@sordini/client/internal";
import { openRequest, type RequestHeader } from "@sordini/wire";
import type { Chance } from "../../src/chance.ts";
import type { SimCluster } from "../../src/cluster/sim-cluster.ts";
import { simulatedSockets } from "../../src/network/sdk-sockets.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { withRetriableError } from "./retriable-errors.ts";

/** What makes a world slow. */
export interface Conditions {
  /** Each response arrives after 0.3 to 3 s. */
  readonly delays?: boolean;
  /** The event loop blocks for up to 30 s at a time. */
  readonly blocks?: boolean;
  /** The process is frozen for up to 100 s, and its connections are dropped silently meanwhile. */
  readonly freezes?: boolean;
  /** One response in eight has a retriable error, although its request has taken effect. */
  readonly errors?: boolean;
  /** One request in 25 arrives up to 70 s late, even after the client has closed its connection. */
  readonly lateRequests?: boolean;
}

const lengthBytes = 4;
const pausesMax = 3;

/** A client's process, and a proxy between it and the brokers that applies the conditions. */
export class SlowHost implements Sockets {
  readonly process: SimProcess;
  readonly #proxy: SimProcess;
  readonly #sockets: Sockets;
  readonly #conditions: Conditions;
  readonly #chance: Chance;
  /** The socket events that have arrived during a pause. */
  readonly #unread: (() => void)[] = [];
  #freezeCount = 0;

  constructor(cluster: SimCluster, conditions: Conditions, chance: Chance) {
    this.process = cluster.newClient();
    this.#proxy = cluster.newClient();
    this.#conditions = conditions;
    this.#chance = chance;
    this.#sockets = simulatedSockets({
      network: cluster.network,
      process: this.#proxy,
      endpointOf: (nodeId) => cluster.node(nodeId).kafkaEndpoint(),
    });
    if (conditions.blocks || conditions.freezes) void this.#pauseRepeatedly();
  }

  connect(...[address, handlers]: Parameters<Sockets["connect"]>): Socket {
    const freezeCount = this.#freezeCount;
    const isDropped = () => freezeCount !== this.#freezeCount;
    const requests = new Map<number, RequestHeader>();
    const noteRequests = splitFrames((frame) => {
      const { header } = openRequest(frame.subarray(lengthBytes));
      requests.set(header.correlationId, header);
    });
    const socket = this.#sockets.connect(address, this.#relay(handlers, requests, isDropped));
    const forward = this.#inOrder();
    return {
      write: (parts, onWritten) => {
        const bytes = Uint8Array.from(joinBytes(parts));
        noteRequests(bytes);
        const isLate = this.#conditions.lateRequests && this.#chance.isHit(1 / 25);
        const delayMs = isLate ? this.#chance.within(3_000, 70_000) : 0;
        if (!isDropped()) forward(delayMs, () => socket.write([bytes]));
        if (onWritten !== undefined) this.process.soon(onWritten);
      },
      close: () => (isDropped() ? undefined : forward(0, () => socket.close())),
    };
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
    const { delays, errors } = this.#conditions;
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
        const fails = errors && this.#chance.isHit(1 / 8);
        const bytes = fails ? withRetriableError(request, frame, this.#chance) : frame;
        deliver(delays ? this.#chance.within(300, 3_000) : 0, () => handlers.onData(bytes));
      }),
    };
  }

  async #pauseRepeatedly(): Promise<void> {
    const { freezes, delays } = this.#conditions;
    for (let count = 0; count < pausesMax; count++) {
      // Between two pauses, the client has the time for a few requests.
      const gapMs = count === 0 ? 0 : delays ? 30_000 : 5_000;
      await this.#proxy.sleep(gapMs + this.#chance.within(0, delays ? 30_000 : 5_000));
      this.process.pause();
      if (freezes) this.#freezeCount += 1;
      await this.#proxy.sleep(this.#chance.within(1_000, freezes ? 100_000 : 30_000));
      // As in Node, the timers that have expired run before the sockets are read.
      for (const event of this.#unread.splice(0)) this.process.run(event);
      this.process.resume();
    }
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
