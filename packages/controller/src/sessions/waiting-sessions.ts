import { type Registration, registeredBrokersMax } from "@sordini/metadata";
import type { SessionHandle, SessionSink } from "./broker-session.ts";

/** Opens or rejects a session that has been waiting. */
type Release = (registration: Registration, sink: SessionSink) => SessionHandle;

interface Waiting {
  readonly registration: Registration;
  readonly sink: SessionSink;
  handle: SessionHandle;
}

/**
 * Holds the sessions that are requested while no active controller is known. Their brokers get a
 * response as soon as the election ends, which is faster than retrying with a backoff. A broker
 * that waits too long closes its stream and tries another controller.
 */
export class WaitingSessions {
  readonly #waiting = new Set<Waiting>();

  get isFull(): boolean {
    return this.#waiting.size >= registeredBrokersMax;
  }

  add(registration: Registration, sink: SessionSink): SessionHandle {
    const waiting: Waiting = { registration, sink, handle: noopHandle };
    this.#waiting.add(waiting);
    return {
      heartbeat: (heartbeat) => waiting.handle.heartbeat(heartbeat),
      onDrain: () => waiting.handle.onDrain(),
      onClosed: () => {
        this.#waiting.delete(waiting);
        waiting.handle.onClosed();
      },
    };
  }

  releaseAll(release: Release): void {
    const all = [...this.#waiting];
    this.#waiting.clear();
    for (const waiting of all) waiting.handle = release(waiting.registration, waiting.sink);
  }
}

/** The handle of a waiting or rejected session, which ignores all events. */
export const noopHandle: SessionHandle = { heartbeat: ignore, onDrain: ignore, onClosed: ignore };

function ignore(): void {
  // The session is not open, so there is nothing to do.
}
