import { randomInt } from "node:crypto";
import { detachedFetchPartitionsMax, detachedFetchSessionsMax } from "../limits.ts";
import type { FetchSession } from "./fetch-session.ts";

/** The connection whose cursor a session reads through. */
export interface SessionOwner {
  /** Closes the session's cursor. */
  release(session: FetchSession): void;
}

export interface CachedSession {
  readonly id: number;
  readonly session: FetchSession;
  readonly usesTopicIds: boolean;
  /** Only the principal that created the session may continue or close it. */
  readonly principal: string;
  /** The epoch that the next request must have. */
  epoch: number;
  /** Null after its connection has closed. */
  owner: SessionOwner | null;
}

const sessionIdMax = 0x7fff_ffff;

/**
 * The fetch sessions of a listener, by id (KIP-227). A session outlives its connection, because the
 * client may continue it on another one. The broker's cursor budgets bound the sessions that have a
 * connection. Sessions without one have their own limit, and the oldest are evicted first.
 */
export class FetchSessionCache {
  readonly #sessions = new Map<number, CachedSession>();
  /** The sessions without a connection, oldest first. */
  readonly #detached = new Set<CachedSession>();
  #detachedPartitions = 0;

  get(id: number, principal: string): CachedSession | undefined {
    const cached = this.#sessions.get(id);
    return cached?.principal === principal ? cached : undefined;
  }

  /** Ids are random, so that an id from before a restart does not name another client's session. */
  create(
    session: FetchSession,
    { usesTopicIds, principal }: Pick<CachedSession, "usesTopicIds" | "principal">,
  ): CachedSession {
    let id = randomInt(1, sessionIdMax);
    while (this.#sessions.has(id)) id = randomInt(1, sessionIdMax);
    const cached = { id, session, usesTopicIds, principal, epoch: 1, owner: null };
    this.#sessions.set(id, cached);
    return cached;
  }

  /** Takes the session from its connection, if it has one, and gives it to `owner`. */
  transfer(cached: CachedSession, owner: SessionOwner | null): void {
    if (this.#detached.delete(cached)) this.#detachedPartitions -= cached.session.size;
    cached.owner?.release(cached.session);
    cached.owner = owner;
  }

  /** Keeps the session without a connection, for as long as there is capacity. */
  detach(cached: CachedSession): void {
    // The names of unknown topics can be of any length, so counting them would not bound memory.
    if (cached.session.unknownPartitions.length > 0) {
      this.remove(cached);
      return;
    }
    this.transfer(cached, null);
    this.#detached.add(cached);
    this.#detachedPartitions += cached.session.size;
    for (const oldest of this.#detached) {
      const fits =
        this.#detached.size <= detachedFetchSessionsMax &&
        this.#detachedPartitions <= detachedFetchPartitionsMax;
      if (fits) return;
      this.remove(oldest);
    }
  }

  /** Closes the session's cursor, if it has one, and forgets its id. */
  remove(cached: CachedSession): void {
    this.transfer(cached, null);
    this.#sessions.delete(cached.id);
  }
}
