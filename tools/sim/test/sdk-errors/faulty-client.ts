import { joinBytes } from "@sordini/base";
import type { Secret } from "@sordini/client";
import { ClusterClient, type Sockets } from "@sordini/client/internal";
import type { ConnectError } from "@sordini/security";
import {
  type Api,
  apis,
  decodeResponse,
  encodeRequest,
  encodeResponse,
  type RequestHeader,
} from "@sordini/wire";
import type { SimCluster } from "../../src/cluster/sim-cluster.ts";
import { asKafka3 } from "../../src/network/kafka3-view.ts";
import type { SimProcess } from "../../src/world/sim-process.ts";
import { FaultProxy, type Forwarded } from "../cluster/fault-proxy.ts";

const apisByKey = new Map<number, Api>(Object.values(apis).map((api) => [api.key, api]));

/** The simulated listeners have no SASL, so these replace the responses to harmless requests. */
const logins = new Map<number, object>([
  [apis.saslHandshake.key, { errorCode: 0, mechanisms: ["PLAIN"] }],
  [
    apis.saslAuthenticate.key,
    { errorCode: 0, errorMessage: null, authBytes: new Uint8Array(), sessionLifetimeMs: 10_000 },
  ],
]);

/** An SDK client in its own process, whose responses a test can delay or turn into errors. */
export class FaultyClient {
  readonly process: SimProcess;
  readonly proxy: FaultProxy;
  readonly sdk: ClusterClient;
  readonly warnings: string[] = [];
  /** Returns the code for one error field, such as `Fetch.responses.partitions.errorCode`, or 0. */
  errorFor: (field: string) => number = () => 0;
  delayMs: () => number = () => 0;
  /** Returns true to drop a request on its way to the broker. */
  isLost: (apiKey: number) => boolean = () => false;
  connectError: ConnectError | null = null;
  readonly #logins: ReadonlyMap<number, object>;
  readonly #open = new Set<(reason: ConnectError) => void>();

  constructor(cluster: SimCluster, options: { isKafka3?: boolean; password?: Secret } = {}) {
    const { isKafka3, password } = options;
    const proxy = new FaultProxy(cluster, {
      onRequest: (header, frame) => this.#forward(header, frame),
      onResponse: (header, frame) => ({
        frame: this.#rewrite(header, frame),
        delayMs: this.delayMs(),
      }),
    });
    const { process } = proxy;
    const sockets = this.#disconnectable(isKafka3 ? asKafka3(proxy, 10_000) : proxy);
    const rng = cluster.world.stream(`sdk ${process.nodeId}`);
    this.process = process;
    this.proxy = proxy;
    this.#logins = password ? logins : new Map();
    this.sdk = new ClusterClient(
      {
        bootstrap: cluster.brokerIds.map((id) => `node-${id}:${id}`),
        logger: this.logger,
        sasl: password ? { mechanism: "plain", username: "app", password } : undefined,
      },
      { clock: process, timers: process, rng, sockets },
    );
  }

  readonly logger = {
    debug: () => {},
    info: () => {},
    warn: (fields: object, message: string) =>
      void this.warnings.push(`${message} ${JSON.stringify(fields)}`),
  };

  /** Ends all connections, and fails new ones until `connectError` is cleared. */
  disconnect(reason: ConnectError): void {
    this.connectError = reason;
    for (const end of this.#open) end(reason);
  }

  #disconnectable(sockets: Sockets): Sockets {
    const connect: Sockets["connect"] = (address, handlers) => {
      if (this.connectError !== null) throw this.connectError;
      const socket = sockets.connect(address, handlers);
      const end = (reason: ConnectError): void => handlers.onClosed(reason);
      this.#open.add(end);
      return {
        write: (parts, onWritten) => socket.write(parts, onWritten),
        close: () => {
          this.#open.delete(end);
          socket.close();
        },
      };
    };
    return { connect };
  }

  #forward(header: RequestHeader, frame: Uint8Array): Forwarded | null {
    if (this.isLost(header.apiKey)) return null;
    if (!this.#logins.has(header.apiKey)) return { frame, delayMs: 0 };
    const harmless = encodeRequest(apis.metadata, { ...header, apiVersion: 9 }, { topics: [] });
    return { frame: joinBytes(harmless), delayMs: 0 };
  }

  #rewrite(header: RequestHeader, frame: Uint8Array): Uint8Array {
    const api = apisByKey.get(header.apiKey)?.withPrivateFields();
    if (api === undefined) return frame;
    const login = this.#logins.get(api.key);
    const response = login
      ? { ...login }
      : decodeResponse(api, header.apiVersion, frame.subarray(4)).response;
    if (!this.#inject(response, api.name) && login === undefined) return frame;
    return joinBytes(encodeResponse(api, header, response as never));
  }

  /** Sets at most one error field, and returns whether it has. */
  #inject(value: unknown, path: string): boolean {
    if (Array.isArray(value)) return value.some((each) => this.#inject(each, path));
    if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
    return Object.entries(value).some(([key, each]) => {
      if (!/errorCode$/i.test(key)) return this.#inject(each, `${path}.${key}`);
      const code = each === 0 ? this.errorFor(`${path}.${key}`) : 0;
      if (code !== 0) Object.assign(value, { [key]: code });
      return code !== 0;
    });
  }
}
