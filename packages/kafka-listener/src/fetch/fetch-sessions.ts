import { type ErrorName, type Failure, failure, isFailure } from "@sordini/base";
import type { Caller, ClientCursor, ListenerSupport } from "@sordini/broker";
import { topicNameLengthMax } from "@sordini/metadata";
import { ClosingError } from "../connections/closing-error.ts";
import { fetchSessionsPerConnectionMax, fetchSessionUnknownPartitionsMax } from "../limits.ts";
import { withoutHiddenName } from "../translate/denials.ts";
import {
  type AssignedPartition,
  type Change,
  FetchSession,
  type NamedPartition,
} from "./fetch-session.ts";
import type { CachedSession, FetchSessionCache, SessionOwner } from "./session-cache.ts";

/** The fields of a Fetch request that select its session. */
export interface SessionRequest {
  readonly sessionId: number;
  readonly sessionEpoch: number;
  readonly usesTopicIds: boolean;
  /** The client's rack; empty if it names none. */
  readonly rackId: string;
}

/** The session that serves a request. If `id` is 0, it must be released after the response. */
export interface OpenSession {
  readonly id: number;
  readonly session: FetchSession;
}

type Broker = Pick<ListenerSupport, "openCursor" | "resolveTopic" | "isAllowed" | "metadata">;
/** A connection's caller is known only after its client has logged in. */
type Login = { readonly caller: Caller };

/** The session epochs that request a full fetch. Only `initialEpoch` creates a session. */
const initialEpoch = 0;
const finalEpoch = -1;
const epochMax = 0x7fff_ffff;

/** The fetch sessions that read through cursors of one connection (KIP-227). */
export class FetchSessions implements SessionOwner {
  readonly #broker: Broker;
  readonly #login: Login;
  readonly #cache: FetchSessionCache;
  /** Every session that has a cursor on this connection. */
  readonly #attached = new Set<FetchSession>();
  /** The attached sessions that are also in the cache, least recently used first. */
  readonly #cached = new Map<FetchSession, CachedSession>();
  /** The last entry of `#cached`. Most connections use one session, which stays the last. */
  #newest: FetchSession | null = null;
  readonly #resolve = (partition: NamedPartition) =>
    resolvePartition(this.#broker, this.#login.caller, partition);

  constructor(broker: Broker, login: Login, cache: FetchSessionCache) {
    this.#broker = broker;
    this.#login = login;
    this.#cache = cache;
  }

  /**
   * Finds or creates the session of a request and applies the request's partitions to it.
   * Returns the response's top-level error if the client must start again with a full fetch.
   * Throws ClosingError if the broker's limit on cursors or assigned partitions is reached.
   */
  open(request: SessionRequest, change: Change): OpenSession | ErrorName {
    const isFull = request.sessionEpoch === initialEpoch || request.sessionEpoch === finalEpoch;
    return isFull ? this.#openFull(request, change) : this.#openIncremental(request, change);
  }

  release(session: FetchSession): void {
    session.detach();
    this.#attached.delete(session);
    this.#cached.delete(session);
    if (session === this.#newest) this.#newest = null;
  }

  /** Releases all cursors when the connection has closed. */
  close(): void {
    for (const cached of this.#cached.values()) this.#cache.detach(cached);
    for (const session of this.#attached) this.release(session);
  }

  #openFull(request: SessionRequest, { wanted }: Change): OpenSession {
    const previous = this.#cache.get(request.sessionId, this.#login.caller.principal);
    if (previous !== undefined) this.#cache.remove(previous);
    const session = new FetchSession();
    this.#attach(session, request);
    this.#update(session, { wanted, forgotten: [] });
    if (request.sessionEpoch === finalEpoch || !mayBeKept(session)) return { id: 0, session };
    const cached = this.#cache.create(session, {
      ...request,
      principal: this.#login.caller.principal,
    });
    this.#cache.transfer(cached, this);
    this.#touch(cached);
    return cached;
  }

  #openIncremental(request: SessionRequest, change: Change): OpenSession | ErrorName {
    const cached = this.#cache.get(request.sessionId, this.#login.caller.principal);
    if (cached === undefined) return "FETCH_SESSION_ID_NOT_FOUND";
    const { session } = cached;
    if (cached.epoch !== request.sessionEpoch) return "INVALID_FETCH_SESSION_EPOCH";
    if (cached.usesTopicIds !== request.usesTopicIds) return "FETCH_SESSION_TOPIC_ID_ERROR";
    if (cached.owner !== this || session.isReading) {
      this.#cache.transfer(cached, this);
      this.#attach(session, request);
    }
    this.#touch(cached);
    cached.epoch = (cached.epoch % epochMax) + 1;
    this.#update(session, change);
    if (session.size > 0 && mayBeKept(session)) return cached;
    this.#cache.remove(cached);
    return session.size === 0 ? { id: 0, session } : "FETCH_SESSION_ID_NOT_FOUND";
  }

  #touch(cached: CachedSession): void {
    if (cached.session === this.#newest) return;
    this.#newest = cached.session;
    this.#cached.delete(cached.session);
    this.#cached.set(cached.session, cached);
    for (const oldest of this.#cached.values()) {
      if (this.#cached.size <= fetchSessionsPerConnectionMax) return;
      this.#cache.detach(oldest);
    }
  }

  #attach(session: FetchSession, { rackId }: SessionRequest): void {
    const cursor = this.#broker.openCursor<AssignedPartition>(this.#login.caller, rackId);
    if (isFailure<ClientCursor<AssignedPartition>>(cursor)) throw new ClosingError(cursor.message);
    session.attach(cursor, this.#resolve);
    this.#attached.add(session);
  }

  #update(session: FetchSession, change: Change): void {
    if (session.update(change)) return;
    throw new ClosingError("Too many partitions are being fetched; fetch fewer at a time");
  }
}

/** A client whose session is not kept sends full fetches, as it does when Kafka's cache is full. */
function mayBeKept({ unknownPartitions }: FetchSession): boolean {
  if (unknownPartitions.length > fetchSessionUnknownPartitionsMax) return false;
  return unknownPartitions.every(({ name }) => name.length <= topicNameLengthMax);
}

function resolvePartition(broker: Broker, caller: Caller, named: NamedPartition): string | Failure {
  const { name, topicId, partition } = named;
  const topicName = name === "" ? broker.metadata.topicName(topicId) : name;
  if (topicName === undefined) return failure("UNKNOWN_TOPIC_ID", `No topic has the id ${topicId}`);
  const topic = broker.resolveTopic(topicName, caller, "read");
  if ("error" in topic) {
    return name === "" ? withoutHiddenName({ broker, caller }, topicName, topic) : topic;
  }
  if (partition >= 0 && partition < topic.partitions.size) return topic.topicId;
  return failure("UNKNOWN_TOPIC_OR_PARTITION", `Topic ${topic.name} has no partition ${partition}`);
}
