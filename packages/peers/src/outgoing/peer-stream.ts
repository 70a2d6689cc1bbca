import type { CallerEvents, CallerStream, PeerEndpoint, PeerHello } from "@sordini/broker";
import { peerStreamService } from "../rpc/index.ts";
import { fromResultMessage, toCallMessage } from "../translate/peer-calls.ts";
import type { Connections } from "./channels.ts";
import { watchStream } from "./stream-events.ts";

/** Opens the stream on which this broker sends its ordered calls to another one. */
export function openPeerStream(
  { channels, inputGuard }: Connections,
  target: PeerEndpoint,
  { hello, events }: { readonly hello: PeerHello; readonly events: CallerEvents },
): CallerStream {
  const method = peerStreamService.exchange;
  const broker = { ...target, nodeId: hello.toBrokerId };
  // The caller has a backoff of its own, and its metadata says that the target is up.
  channels.retry(broker);
  const stream = channels.openStream(broker, method);
  const close = watchStream(stream, {
    inputGuard,
    from: { path: method.path, peer: `broker ${hello.toBrokerId}` },
    onMessage: ({ results }) => events.onResults(results.map(fromResultMessage)),
    onClosed: (reason) => events.onClosed(reason),
  });
  stream.write({ hello: { ...hello, directoryIds: [...hello.directoryIds] } });
  return { send: (calls) => void stream.write({ calls: calls.map(toCallMessage) }), close };
}
