import { type Failure, failure, isFailure } from "@sordini/base";
import type { Broker, CalleeEvents } from "@sordini/broker";
import type {
  Handlers,
  ReceivedRequestOf,
  ServerStream,
  transactionPeerService,
} from "../rpc/index.ts";
import { identifyPeer } from "../peer-identity.ts";
import { fromCallMessage, toResultMessage } from "../translate/peer-calls.ts";
import { refuseWith } from "../translate/refuse.ts";
import { awaitHello, type HelloTimers } from "./hello.ts";

type Exchange = typeof transactionPeerService.exchange;
type Callee = Pick<Broker, "acceptTransactionStream">;

/**
 * Implements TransactionPeerService. Another broker sends a hello, and then verifications for this
 * broker's transaction coordinator and markers for its partitions.
 */
export function transactionPeerHandlers(
  broker: Callee,
  timers: HelloTimers,
): Handlers<typeof transactionPeerService> {
  return { exchange: (stream) => serveExchange({ broker, timers }, stream) };
}

function serveExchange(
  { broker, timers }: { readonly broker: Callee; readonly timers: HelloTimers },
  stream: ServerStream<Exchange>,
): void {
  let events: CalleeEvents | null = null;
  const cancelHelloTimeout = awaitHello(stream, timers);

  stream.on("data", ({ hello, calls }) => {
    cancelHelloTimeout();
    const accepted = events ?? accept(hello);
    if (isFailure<CalleeEvents>(accepted)) return refuseWith(stream, accepted);
    events = accepted;
    events.onCalls(calls.map(fromCallMessage));
  });
  stream.on("end", () => {
    closed();
    stream.end();
  });
  stream.on("error", closed);
  stream.on("cancelled", closed);

  function accept(hello: ReceivedRequestOf<Exchange>["hello"]): CalleeEvents | Failure {
    if (hello === null) return failure("INVALID_REQUEST", "The first message must carry a hello");
    const { clusterId, brokerId, directoryIds, toBrokerId } = hello;
    const claim = { clusterId, nodeId: brokerId, directoryIds, toNodeId: toBrokerId };
    const peer = identifyPeer(claim, { clusterId: null, nodeId: null });
    if (isFailure(peer)) return peer;
    return broker.acceptTransactionStream(hello, {
      send: (results) => void stream.write({ results: results.map(toResultMessage) }),
      close: (reason) => refuseWith(stream, reason),
    });
  }

  function closed(): void {
    cancelHelloTimeout();
    events?.onClosed();
  }
}
