import type { Socket } from "node:net";
import { RateLimitedLogger, type Timer } from "@sordini/base";
import type { GrpcServer } from "@sordini/grpc-listener";
import { systemTimers } from "../ports/time.ts";
import { speechOf } from "./detect-protocol.ts";
import { readIntoFixedBuffer } from "./socket-internals.ts";
import type { Serve } from "./acceptor.ts";
import type { KafkaOnDemand } from "./kafka-on-demand.ts";
import { refusalLogMs } from "./limits.ts";
import type { Reception } from "./listener-context.ts";

export interface ClientServers {
  readonly grpc: Pick<GrpcServer, "serve">;
  /** Null: a Kafka client's connection is reset, so that it tries another broker. */
  readonly kafka: KafkaOnDemand | null;
}

/** Clients of both kinds on one port: each is served by whom its first bytes ask for. */
export function serveBoth({ grpc, kafka }: ClientServers, reception: Reception): Serve {
  const { log, requestBytesMax, idleMsMax } = reception;
  const lines = new RateLimitedLogger({ log, now: () => performance.now(), pauseMs: refusalLogMs });

  return (socket, onIdle, onTaken) => {
    const address = `${socket.remoteAddress}:${socket.remotePort}`;
    const silence = closeAfter(socket, idleMsMax);
    let first = Buffer.alloc(0);
    const look = (): void => {
      const more = socket.read() as Buffer | null;
      if (more !== null) first = Buffer.concat([first, more]);
      const speech = speechOf(first, requestBytesMax);
      if (speech === null) {
        socket.once("readable", look);
        return;
      }
      silence.cancel();
      if (speech === "http2") {
        socket.unshift(first);
        grpc.serve(socket, onIdle);
      } else if (speech === "kafka") {
        void serveKafka(kafka, socket, { first, address, onIdle, onTaken });
      } else {
        const reason = `it speaks ${speech.speaks}, ${speech.refused}`;
        lines.report(speech.speaks, {
          logMessage: "refused a connection",
          fields: { address, reason },
        });
        socket.destroy();
      }
    };
    socket.once("readable", look);
  };
}

function closeAfter(socket: Socket, idleMsMax: number): Timer {
  const timer = systemTimers.after(idleMsMax, () => socket.destroy());
  socket.once("close", () => timer.cancel());
  return timer;
}

interface Begun {
  readonly first: Uint8Array;
  readonly address: string;
  readonly onIdle: (isIdle: boolean) => void;
  readonly onTaken: (taken: Socket) => void;
}

async function serveKafka(
  kafka: KafkaOnDemand | null,
  socket: Socket,
  { first, address, onIdle, onTaken }: Begun,
): Promise<void> {
  const server = kafka === null ? null : await kafka.server();
  const more = socket.read() as Buffer | null; // came while the server was loaded
  if (server === null) {
    // Only after a reset does kafkajs try its next address: after an orderly end, this one again.
    if (!socket.destroyed) socket.resetAndDestroy();
    return;
  }
  // A producer with acks=0 may have sent its records and closed already. They are still appended.
  const isClosed = socket.destroyed;
  const receive = (bytes: Uint8Array): void => connection.receive(bytes);
  const transport = isClosed ? socket : readIntoFixedBuffer(socket, receive);
  if (!isClosed) onTaken(transport);
  const connection = server.serve({ transport, address, onIdle });
  transport.once("close", () => connection.closed());
  connection.receive(first);
  if (more !== null) connection.receive(more);
  if (isClosed) connection.closed();
}
