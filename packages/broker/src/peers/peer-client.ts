import { failure, type Millis, type NodeId, type Timers } from "@sordini/base";
import { isDegraded } from "@sordini/metadata";
import { Deadline, type DeadlineWheel } from "../admission/deadlines.ts";
import type { BrokerHello } from "../ports/broker-identity.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import { busyPeerTimeoutMs, internalTimeoutMs, pendingEntriesMax } from "../limits.ts";
import type { PeerEndpoint, Peers } from "../ports/ports.ts";
import type {
  CallBroker,
  CallerStream,
  PeerCall,
  PeerOutcome,
  PeerRequest,
  PeerResult,
  PeerHello,
} from "../ports/peer-stream.ts";
import { MessageBatcher } from "./message-batcher.ts";

/** Runs a request on this broker. It resolves within `timeoutMs` and never rejects. */
export type ServeRequest = (request: PeerRequest, timeoutMs: Millis) => Promise<PeerOutcome>;

export interface PeerClientOptions {
  readonly nodeId: NodeId;
  readonly view: Pick<ClusterView, "clusterId" | "image" | "peerEndpointOf">;
  readonly peers: Pick<Peers, "openPeerStream">;
  readonly identity: () => Omit<BrokerHello, "toBrokerId">;
  readonly serveLocally: ServeRequest;
  readonly timers: Timers;
  readonly wheel: DeadlineWheel;
}

/** Sends calls to brokers. It opens one stream to each, on first use. */
export class PeerClient {
  readonly #options: PeerClientOptions;
  readonly #connections = new Map<NodeId, Connection>();
  #lastStreamId = 0;
  #isStopped = false;

  constructor(options: PeerClientOptions) {
    this.#options = options;
  }

  readonly call = ((brokerId, request, timeoutMs) =>
    this.#call(brokerId, request, timeoutMs)) as CallBroker;

  #call(brokerId: NodeId, request: PeerRequest, timeoutMs: Millis): Promise<PeerOutcome> {
    const { nodeId, serveLocally } = this.#options;
    const boundedMs = Math.min(timeoutMs, busyPeerTimeoutMs);
    if (brokerId === nodeId) return serveLocally(request, boundedMs);
    const connection = this.#connections.get(brokerId) ?? this.#connect(brokerId);
    if (connection !== null) return connection.call(request, boundedMs);
    return Promise.resolve(failure("BROKER_NOT_AVAILABLE", `Broker ${brokerId} is not available`));
  }

  /** Fails the calls to fenced or newly degraded brokers, for a retry at the new leaders. */
  onMetadata(): void {
    for (const [brokerId, connection] of this.#connections) {
      const degraded = isDegraded(this.#options.view.image, brokerId);
      if (!this.#isAvailable(brokerId)) connection.close("the broker is fenced");
      else if (degraded && !connection.wasDegraded) connection.close("the broker is degraded");
      connection.wasDegraded = degraded;
    }
  }

  stop(): void {
    this.#isStopped = true;
    for (const connection of this.#connections.values())
      connection.close("this broker is shutting down");
  }

  #isAvailable(brokerId: NodeId): boolean {
    return this.#options.view.image.brokers.get(brokerId)?.fenced === false;
  }

  #connect(brokerId: NodeId): Connection | null {
    const { view, identity } = this.#options;
    const target = view.peerEndpointOf(brokerId);
    if (this.#isStopped || target === undefined || !this.#isAvailable(brokerId)) return null;
    this.#lastStreamId += 1;
    const connection = new Connection({
      ...this.#options,
      target,
      hello: { ...identity(), toBrokerId: brokerId, streamId: this.#lastStreamId },
      onClosed: () => this.#connections.delete(brokerId),
    });
    connection.wasDegraded = isDegraded(view.image, brokerId);
    this.#connections.set(brokerId, connection);
    return connection;
  }
}

interface ConnectionOptions extends Pick<PeerClientOptions, "peers" | "timers" | "wheel"> {
  readonly target: PeerEndpoint;
  readonly hello: PeerHello;
  readonly onClosed: () => void;
}

/** One stream and its calls in flight. */
class Connection {
  /** Whether the broker was degraded in the previous metadata. */
  wasDegraded = false;
  readonly #options: ConnectionOptions;
  readonly #stream: CallerStream;
  readonly #calls: MessageBatcher<PeerCall>;
  readonly #inFlight = new Map<number, CallInFlight>();
  #lastCallId = 0;

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#calls = new MessageBatcher(options.timers, (calls) => this.#stream.send(calls));
    this.#stream = options.peers.openPeerStream(options.target, options.hello, {
      onResults: (results) => results.forEach((result) => this.#settle(result)),
      onClosed: (reason) => this.close(reason),
    });
  }

  call(request: PeerRequest, timeoutMs: Millis): Promise<PeerOutcome> {
    const { hello, wheel } = this.#options;
    if (this.#inFlight.size >= pendingEntriesMax) {
      const message = `Too many calls to broker ${hello.toBrokerId} are in flight`;
      return Promise.resolve(failure("BROKER_NOT_AVAILABLE", message));
    }
    this.#lastCallId += 1;
    const call = new CallInFlight(() => this.close("it did not respond in time"));
    this.#inFlight.set(this.#lastCallId, call);
    // A healthy broker responds within its timeout, so a much longer silence means a broken stream.
    wheel.add(call, timeoutMs + internalTimeoutMs);
    const payloadBytes = request.kind === "call" ? request.body.length : 0;
    this.#calls.add({ callId: this.#lastCallId, timeoutMs, request }, payloadBytes);
    return call.result.promise;
  }

  close(reason: string): void {
    const { hello, onClosed } = this.#options;
    onClosed();
    this.#calls.clear();
    this.#stream.close();
    const message = `The stream to broker ${hello.toBrokerId} closed: ${reason}`;
    const closed = failure("NETWORK_EXCEPTION", message);
    for (const callId of this.#inFlight.keys()) this.#settle({ callId, failure: closed });
  }

  #settle(result: PeerResult): void {
    const call = this.#inFlight.get(result.callId);
    if (call === undefined) return;
    this.#inFlight.delete(result.callId);
    this.#options.wheel.remove(call);
    call.result.resolve(result.reply ?? result.failure);
  }
}

class CallInFlight extends Deadline {
  readonly result = Promise.withResolvers<PeerOutcome>();
  override readonly onDue: () => void;

  constructor(onDue: () => void) {
    super();
    this.onDue = onDue;
  }
}
