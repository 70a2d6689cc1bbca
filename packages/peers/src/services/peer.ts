import { type Failure, failure, isFailure, quoted, type Uuid } from "@sordini/base";
import type { Broker, CalleeEvents, PeerCallTable } from "@sordini/broker";
import type {
  Handlers,
  peerCallService,
  ReceivedRequestOf,
  ServerStream,
  peerStreamService,
} from "../rpc/index.ts";
import { requestTimeoutMsMax } from "../limits.ts";
import { identifyPeer } from "../peer-identity.ts";
import { fromCallMessage, toResultMessage } from "../translate/peer-calls.ts";
import { orThrow, refuseWith } from "../translate/refuse.ts";
import { awaitHello, type HelloTimers } from "./hello.ts";

type Exchange = typeof peerStreamService.exchange;
type Callee = Pick<Broker, "acceptPeerStream">;

/** Implements PeerCallService. It checks no ACLs, so it must be served only to other nodes. */
export function peerCallHandlers(
  table: PeerCallTable,
  clusterId: Uuid,
): Handlers<typeof peerCallService> {
  return {
    async call(request) {
      if (request.clusterId !== clusterId) {
        const message = `This is cluster ${clusterId}, not ${quoted(request.clusterId)}`;
        orThrow(failure("INCONSISTENT_CLUSTER_ID", message));
      }
      const timeoutMs = Math.min(request.timeoutMs, requestTimeoutMsMax);
      return { body: orThrow(await table.serve(request, "direct", timeoutMs)) };
    },
  };
}

/** Implements PeerStreamService. Another broker sends a hello, and then its ordered calls. */
export function peerStreamHandlers(
  broker: Callee,
  timers: HelloTimers,
): Handlers<typeof peerStreamService> {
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
    const declared = { clusterId, nodeId: brokerId, directoryIds, toNodeId: toBrokerId };
    const peer = identifyPeer(declared, { clusterId: null, nodeId: null });
    if (isFailure(peer)) return peer;
    return broker.acceptPeerStream(hello, {
      send: (results) => void stream.write({ results: results.map(toResultMessage) }),
      close: (reason) => refuseWith(stream, reason),
    });
  }

  function closed(): void {
    cancelHelloTimeout();
    events?.onClosed();
  }
}
