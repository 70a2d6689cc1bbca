import type { Timers } from "@sordini/base";
import type { BrokerApi, Caller, CommandLimits, RequestedTopic } from "@sordini/broker";
import type { Api, RequestOf, ResponseOf } from "@sordini/wire";
import type { Pipelining } from "../connections/connection.ts";
import type { FetchSessions } from "../fetch/fetch-sessions.ts";
import type { GroupCalls } from "../groups/group-calls.ts";
import type { TopicCreator } from "../topic-creator.ts";

/** First and last, both included. */
export type Versions = readonly [first: number, last: number];

/**
 * One API of Kafka's protocol over the broker core. What differs between versions stands in the
 * schemas of `wire`; a handler asks for the version only where the same question means something
 * else.
 */
export interface Handler<A extends Api = Api> {
  readonly api: A;
  /** Those that are served: some of those of the schema. */
  readonly versions: Versions;
  /** What ApiVersions says instead, where clients judge by versions that they never send. */
  readonly announced?: Versions;
  /**
   * The partitions that the request expects this broker to lead. `handle` is called when the broker
   * is ready for them, or has waited as long as it may (`BrokerApi.awaitLeaders`).
   */
  topicsOf?(request: RequestOf<A>): readonly RequestedTopic[];
  /** Null: this request gets no answer. Throws or rejects with a MalformedError for nonsense. */
  handle(
    request: RequestOf<A>,
    context: Context,
  ): ResponseOf<A> | null | Promise<ResponseOf<A> | null>;
}

/** Around one request. */
export interface Context {
  readonly broker: BrokerApi;
  readonly caller: Caller;
  readonly version: number;
  readonly timers: Timers;
  /** Whether the connection has closed since the request started. */
  readonly isClosed: () => boolean;
  /** Only Produce uses it. Every other request runs alone until its handler has finished. */
  readonly pipelining: Pipelining;
  readonly fetchSessions: FetchSessions;
  /** What is asked of groups, and may take its time. */
  readonly groupCalls: GroupCalls;
  readonly topicCreator: TopicCreator;
  /** What waits for the active controller; see translate/submit.ts. */
  readonly commands: CommandLimits;
  /** Every handler of this listener: what ApiVersions announces. */
  readonly handlers: ReadonlyMap<number, Handler>;
  /** Calls back once the answer has left the memory of this process; not if it never does. */
  readonly onceSent: (callback: () => void) => void;
}

/** So that request and response have their types, which a table of handlers cannot keep. */
export function handler<A extends Api>(definition: Handler<A>): Handler {
  return definition;
}
