import type { Duplex } from "node:stream";
import { RateLimitedLogger, type Timer } from "@sordini/base";
import type { GrpcServer } from "@sordini/peers";
import { systemTimers } from "@sordini/platform/system";
import type { AcceptedConnection, Serve } from "./acceptor.ts";
import type { ConnectionEvents, RegisteredConnection } from "./connection-registry.ts";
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
  /** Adds a connection to the list that operators see. */
  readonly register: Register;
}

type Register = (connection: Omit<RegisteredConnection, "listener">) => ConnectionEvents;

/** Returns a function that serves gRPC or the Kafka protocol, depending on the first bytes. */
export function serveBothProtocols(
  servers: ClientServers,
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
        serveGrpc(servers, connection);
      } else if (protocol === "kafka") {
        void serveKafka(servers, connection, firstBytes);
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

function serveGrpc({ grpc, register }: ClientServers, accepted: AcceptedConnection): void {
  const { stream, identity, admission, onPeerCall } = accepted;
  const { onClosed, ...events } = track(accepted, "grpc", register);
  if (stream.destroyed) onClosed();
  else stream.once("close", onClosed);
  grpc.serve({ stream, identity, admission, onPeerCall, ...events });
}

/** Registers the connection, and returns events that reach both the registry and the acceptor. */
function track(
  { address, identity, onIdle }: AcceptedConnection,
  protocol: RegisteredConnection["protocol"],
  register: Register,
): ConnectionEvents {
  const events = register({ address, identity, protocol });
  return {
    ...events,
    onIdle: (isIdle) => {
      events.onIdle(isIdle);
      onIdle(isIdle);
    },
  };
}

async function serveKafka(
  { kafka, register }: ClientServers,
  accepted: AcceptedConnection,
  firstBytes: Uint8Array,
): Promise<void> {
  const { stream, address, identity, admission } = accepted;
  const server = kafka === null || !admission.markAsClient() ? null : await kafka.server();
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
  const { onClosed, ...events } = track(accepted, "kafka", register);
  const connection = server.serve({ transport, address, identity, admission, ...events });
  const closed = (): void => {
    connection.closed();
    onClosed();
  };
  transport.once("close", closed);
  connection.receive(firstBytes);
  if (laterBytes !== null) connection.receive(laterBytes);
  if (isClosed) closed();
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
