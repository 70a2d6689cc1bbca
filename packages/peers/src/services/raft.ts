import { type Endpoint, formatEndpoint, isFailure, isValidEndpoint, quoted } from "@sordini/base";
import type { SenderReport } from "@sordini/controller";
import { type Handlers, type raftService } from "../rpc/index.ts";
import { identifyPeer } from "../peer-identity.ts";
import { refuse, refuseWith } from "../translate/refuse.ts";
import { awaitHello, type HelloTimers } from "./hello.ts";

export interface RaftSender {
  readonly nodeId: number;
  readonly directoryId: string;
}

export interface RaftServiceOptions {
  readonly clusterId: string;
  readonly nodeId: number;
  /** A MalformedError from this function ends the stream. */
  readonly receive: (from: RaftSender, message: Uint8Array, sender: SenderReport) => void;
  /**
   * Called when a controller opens its stream. `supportedLevel` is the highest `metadata.version`
   * that it can read.
   */
  readonly onPeerFound: (peer: RaftSender, supportedLevel: number) => void;
  /** Called when a controller's stream has ended or broken. */
  readonly onPeerLost: (peer: RaftSender) => void;
  readonly timers: HelloTimers;
}

/** Implements RaftService, which receives the messages of other controllers in stream order. */
export function raftHandlers(options: RaftServiceOptions): Handlers<typeof raftService> {
  return {
    deliver: (stream) => {
      let from: RaftSender | null = null;
      let advertised: Endpoint | undefined;
      const cancelHelloTimeout = awaitHello(stream, options.timers);
      stream.on("data", ({ hello, message, wallMs }) => {
        if (hello !== null && from === null) {
          const { fromNodeId, fromDirectoryId, toNodeId } = hello;
          const declared = { nodeId: fromNodeId, directoryIds: [fromDirectoryId], toNodeId };
          const peer = identifyPeer({ clusterId: hello.clusterId, ...declared }, options);
          if (isFailure(peer)) {
            refuseWith(stream, peer);
            return;
          }
          advertised = hello.fromHost ? { host: hello.fromHost, port: hello.fromPort } : undefined;
          if (advertised !== undefined && !isValidEndpoint(advertised)) {
            const found = quoted(formatEndpoint(advertised));
            refuse(stream, `A controller's endpoint must be host:port, found ${found}`);
            return;
          }
          cancelHelloTimeout();
          from = { nodeId: fromNodeId, directoryId: fromDirectoryId };
          stream.write({ errorCode: 0 });
          options.onPeerFound(from, hello.supportedLevel);
        }
        if (from === null || message.length === 0) return;
        options.receive(from, message, { advertised, wallMs: wallMs ?? undefined });
      });
      const ended = (): void => {
        cancelHelloTimeout();
        stream.end();
        if (from !== null) options.onPeerLost(from);
        from = null;
      };
      stream.on("end", ended);
      stream.on("error", ended);
      stream.on("cancelled", ended);
    },
  };
}
