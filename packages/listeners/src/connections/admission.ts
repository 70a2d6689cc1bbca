import type { Millis } from "@sordini/base";
import type { ConnectionAdmission } from "@sordini/security";
import type { ConnectionQuota, ConnectionSlot } from "./connection-quota.ts";
import { loginMsMax } from "./limits.ts";
import type { PendingConnection, PendingConnections } from "./pending-connections.ts";

/** The pools that count the connections of one listener. */
export interface ConnectionPools {
  /** Counts a connection until it has authenticated. */
  readonly pending: PendingConnections;
  /** Counts it afterwards. */
  readonly quota: ConnectionQuota;
  /** Takes the connections that `quota` refuses, which may then make only the calls of nodes. */
  readonly nodeQuota?: ConnectionQuota | undefined;
}

/** Moves one connection from the stage before authentication to a quota. */
export interface Admission extends ConnectionAdmission {
  /**
   * Reports that the client has authenticated, or that its listener does not require that. Returns
   * false, and resets the connection, if no quota admits it. Further calls change nothing.
   */
  complete(): boolean;
  /** Reports that the client is not a node. Returns false if only a node could be admitted. */
  markAsClient(): boolean;
  /** Moves the deadline of a pending connection to `delayMs` from now. */
  setDeadline(delayMs: Millis): void;
}

interface AdmittedSocket extends PendingConnection {
  /** Closes the connection with a TCP reset. */
  readonly reset: () => void;
}

/** The admission of a TCP connection. The acceptor reports the connection's events to it. */
export class SocketAdmission implements Admission {
  readonly #socket: AdmittedSocket;
  readonly #pending: PendingConnections;
  /** Each quota is undefined if this connection may not use it. */
  readonly #quota: ConnectionQuota | undefined;
  #nodeQuota: ConnectionQuota | undefined;
  #slot: ConnectionSlot | null = null;
  #isIdle = true;
  #hasResponded = false;
  isForNodesOnly = false;

  private constructor(socket: AdmittedSocket, pools: ConnectionPools, isWithinRate: boolean) {
    this.#socket = socket;
    this.#pending = pools.pending;
    this.#quota = isWithinRate ? pools.quota : undefined;
    this.#nodeQuota = pools.nodeQuota;
    pools.pending.add(socket);
  }

  /** Returns null, before the costly handshake, if the address is blocked or exceeds a rate. */
  static start(socket: AdmittedSocket, pools: ConnectionPools): SocketAdmission | null {
    if (pools.quota.blocks(socket.host)) return null;
    const isWithinRate = pools.quota.countAttempt(socket.host);
    if (!isWithinRate && pools.nodeQuota === undefined) return null;
    return new SocketAdmission(socket, pools, isWithinRate);
  }

  get isPending(): boolean {
    return this.#slot === null;
  }

  charge(bytes: number): boolean {
    return !this.isPending || this.#pending.charge(this.#socket, bytes);
  }

  onResponse(): void {
    if (!this.#hasResponded) this.setDeadline(loginMsMax);
    this.#hasResponded = true;
  }

  setDeadline(delayMs: Millis): void {
    this.#pending.setDeadline(this.#socket, delayMs);
  }

  complete(): boolean {
    if (!this.#pending.remove(this.#socket)) return !this.isPending;
    const slot = this.#quota?.admit(this.#socket) ?? null;
    this.isForNodesOnly = slot === null;
    this.#slot = slot ?? this.#nodeQuota?.admit(this.#socket) ?? null;
    if (this.#slot === null) this.#socket.reset();
    else this.#slot.onIdle(this.#isIdle);
    return !this.isPending;
  }

  markAsClient(): boolean {
    this.#nodeQuota = undefined;
    return this.#quota !== undefined && !this.isForNodesOnly;
  }

  readonly onIdle = (isIdle: boolean): void => {
    this.#isIdle = isIdle;
    this.#slot?.onIdle(isIdle);
  };

  readonly onPeerCall = (): void => {
    this.complete();
    this.#slot?.onPeerCall();
  };

  onClosed(): void {
    this.#pending.remove(this.#socket);
    this.#slot?.release();
  }
}
