import { type Failure, failure, type Millis, type NodeId, type Timers } from "@sordini/base";
import type { CallPeer, PeerMethod } from "@sordini/broker/feature";

interface BrokerCall<Request> {
  readonly nodeId: NodeId;
  readonly request: Request;
  readonly timeoutMs: Millis;
}

/** Calls a broker. Unlike `callPeer`, it fails after `timeoutMs` even if that broker is frozen. */
export function callWithin<Request, Response>(
  { callPeer, timers }: { readonly callPeer: CallPeer; readonly timers: Timers },
  method: PeerMethod<Request, Response>,
  { nodeId, request, timeoutMs }: BrokerCall<NoInfer<Request>>,
): Promise<Response | Failure> {
  return new Promise((resolve) => {
    const timer = timers.after(timeoutMs, () => {
      const message = `Broker ${nodeId} did not respond within ${timeoutMs} ms`;
      resolve(failure("REQUEST_TIMED_OUT", message));
    });
    void callPeer(method, request, { nodeId, timeoutMs }).then((response) => {
      timer.cancel();
      resolve(response);
    });
  });
}
