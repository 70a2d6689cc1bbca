import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ConnectionOptions, connect, type TLSSocket } from "node:tls";
import type { LogSink } from "@sordini/base";
import type { AuditEvent } from "@sordini/model";
import { retryWhileBusy } from "@sordini/platform";
import { type ConnectionIdentity, principalOf } from "@sordini/security";
import { writeFileAtomically } from "@sordini/security/atomic-file";
import { createCa, issueNodeCertificate } from "@sordini/security/certificates";
import { loadConfig } from "@sordini/server-config/load";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import { onTestFinished } from "vitest";
import { Acceptor, type Serve } from "../../src/connections/acceptor.ts";
import { createListenerContext } from "../../src/connections/listener-context.ts";
import { ListenerTls } from "../../src/connections/listener-tls.ts";
import { serveTls } from "../../src/connections/serve-tls.ts";
import { readTlsIntoFixedBuffer } from "../../src/connections/socket-internals.ts";

export const ca = await createCa();
export const node = await issueNodeCertificate(ca, { nodeId: 1, hosts: ["127.0.0.1"] });

type Settings = Readonly<Record<string, string>>;

/**
 * The listener CLIENT of a broker, with real stores and sockets. In place of Kafka's protocol, it
 * sends each client its principal and then echoes its input.
 */
export class TlsListener {
  readonly logged: { readonly message: string; readonly [field: string]: unknown }[] = [];
  readonly audited: AuditEvent[] = [];
  readonly identities: ConnectionIdentity[] = [];
  readonly directory = mkdtempSync(join(tmpdir(), "sordini-tls-"));
  port = 0;
  /** Replaces the echo. */
  serve: Serve | null = null;

  constructor() {
    onTestFinished(() => rm(this.directory, { recursive: true, maxRetries: 5 }));
    writeFileSync(join(this.directory, "node.pem"), node.key + node.cert);
    writeFileSync(join(this.directory, "ca.pem"), ca.cert);
  }

  /** Replaces a file atomically. */
  write(name: string, contents: string): Promise<void> {
    const path = join(this.directory, name);
    return retryWhileBusy(async () => writeFileAtomically(path, contents, { isSecret: true }));
  }

  async open(settings: Settings = {}): Promise<ListenerTls> {
    const record = (message: string, fields = {}) => void this.logged.push({ ...fields, message });
    const log: LogSink = { debug: record, info: record, warn: record, error: record };
    const audit = { record: (event: AuditEvent) => void this.audited.push(event) };
    const config = this.configOf(settings);
    const tls = await ListenerTls.open(config, log);
    onTestFinished(() => tls.close());
    const server = tls.serverOf("CLIENT");
    if (server === null) return tls;
    const serveSecure: Serve = (connection) => {
      if (connection.admission.complete()) (this.serve ?? this.#echo)(connection);
    };
    const servePlaintext = tls.acceptsPlaintext("CLIENT") ? serveSecure : null;
    const serve = serveTls({ listener: "CLIENT", server, serveSecure, servePlaintext, log, audit });
    const nodes = { channelTo: () => ({}), policyOf: () => null };
    const { pending, clients } = createListenerContext(config, { log, audit, tls, nodes });
    const options = { listener: "CLIENT", pending, quota: clients, serve };
    const acceptor = await Acceptor.open({ host: "127.0.0.1", port: 0 }, options);
    onTestFinished(() => acceptor.close());
    this.port = acceptor.port;
    return tls;
  }

  connect(options: ConnectionOptions = {}): TLSSocket {
    const socket = connect({ host: "127.0.0.1", port: this.port, ca: ca.cert, ...options });
    onTestFinished(() => void socket.destroy());
    return socket.on("error", () => undefined);
  }

  /** Resolves to the principal of a new connection, or to null if the listener refuses it. */
  principalOf(options: ConnectionOptions = {}): Promise<string | null> {
    return nextReply(this.connect(options));
  }

  linesWith(text: string): TlsListener["logged"] {
    return this.logged.filter(({ message }) => message.includes(text));
  }

  readonly #echo: Serve = ({ stream, identity }) => {
    this.identities.push(identity);
    stream.write(principalOf(identity) ?? "");
    const receive = (bytes: Uint8Array) => void stream.write(Buffer.from(bytes));
    if (!identity.isEncrypted) stream.on("data", receive);
    else if (!readTlsIntoFixedBuffer(stream, receive)) throw new Error("Node has changed");
  };

  configOf(settings: Settings) {
    const all = {
      "process.roles": "broker",
      "node.id": "1",
      "controller.quorum.voters": "2@127.0.0.1:9093",
      "controller.listener.names": "CONTROLLER",
      listeners: "CLIENT://127.0.0.1:9092",
      "listener.security.protocol.map": "CLIENT:SSL,CONTROLLER:SSL",
      "ssl.keystore.location": join(this.directory, "node.pem"),
      "ssl.truststore.location": join(this.directory, "ca.pem"),
      "sordini.tls.reload.interval.ms": "10",
      ...settings,
    };
    return loadConfig(parseProperties(formatProperties(all), "server.properties")).config;
  }
}

/** Resolves to the next bytes from the listener, or to null if the connection closes first. */
export function nextReply(socket: Socket): Promise<string | null> {
  return new Promise((resolve) => {
    socket.once("data", (bytes) => resolve(String(bytes))).once("close", () => resolve(null));
  });
}

/** Resolves when a socket has closed, with or without an error. */
export async function closed(socket: Socket): Promise<void> {
  if (!socket.closed) await once(socket.resume(), "close").catch(() => undefined);
}
