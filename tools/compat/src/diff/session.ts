import { until } from "@sordini/toolkit/until";
import type { Api, Draft, Message } from "@sordini/wire";
import { ExactConnection } from "@sordini/client/internal";
import { ConnectionError } from "@sordini/client";
import { Names } from "./names.ts";
import type { Listeners, Target, TargetOptions } from "./nodes.ts";
import { type Json, Normalizer } from "./normalize.ts";

export type Request<A extends Api> = Draft<A["request"]>;
export type Response<A extends Api> = Message<A["response"]>;

/** A sequence of requests that is sent to both Kafka and Sordini. */
export interface Scenario extends TargetOptions {
  /** The scenario's name, which is also that of the file with Kafka's responses. */
  readonly name: string;
  run(session: Session): Promise<void>;
}

/** One normalized response. API, version and label identify it within its scenario. */
export interface Observation {
  readonly api: string;
  readonly version: number;
  readonly label: string;
  readonly response: Json;
}

export interface SendOptions {
  /** Default: the newest version. */
  readonly version?: number;
  /** Requests with the same connection name share a connection, and can be pipelined. */
  readonly connection?: string;
  /** The listener on which a new connection is opened. Default: "plaintext". */
  readonly listener?: keyof Listeners;
}

export interface CompareOptions extends SendOptions {
  /** Says what is special about the request. */
  readonly label: string;
}

export interface VersionRange {
  readonly label: string;
  readonly since?: number;
  readonly until?: number;
}

/** Stands for Java's `Long.MAX_VALUE` in a request, which a JavaScript number cannot hold. */
export const int64Max = 0x1f_edcb_a987_6543;

const waitMsMax = 60_000;
const pollMs = 2;

/** Sends a scenario's requests to one node, and collects the responses to compare. */
export class Session implements Disposable {
  readonly names = new Names();
  readonly normalizer = new Normalizer(this.names);
  readonly observations: Observation[] = [];
  readonly target: Target;
  /** The node that gets the requests that name no listener. */
  nodeId = 1;
  readonly #connections = new Map<string, ExactConnection>();

  constructor(target: Target) {
    this.target = target;
  }

  /**
   * Sends a request and keeps its response for the comparison. Resolves to null if the node closes
   * the connection instead, which is compared too. Calls that are not awaited are pipelined.
   */
  async compare<A extends Api>(
    api: A,
    options: string | CompareOptions,
    request: Request<A>,
  ): Promise<Response<A> | null> {
    const { label, ...sending } = typeof options === "string" ? { label: options } : options;
    const { version = api.versions[1] } = sending;
    const observation = { api: api.name, version, label, response: "connection closed" as Json };
    this.observations.push(observation);
    const response = await this.#exchange(api, request, sending);
    if (response === null) return null;
    observation.response = this.normalizer.normalize(response, { api, version, request });
    return response;
  }

  /** Calls `compare` for every version of an API, or for a range of versions. */
  async compareVersions<A extends Api>(
    api: A,
    range: string | VersionRange,
    request: Request<A> | ((version: number) => Request<A> | Promise<Request<A>>),
  ): Promise<void> {
    const options: VersionRange = typeof range === "string" ? { label: range } : range;
    const { label, since = api.versions[0], until = api.versions[1] } = options;
    for (let version = since; version <= until; version++) {
      const body = typeof request === "function" ? await request(version) : request;
      await this.compare(api, { label, version }, body);
    }
  }

  /** Keeps a summary of one or more responses of an API's newest version for the comparison. */
  observe(api: Api, label: string, response: Json): void {
    this.observations.push({ api: api.name, version: api.versions[1], label, response });
  }

  /** Sends a request whose response is not compared. Throws if the connection closes. */
  async send<A extends Api>(api: A, request: Request<A>, options: SendOptions = {}) {
    const response = await this.#exchange(api, request, options);
    if (response === null) throw new Error(`The node closed the connection after ${api.name}`);
    // The normalizer must see every generated member id in order to number it.
    if ("memberId" in response) {
      const { version = api.versions[1] } = options;
      this.normalizer.normalize(response, { api, version, request });
    }
    return response;
  }

  /** Sends a request that has no response. */
  sendOneWay<A extends Api>(api: A, request: Request<A>): void {
    void this.#connection().sendOneWay(api, request).catch(nullIfClosed);
  }

  /** Returns whether the connection with this name is open. */
  isConnected(name: string): boolean {
    return this.#connections.get(name)?.isClosed === false;
  }

  /** Polls until `condition` holds. Throws after a minute. */
  until(what: string, condition: () => Promise<boolean>): Promise<void> {
    return until({ what, maxMs: waitMsMax, pollMs }, condition);
  }

  [Symbol.dispose](): void {
    for (const connection of this.#connections.values()) connection[Symbol.dispose]();
  }

  async #exchange<A extends Api>(api: A, request: Request<A>, options: SendOptions) {
    const { version = api.versions[1] } = options;
    try {
      return await this.#connection(options).request(withJavaMax(api), version, request);
    } catch (error) {
      return nullIfClosed(error);
    }
  }

  #connection(options: SendOptions = {}): ExactConnection {
    const { listener = this.nodeId === 1 ? "plaintext" : "secondNode" } = options;
    const { connection: name = listener === "secondNode" ? listener : "main" } = options;
    const open = this.#connections.get(name);
    if (open !== undefined && !open.isClosed) return open;
    const address = this.target[listener];
    if (address === undefined) throw new Error(`The node has no ${listener} listener`);
    const connection = new ExactConnection({ ...address, clientId: "diff", timeoutMs: waitMsMax });
    this.#connections.set(name, connection);
    return connection;
  }
}

function nullIfClosed(error: unknown): null {
  if (error instanceof ConnectionError) return null;
  throw error;
}

/** Returns the API with a request encoder that replaces `int64Max`. */
function withJavaMax<A extends Api>(api: A): A {
  const codec: Api["codec"] = (version) => ({
    ...api.codec(version),
    encodeRequest(writer, request) {
      const int64 = writer.int64.bind(writer);
      writer.int64 = (value) =>
        value === int64Max ? writer.int32(0x7fff_ffff).int32(-1) : int64(value);
      try {
        api.codec(version).encodeRequest(writer, request);
      } finally {
        // All frames of the process share this writer.
        Reflect.deleteProperty(writer, "int64");
      }
    },
  });
  return { ...api, codec };
}
