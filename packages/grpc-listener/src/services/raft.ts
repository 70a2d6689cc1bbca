import {
  type Endpoint,
  errorCode,
  formatEndpoint,
  isFailure,
  isValidEndpoint,
  quoted,
} from "@sordini/base";
import { endWithFailure, type Handlers, type raftService } from "@sordini/rpc";
import { identifyPeer } from "../peer-identity.ts";
import { refuse } from "../translate/refuse.ts";
import { awaitHello, type HelloTimers } from "./hello.ts";

export interface RaftSender {
  readonly nodeId: number;
  readonly directoryId: string;
}

export interface RaftServiceOptions {
  readonly clusterId: string;
  readonly nodeId: number;
  /** `advertised` is where the sender listens. Throws MalformedError, which ends the stream. */
  readonly receive: (from: RaftSender, message: Uint8Array, advertised?: Endpoint) => void;
  /** A controller has opened its stream; 0.1 does not say which metadata.version it reads: 0. */
  readonly onPeerFound: (peer: RaftSender, supportedLevel: number) => void;
  /** Its stream has ended or broken. */
  readonly onPeerLost: (peer: RaftSender) => void;
  readonly timers: HelloTimers;
}

/** RaftService: takes other controllers' messages in, in the order of each stream. */
export function raftHandlers(options: RaftServiceOptions): Handlers<typeof raftService> {
  return {
    deliver: (stream) => {
      let from: RaftSender | null = null;
      let advertised: Endpoint | undefined;
      const noLongerWait = awaitHello(stream, options.timers);
      stream.on("data", ({ hello, message }) => {
        if (hello !== null && from === null) {
          const { fromNodeId, fromDirectoryId, toNodeId } = hello;
          const claim = { nodeId: fromNodeId, directoryIds: [fromDirectoryId] };
          const told = { clusterId: hello.clusterId, toNodeId, ...claim };
          const peer = identifyPeer(told, options);
          if (isFailure(peer)) {
            const { error, message: why } = peer;
            endWithFailure(stream, { errorCode: errorCode(error), message: why, controllerId: -1 });
            return;
          }
          advertised = hello.fromHost ? { host: hello.fromHost, port: hello.fromPort } : undefined;
          if (advertised !== undefined && !isValidEndpoint(advertised)) {
            const found = quoted(formatEndpoint(advertised));
            refuse(stream, `a controller's endpoint must be host:port, found ${found}`);
            return;
          }
          noLongerWait();
          from = { nodeId: fromNodeId, directoryId: fromDirectoryId };
          stream.write({ errorCode: 0 });
          options.onPeerFound(from, hello.supportedLevel);
        }
        if (from !== null && message.length > 0) options.receive(from, message, advertised);
      });
      const ended = (): void => {
        noLongerWait();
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
