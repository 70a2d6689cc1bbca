import type { Clock, Timers } from "@sordini/base";
import type {
  BrokerApi,
  ControllerApi,
  ListenerSupport,
  OperationName,
  RequestContext,
  RequestedTopic,
} from "@sordini/broker";
import type { Api, RequestOf, ResponseOf } from "@sordini/wire";
import type { BoundMember } from "../connections/bound-member.ts";
import type { Pipelining } from "../connections/connection.ts";
import type { ConnectionLogin } from "../connections/login.ts";
import type { FetchSessions } from "../fetch/fetch-sessions.ts";

/** A range of versions, inclusive at both ends. */
export type Versions = readonly [first: number, last: number];

/**
 * Translates one API of Kafka's protocol into operations of the broker. The schemas in `wire` hold
 * the differences between versions; a handler checks the version only if a field changes meaning.
 */
export interface Handler<A extends Api = Api, Name extends OperationName = OperationName> {
  readonly api: A;
  /** The versions that are served, which may be fewer than the schema has. */
  readonly versions: Versions;
  /**
   * The versions that ApiVersions lists instead, for clients that check for versions they never
   * send.
   */
  readonly announced?: Versions;
  /** Whether a client may send the request before it has logged in. */
  readonly isPublic?: true;
  /** The rows of the broker's operation table that the handler calls. It can call no others. */
  readonly operations: readonly Name[];
  /**
   * The partitions that the request expects this broker to lead. `handle` is called when the broker
   * is ready for them, or has waited as long as it may (`BrokerApi.awaitLeaders`).
   */
  topicsOf?(request: RequestOf<A>): readonly RequestedTopic[];
  /** The most entries that `handle` may parse from the request's opaque bytes. */
  entriesOf?(request: RequestOf<A>): number;
  /**
   * Returns the response, or null if the request has none. A MalformedError or a ClosingError
   * closes the connection.
   */
  handle(request: RequestOf<A>, context: Context<NoInfer<Name>>): Promise<ResponseOf<A> | null>;
}

/** The context of one request. A handler passes it on to the operations that it calls. */
export interface Context<Name extends OperationName = never> extends RequestContext {
  readonly broker: ListenerSupport & Pick<BrokerApi, Name>;
  /** Set only on a controller listener, where `broker` is the same object. */
  readonly controller?: ControllerApi | undefined;
  readonly version: number;
  /** `socket.request.max.bytes`. */
  readonly requestBytesMax: number;
  readonly clock: Clock;
  readonly timers: Timers;
  /** Whether the connection has closed since the request started. */
  readonly isClosed: () => boolean;
  /** Every request except Produce runs alone until its handler has finished. */
  readonly pipelining: Pipelining;
  readonly login: ConnectionLogin;
  readonly member: BoundMember;
  readonly fetchSessions: FetchSessions;
  /** Returns the handlers that serve this connection, which ApiVersions lists. */
  readonly handlers: () => ReadonlyMap<number, Handler>;
  /** Registers a callback for when the response has been sent. It is not called if that fails. */
  readonly onceSent: (callback: () => void) => void;
}

/** Type-checks a handler against its API, and erases those types for the table of all handlers. */
export function handler<A extends Api, Name extends OperationName = never>(
  definition: Handler<A, Name>,
): Handler {
  return definition;
}
