import { type Failure, failure, type Millis } from "@sordini/base";
import type { ActiveController } from "../controller/active-controller.ts";
import {
  type CallPeer,
  type EncodedCall,
  PeerCallTable,
  type PeerMethod,
  type PeerTarget,
} from "../ports/peer-calls.ts";
import { decodeBody, encodeBody } from "../ports/peer-codec.ts";
import type { PeerMarker, PeerVerify } from "../ports/peer-stream.ts";
import type { Peers } from "../ports/ports.ts";
import { PeerClient, type PeerClientOptions, type ServeRequest } from "./peer-client.ts";
import { PeerServer } from "./peer-server.ts";

export interface PeerRouterOptions extends Omit<PeerClientOptions, "serveLocally"> {
  readonly peers: Peers;
  readonly active: Pick<ActiveController, "voters">;
  readonly serveTransaction: (
    request: PeerVerify | PeerMarker,
    timeoutMs: Millis,
  ) => Promise<Failure | null>;
}

/** Sends each of a broker's calls by its route, and serves the streams of other brokers. */
export class PeerRouter {
  readonly table = new PeerCallTable();
  readonly client: PeerClient;
  readonly server: PeerServer;
  readonly #options: PeerRouterOptions;

  constructor(options: PeerRouterOptions) {
    const serveLocally: ServeRequest = (request, timeoutMs) =>
      request.kind === "call"
        ? this.table.serve(request, "stream", timeoutMs)
        : options.serveTransaction(request, timeoutMs);
    this.#options = options;
    this.client = new PeerClient({ ...options, serveLocally });
    this.server = new PeerServer({ ...options, serveLocally });
  }

  readonly call: CallPeer = (method, request, target) =>
    target.nodeId === this.#options.nodeId
      ? this.table.run(method, request, target.timeoutMs)
      : this.#send(method, encodeBody(request), target);

  onMetadata(): void {
    this.client.onMetadata();
  }

  /** Closes the streams to and from other brokers. */
  stop(): void {
    this.client.stop();
    this.server.stop();
  }

  async #send<Response>(
    method: PeerMethod<unknown, Response>,
    body: Uint8Array,
    target: PeerTarget,
  ): Promise<Response | Failure> {
    const { nodeId, timeoutMs } = target;
    const call = { kind: "call", method: method.name, body } as const;
    const reply = await (method.route === "stream"
      ? this.client.call(nodeId, call, timeoutMs)
      : this.#sendDirect(call, target));
    if (reply !== null && "error" in reply) return reply;
    const response = reply === null ? "it is empty" : decodeBody(reply, method.response);
    if (typeof response !== "string") return response.output;
    const message = `The response of node ${nodeId} to ${method.name} is malformed: ${response}`;
    return failure("NETWORK_EXCEPTION", message);
  }

  #sendDirect(call: EncodedCall, { nodeId, timeoutMs, role = "broker" }: PeerTarget) {
    const { nodeId: brokerId, view, active, peers } = this.#options;
    const endpoint =
      role === "broker"
        ? view.peerEndpointOf(nodeId)
        : active.voters.find((voter) => voter.nodeId === nodeId);
    if (endpoint === undefined) {
      return failure("BROKER_NOT_AVAILABLE", `Node ${nodeId} has no listener for other brokers`);
    }
    return peers.call({ ...endpoint, nodeId, role }, { ...call, brokerId }, timeoutMs);
  }
}
