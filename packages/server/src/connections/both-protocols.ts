import type { Duplex } from "node:stream";
import { RateLimitedLogger, type Timer } from "@sordini/base";
import type { GrpcServer } from "@sordini/grpc-listener";
import { systemTimers } from "../ports/time.ts";
import type { AcceptedConnection, Serve } from "./acceptor.ts";
import { detectProtocol } from "./detect-protocol.ts";
import type { LazyKafkaServer } from "./lazy-kafka-server.ts";
import { limitLogIntervalMs } from "./limits.ts";
import type { ListenerContext } from "./listener-context.ts";
import { type Receive, readIntoFixedBuffer, readTlsIntoFixedBuffer } from "./socket-internals.ts";
import { refuseTls } from "./wrong-transport.ts";

export interface ClientServers {
  readonly grpc: Pick<GrpcServer, "serve">;
  /** If this is null, a Kafka client's connection is reset so that it tries another broker. */
  readonly kafka: LazyKafkaServer | null;
}

/** Returns a function that serves gRPC or the Kafka protocol, depending on the first bytes. */
export function serveBothProtocols(
  { grpc, kafka }: ClientServers,
  {
    log,
    requestBytesMax,
    idleMsMax,
  }: Pick<ListenerContext, "log" | "requestBytesMax" | "idleMsMax">,
): Serve {
  const warnings = new RateLimitedLogger({
    log,
    now: () => performance.now(),
    pauseMs: limitLogIntervalMs,
  });

  return (connection) => {
    const { stream, address } = connection;
    const idleTimer = closeAfter(stream, idleMsMax);
    let firstBytes = Buffer.alloc(0);
    const onReadable = (): void => {
      const chunk = stream.read() as Buffer | null;
      if (chunk !== null) firstBytes = Buffer.concat([firstBytes, chunk]);
      const protocol = detectProtocol(firstBytes, requestBytesMax);
      if (protocol === null) {
        stream.once("readable", onReadable);
        return;
      }
      idleTimer.cancel();
      if (protocol === "http2") {
        stream.unshift(firstBytes);
        grpc.serve(connection);
      } else if (protocol === "kafka") {
        void serveKafka(kafka, connection, firstBytes);
      } else {
        warnings.report(protocol.name, {
          logMessage: "Rejected a connection that uses an unsupported protocol",
          fields: { address, reason: protocol.reason },
        });
        if (protocol.name === "TLS") refuseTls(stream, firstBytes);
        else stream.destroy();
      }
    };
    stream.once("readable", onReadable);
  };
}

function closeAfter(stream: Duplex, delayMs: number): Timer {
  const timer = systemTimers.after(delayMs, () => stream.destroy());
  stream.once("close", () => timer.cancel());
  return timer;
}

async function serveKafka(
  kafka: LazyKafkaServer | null,
  accepted: AcceptedConnection,
  firstBytes: Uint8Array,
): Promise<void> {
  const { stream, address, identity, onIdle } = accepted;
  const server = kafka === null ? null : await kafka.server();
  const laterBytes = stream.read() as Buffer | null;
  if (server === null) {
    // kafkajs tries its next address only after a reset. After a normal close it retries this one.
    if (!stream.destroyed) accepted.reset();
    return;
  }
  // A producer with acks=0 may have sent its records and closed already. They are still appended.
  const isClosed = stream.destroyed;
  const transport = isClosed
    ? stream
    : startReading(accepted, (bytes) => connection.receive(bytes));
  const connection = server.serve({ transport, address, identity, onIdle });
  transport.once("close", () => connection.closed());
  connection.receive(firstBytes);
  if (laterBytes !== null) connection.receive(laterBytes);
  if (isClosed) connection.closed();
}

/** Passes all further bytes to `receive`, and returns the stream to use from now on. */
function startReading({ stream, onSocketReplaced }: AcceptedConnection, receive: Receive): Duplex {
  if (readTlsIntoFixedBuffer(stream, receive)) return stream;
  const socket = readIntoFixedBuffer(stream, receive);
  if (socket !== null) {
    onSocketReplaced(socket);
    return socket;
  }
  stream.allowHalfOpen = false;
  return stream.on("data", receive).resume();
}
