import {
  assert,
  Fifo,
  joinBytes,
  type Millis,
  type NodeId,
  type Timer,
  viewOf,
} from "@sordini/base";
import type { KafkaServer, Transport } from "@sordini/kafka-listener";
import { plaintextIdentity } from "@sordini/security";
import type { SaslConnection, ServerSession } from "@sordini/security/sasl";
import type { Chance } from "@sordini/toolkit/chance";
import { type Api, decodeRefusal, decodeResponse, encodeRequest } from "@sordini/wire";
import type { SimProcess } from "../world/sim-process.ts";
import type { Connection } from "./connection.ts";
import type { Network } from "./network.ts";

export type Request<A extends Api> = Parameters<typeof encodeRequest<A>>[2];
export type Response<A extends Api> = ReturnType<typeof decodeResponse<A>>["response"];

/** The Kafka listener of a broker, and the process in which it runs. */
export interface KafkaEndpoint {
  readonly server: KafkaServer;
  readonly process: SimProcess;
}

export interface KafkaSocketOptions {
  readonly network: Network;
  readonly process: SimProcess;
  readonly chance: Chance;
  readonly brokerId: NodeId;
  /** The `host:port` by which the broker knows this connection; unique in a run. */
  readonly address: string;
  /** Looks up the listener at the moment when the connection arrives. */
  readonly endpoint: () => KafkaEndpoint | undefined;
  /** The client closes the connection after this long. */
  readonly timeoutMs: Millis;
  /** Opens the SASL session on the broker's side. Without one, the client is anonymous. */
  readonly openSession?: OpenSession;
}

type OpenSession = (connection: SaslConnection) => ServerSession;

const lengthBytes = 4;

/**
 * A client's connection to the production Kafka listener, which carries the real bytes of the
 * protocol over the simulated network. Requests are collected until `flush`, so that they reach the
 * broker together, as pipelined requests do.
 */
export class KafkaSocket {
  readonly #options: KafkaSocketOptions;
  readonly #connection: Connection;
  readonly #timer: Timer;
  #accepted: AcceptedSocket | null = null;
  #unsent: Uint8Array[] = [];
  #received: Uint8Array = new Uint8Array(0);
  /**
   * The callbacks of pending requests, oldest first. They receive null if the connection is lost.
   */
  readonly #awaiting = new Fifo<(frame: Uint8Array | null) => void>();
  #correlationId = 0;
  #isOpen = true;
  /** The connection ended before every response had arrived, so a request may still be running. */
  wasInterrupted = false;

  constructor(options: KafkaSocketOptions) {
    const { network, process, brokerId, timeoutMs } = options;
    this.#options = options;
    this.#timer = process.after(timeoutMs, () => this.close());
    this.#connection = network.connect({
      from: process,
      to: brokerId,
      listenerRole: "broker",
      what: "kafka",
      onBroken: (side) => (side === "client" ? this.#fail() : this.#accepted?.onClosed()),
    });
    this.#connection.deliver("server", () => this.#accept());
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Queues a request. Resolves to its response, or to null if the connection ends before that, or
   * if the broker refuses the request as too large.
   */
  request<A extends Api>(api: A, version: number, body: Request<A>): Promise<Response<A> | null> {
    assert(this.#isOpen, "a request is sent on an open connection");
    const correlationId = this.send(api, version, body);
    return new Promise((resolve) => {
      this.#awaiting.push((frame) => {
        if (frame === null || decodeRefusal(correlationId, frame) !== null) return resolve(null);
        const decoded = decodeResponse(api, version, frame);
        assert(decoded.correlationId === correlationId, "responses keep the order of requests");
        resolve(decoded.response);
      });
    });
  }

  /** Queues a request that has no response, and returns its correlation id. */
  send<A extends Api>(api: A, apiVersion: number, body: Request<A>): number {
    const correlationId = ++this.#correlationId;
    const header = { apiVersion, correlationId, clientId: "simulated" };
    this.#unsent.push(...encodeRequest(api, header, body));
    return correlationId;
  }

  /** Sends the queued requests in packets that ignore the boundaries between them. */
  flush(): void {
    const bytes = joinBytes(this.#unsent);
    this.#unsent = [];
    const split = this.#options.chance.between(1, 2 * bytes.length);
    for (const packet of [bytes.slice(0, split), bytes.slice(split)]) {
      if (packet.length === 0) continue;
      this.#connection.deliver("server", () => this.#accepted?.onPacket(packet));
    }
  }

  close(): void {
    if (this.#isOpen) this.#connection.close("client");
    this.#fail();
  }

  #accept(): void {
    const endpoint = this.#options.endpoint();
    if (endpoint === undefined) {
      this.#connection.break("connection refused");
      return;
    }
    this.#accepted = new AcceptedSocket({
      ...endpoint,
      address: this.#options.address,
      openSession: this.#options.openSession,
      write: (bytes) => this.#connection.deliver("client", () => this.#receive(bytes)),
      close: () => this.#connection.close("server"),
    });
  }

  #receive(bytes: Uint8Array): void {
    if (!this.#isOpen) return;
    this.#received = joinBytes([this.#received, bytes]);
    while (this.#received.length >= lengthBytes) {
      const end = lengthBytes + viewOf(this.#received).getInt32(0);
      if (this.#received.length < end) return;
      const deliver = this.#awaiting.shift();
      assert(deliver !== undefined, "every response belongs to a request");
      deliver(this.#received.slice(lengthBytes, end));
      this.#received = this.#received.subarray(end);
    }
  }

  #fail(): void {
    this.#isOpen = false;
    this.#timer.cancel();
    if (this.#awaiting.length > 0) this.wasInterrupted = true;
    for (const deliver of this.#awaiting.drain()) deliver(null);
  }
}

interface AcceptedSocketOptions extends KafkaEndpoint {
  readonly address: string;
  readonly openSession: OpenSession | undefined;
  readonly write: (bytes: Uint8Array) => void;
  readonly close: () => void;
}

/** The broker's end. Like a real socket, it reports neither data nor the end while it is paused. */
export class AcceptedSocket implements Transport {
  readonly #options: AcceptedSocketOptions;
  readonly #served: ReturnType<KafkaServer["serve"]>;
  readonly #session: ServerSession | null;
  /** Null stands for the end of the stream. */
  readonly #unread = new Fifo<Uint8Array | null>();
  #isPaused = false;

  constructor(options: AcceptedSocketOptions) {
    const { server, address, openSession } = options;
    this.#options = options;
    this.#session = openSession?.({ address, close: () => this.destroy() }) ?? null;
    this.#served = server.serve({
      transport: this,
      address,
      identity: { ...plaintextIdentity, sasl: this.#session },
      onIdle: (isIdle) => this.#session?.setIdle(isIdle),
    });
  }

  onPacket(packet: Uint8Array): void {
    this.#unread.push(packet);
    this.#read();
  }

  onClosed(): void {
    this.#unread.push(null);
    this.#read();
  }

  write(bytes: Uint8Array, sent: () => void): void {
    this.#options.write(Uint8Array.from(bytes));
    this.#options.process.soon(sent);
  }

  cork(): void {}

  uncork(): void {}

  /** The simulated network has no half-closed connections. */
  end(): void {
    this.destroy();
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#unread.length > 0) this.#options.process.soon(() => this.#read());
  }

  destroy(): void {
    this.#options.close();
    this.#options.process.soon(() => this.#reportClosed());
  }

  #reportClosed(): void {
    this.#session?.closed();
    this.#served.closed();
  }

  #read(): void {
    while (!this.#isPaused) {
      const packet = this.#unread.shift();
      if (packet === undefined) return;
      if (packet === null) this.#reportClosed();
      else this.#served.receive(packet);
    }
  }
}
