import { type Failure, failure } from "@sordini/base";
import type { MemberEvents, MemberSession } from "@sordini/broker";

/** The group member that the SDK has bound to a connection, if any. */
export class BoundMember implements MemberEvents {
  /** Whether the coordinator has had an update since the member's last heartbeat began. */
  hasUpdate = false;
  /**
   * Set once the session has ended. Heartbeats and commits on this connection then fail with it, so
   * that a delayed one cannot overtake those on the member's next connection.
   */
  ended: Failure | null = null;
  #session: MemberSession | null = null;
  #wake: (() => void) | null = null;

  get isBound(): boolean {
    return this.#session !== null;
  }

  get isSettled(): boolean {
    return this.#session?.isSettled() === true && !this.hasUpdate;
  }

  bind(session: MemberSession): void {
    this.#session = session;
    if (this.ended !== null) session.close();
  }

  onHeartbeat(): void {
    this.hasUpdate = false;
  }

  /** Calls back when there is an update or the session has ended. Replaces the last callback. */
  onceChanged(callback: () => void): void {
    this.#wake = callback;
    if (this.hasUpdate || this.ended !== null) callback();
  }

  onUpdate(): void {
    this.hasUpdate = true;
    this.#wake?.();
  }

  /** The member reconnects, and learns from its next session whether the reason still holds. */
  onEnded({ message }: Pick<Failure, "message">): void {
    if (this.ended !== null) return;
    this.ended = failure("NETWORK_EXCEPTION", message);
    this.#session?.close();
    this.#wake?.();
  }
}
