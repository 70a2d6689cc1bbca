import type { Duplex } from "node:stream";
import { FairScheduler, type LogSink, RateLimitedLogger, withoutPort } from "@sordini/base";
import type { AuditSink } from "@sordini/model";
import type { TlsFailure, TlsServer } from "@sordini/security/tls";
import { systemClock, systemTimers } from "@sordini/platform/system";
import type { AcceptedConnection, Serve } from "./acceptor.ts";
import { handshakesPerTickMax, limitLogIntervalMs } from "./limits.ts";
import { refusePlaintext } from "./wrong-transport.ts";

export interface ServeTlsOptions {
  readonly listener: string;
  readonly server: Pick<TlsServer, "accept">;
  /** Serves a connection after its handshake. Its stream is decrypted. */
  readonly serveSecure: Serve;
  /** Serves a connection that does not use TLS. If this is null, such a connection is closed. */
  readonly servePlaintext: Serve | null;
  readonly log: LogSink;
  readonly audit: AuditSink;
}

/** A TLS record starts with its type, two bytes of version and two bytes of length. */
const handshakeRecordType = 0x16;
const recordHeaderBytes = 5;
const recordBytesMax = 16 << 10;

/**
 * A handshake takes milliseconds of the event loop, so all listeners share a limit per tick. The
 * pool of pending connections bounds the open connections in the queue.
 */
const handshakes = new FairScheduler({ timers: systemTimers, costPerTick: handshakesPerTickMax });

/** Returns a function that performs the TLS handshake of a connection, and then serves it. */
export function serveTls(options: ServeTlsOptions): Serve {
  const { listener, server, serveSecure, servePlaintext } = options;
  const reporter = new TlsReporter(options);

  const secure = async (connection: AcceptedConnection): Promise<void> => {
    const { stream, address } = connection;
    const outcome = await server.accept(stream, (failure) =>
      reporter.invalidated(address, failure),
    );
    if (outcome.kind !== "secure") return reporter.failed(address, outcome);
    const { socket, certificate } = outcome;
    if (certificate !== null) reporter.authenticated(address, certificate.principal);
    const identity = { isEncrypted: true, certificate, sasl: null };
    serveSecure({ ...connection, stream: socket, identity });
  };

  return (connection) => {
    const { stream, address } = connection;
    detectTls(stream, (isTls) => {
      if (isTls) {
        const host = withoutPort(address);
        handshakes.enqueue(`${listener} ${host}`, () => {
          if (!stream.destroyed) void secure(connection);
        });
      } else if (servePlaintext !== null) {
        servePlaintext(connection);
      } else {
        reporter.refusedPlaintext(address);
        refusePlaintext(stream);
      }
    });
  };
}

/**
 * Tells whether a stream starts with a TLS handshake, and leaves its bytes unread. It waits for the
 * whole first record, so that the expensive response to it is computed when the scheduler allows.
 */
function detectTls(stream: Duplex, onDetected: (isTls: boolean) => void): void {
  let bytes = Buffer.alloc(0);
  const onReadable = (): void => {
    const chunk = stream.read() as Buffer | null;
    if (chunk !== null) bytes = Buffer.concat([bytes, chunk]);
    const isTls = bytes[0] === handshakeRecordType;
    if (isTls ? hasWholeRecord(bytes) : bytes.length > 0) {
      stream.unshift(bytes);
      onDetected(isTls);
    } else {
      stream.once("readable", onReadable);
    }
  };
  stream.once("readable", onReadable);
}

function hasWholeRecord(bytes: Buffer): boolean {
  if (bytes.length < recordHeaderBytes) return false;
  return bytes.length - recordHeaderBytes >= Math.min(bytes.readUInt16BE(3), recordBytesMax);
}

/** Writes the outcomes of one listener's handshakes to the log and the audit log. */
class TlsReporter {
  readonly #listener: string;
  readonly #audit: AuditSink;
  readonly #warnings: RateLimitedLogger;

  constructor({ listener, log, audit }: ServeTlsOptions) {
    this.#listener = listener;
    this.#audit = audit;
    const now = (): number => systemClock.monotonicMs();
    this.#warnings = new RateLimitedLogger({ log, now, pauseMs: limitLogIntervalMs });
  }

  authenticated(address: string, principal: string): void {
    this.#audit.record({ ...this.#eventOf(address), result: "success", principal });
  }

  failed(address: string, failure: TlsFailure): void {
    const { kind, reason, advice, subject } = failure;
    const fields = { listener: this.#listener, address, reason, advice };
    if (kind === "handshake") {
      this.#warnings.report(kind, { logMessage: "A TLS handshake failed", fields });
      return;
    }
    this.#warnings.report(subject === null ? "missing" : "untrusted", {
      logMessage: "Rejected a connection without a valid client certificate",
      fields: { ...fields, subject },
    });
    this.#auditFailure(address, failure);
  }

  invalidated(address: string, failure: TlsFailure): void {
    const { reason, advice, subject } = failure;
    this.#warnings.report("invalidated", {
      logMessage: "Closed a connection whose client certificate is no longer valid",
      fields: { listener: this.#listener, address, subject, reason, advice },
    });
    this.#auditFailure(address, failure);
  }

  refusedPlaintext(address: string): void {
    const advice = "Enable TLS in the client, with security.protocol or the SDK's tls option";
    this.#warnings.report("plaintext", {
      logMessage: "Rejected a plaintext connection on a TLS listener",
      fields: { listener: this.#listener, address, advice },
    });
  }

  #auditFailure(address: string, { subject, reason }: TlsFailure): void {
    const principal = subject === null ? null : `User:${subject}`;
    const detail = `No valid certificate: ${reason}`;
    this.#audit.record({ ...this.#eventOf(address), result: "failure", principal, detail });
  }

  #eventOf(address: string) {
    return { type: "authentication", operation: "TLS", listener: this.#listener, address } as const;
  }
}
