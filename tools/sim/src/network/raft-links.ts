import type { ControllerAddress, Endpoint, Millis } from "@sordini/base";
import type { RaftTransport } from "@sordini/controller";
import type { Peer } from "@sordini/raft";
import type { SimProcess } from "../world/sim-process.ts";
import type { Connection } from "./connection.ts";
import type { Listeners } from "./listeners.ts";
import type { Network } from "./network.ts";

export interface RaftLinksOptions {
  readonly process: SimProcess;
  readonly network: Network;
  readonly listeners: Listeners;
  /** Returns this controller's identity, which is known once its store is open. */
  readonly self: () => Peer;
  readonly onSend: (message: Uint8Array) => void;
  /** The highest metadata.version that this controller reads. */
  readonly supportedLevel: number;
  /** Where this controller listens. */
  readonly endpoint: Endpoint;
  readonly onConnectionFailed: (address: ControllerAddress) => void;
  /** The number of messages in flight to one peer above which further ones are dropped. */
  readonly queuedMessagesMax: number;
  /** The probability of dropping a message at random, which the transport contract allows. */
  readonly lossProbability: number;
}

/** Keeps one stream per address, which is opened on demand and reopened after it breaks. */
export class RaftLinks implements RaftTransport {
  readonly #options: RaftLinksOptions;
  readonly #streams = new Map<string, Connection>();

  constructor(options: RaftLinksOptions) {
    this.#options = options;
  }

  send(address: ControllerAddress, message: Uint8Array, wallMs: Millis): void {
    const { network, process, listeners, self, endpoint, onSend, lossProbability } = this.#options;
    const to = address.nodeId;
    onSend(message);
    if (lossProbability > 0 && network.chance(process.nodeId, to).isHit(lossProbability)) return;
    const stream = this.#streams.get(address.host) ?? this.#open(address);
    if (stream.inFlight("server") >= this.#options.queuedMessagesMax) return;
    const from = self();
    const sender = { advertised: endpoint, wallMs };
    stream.deliver("server", () => {
      const receiver = listeners.controllerAt(to);
      receiver?.peerFound(from.nodeId, this.#options.supportedLevel);
      receiver?.receive(from, message, sender);
    });
  }

  #open(address: ControllerAddress): Connection {
    const { network, process, listeners, onConnectionFailed } = this.#options;
    const { nodeId: to, host } = address;
    const stream: Connection = network.connect({
      from: process,
      to,
      host,
      listenerRole: "controller",
      what: "raft",
      onBroken: (side) => {
        if (side === "server") listeners.controllerAt(to)?.peerLost(process.nodeId);
        else if (this.#streams.get(host) === stream) {
          this.#streams.delete(host);
          onConnectionFailed(address);
        }
      },
    });
    this.#streams.set(host, stream);
    return stream;
  }
}
