import { type Failure, failure, type NodeId, type Timers } from "@sordini/base";
import { checkBrokerHello, type HelloRecipient } from "../ports/broker-identity.ts";
import { busyPeerTimeoutMs, pendingEntriesMax } from "../limits.ts";
import type {
  CalleeEvents,
  CalleeStream,
  PeerCall,
  PeerOutcome,
  PeerResult,
  PeerHello,
} from "../ports/peer-stream.ts";
import { MessageBatcher } from "./message-batcher.ts";
import type { ServeRequest } from "./peer-client.ts";

export interface PeerServerOptions extends HelloRecipient {
  readonly serveLocally: ServeRequest;
  readonly timers: Timers;
}

interface AcceptedStream {
  readonly hello: PeerHello;
  readonly stream: CalleeStream;
  readonly results: MessageBatcher<PeerResult>;
  isOpen: boolean;
}

/**
 * Serves the calls of other brokers. It serves only the latest stream of each
 * broker, so a call that was delayed on an abandoned stream cannot run after its own retry. A
 * delayed marker could otherwise end the producer's next transaction (B48).
 */
export class PeerServer {
  readonly #options: PeerServerOptions;
  /** The latest stream of each broker. It stays after it has closed, to reject earlier ones. */
  readonly #latest = new Map<NodeId, AcceptedStream>();
  #callsInFlight = 0;

  constructor(options: PeerServerOptions) {
    this.#options = options;
  }

  /** Accepts the stream if its hello matches the sender's registration. */
  accept(hello: PeerHello, stream: CalleeStream): CalleeEvents | Failure {
    const refused = this.#checkHello(hello);
    if (refused !== null) return refused;
    const previous = this.#latest.get(hello.brokerId);
    if (previous !== undefined) {
      const { brokerEpoch, streamId } = previous.hello;
      if (brokerEpoch === hello.brokerEpoch && streamId >= hello.streamId) return replaced;
      close(previous, replaced);
    }
    const results = new MessageBatcher<PeerResult>(this.#options.timers, (items) =>
      stream.send(items),
    );
    const accepted = { hello, stream, results, isOpen: true };
    this.#latest.set(hello.brokerId, accepted);
    return {
      onCalls: (calls) => this.#onCalls(accepted, calls),
      onClosed: () => close(accepted, null),
    };
  }

  stop(): void {
    const reason = failure("BROKER_NOT_AVAILABLE", "This broker is shutting down");
    for (const accepted of this.#latest.values()) close(accepted, reason);
  }

  #checkHello(hello: PeerHello): Failure | null {
    const status = checkBrokerHello(hello, this.#options);
    if (status === "known") return null;
    if (status !== "ahead") return status;
    const { brokerId, brokerEpoch } = hello;
    const message = `Broker ${brokerId} is not registered with broker epoch ${brokerEpoch}`;
    return failure("BROKER_ID_NOT_REGISTERED", message);
  }

  #onCalls(accepted: AcceptedStream, calls: readonly PeerCall[]): void {
    // The sender may have registered again since it opened the stream.
    const refused = this.#checkHello(accepted.hello);
    if (refused !== null) close(accepted, refused);
    if (!accepted.isOpen) return;
    for (const call of calls) {
      void this.#serve(call).then((result) => {
        if (!accepted.isOpen) return;
        const { callId } = call;
        if (!(result instanceof Uint8Array)) accepted.results.add({ callId, failure: result });
        else accepted.results.add({ callId, failure: null, reply: result }, result.length);
      });
    }
  }

  async #serve({ request, timeoutMs }: PeerCall): Promise<PeerOutcome> {
    if (this.#callsInFlight >= pendingEntriesMax) return overloaded;
    this.#callsInFlight += 1;
    const result = await this.#options.serveLocally(
      request,
      Math.min(timeoutMs, busyPeerTimeoutMs),
    );
    this.#callsInFlight -= 1;
    return result;
  }
}

const replaced = failure("NETWORK_EXCEPTION", "The broker has opened a later stream");
const overloaded = failure(
  "BROKER_NOT_AVAILABLE",
  "Too many calls from other brokers are in flight",
);

/** Stops serving a stream. `reason` is null if the stream itself has already ended. */
function close(accepted: AcceptedStream, reason: Failure | null): void {
  if (!accepted.isOpen) return;
  accepted.isOpen = false;
  accepted.results.clear();
  if (reason !== null) accepted.stream.close(reason);
}
