import type { Millis, NodeId } from "@sordini/base";
import type { Chance } from "@sordini/toolkit/chance";
import type { SimProcess } from "../world/sim-process.ts";
import type { World } from "../world/world.ts";
import type { ListenerRole } from "./listeners.ts";

export type Side = "client" | "server";

/** What happens to the connections of a process that ends. */
export type CloseMode =
  /** The kernel resets the connections, so the peers notice immediately. */
  | "reset"
  /** The machine is gone, so the peers only notice after a timeout. */
  | "silent";

/** The part of `Network` that a connection uses. */
export interface ConnectionHost {
  readonly world: World;
  controlDelayMsMax: Millis;
  listener(node: NodeId, listenerRole: ListenerRole, host?: string): SimProcess | undefined;
  isBlocked(from: NodeId, to: NodeId): boolean;
  isListenerBlocked(from: NodeId, to: NodeId): boolean;
  latencyMs(from: NodeId, to: NodeId, side: Side): Millis;
  transmit(from: NodeId, to: NodeId, sizeBytes: number): Millis;
  abortMs(from: NodeId, to: NodeId): Millis;
  chance(from: NodeId, to: NodeId): Chance;
  forget(connection: Connection): void;
}

export interface ConnectOptions {
  readonly from: SimProcess;
  readonly to: NodeId;
  /** The host name that was dialed, if it matters: a controller may have moved to another. */
  readonly host?: string | undefined;
  /** The listener of that node to connect to. */
  readonly listenerRole: ListenerRole;
  /** A short description for the timeline. */
  readonly what: string;
  /**
   * Called once per side when the connection is lost. If `wasOpen` is false, it was never
   * established and the server received nothing.
   */
  readonly onBroken: (side: Side, reason: string, wasOpen: boolean) => void;
}

interface QueuedMessage {
  /** The earliest time of arrival. */
  readonly atMs: Millis;
  readonly callback: () => void;
}

/** The messages in flight in one direction of a connection. */
class Direction {
  readonly queue: QueuedMessage[] = [];
  drained: { readonly below: number; readonly callback: () => void } | null = null;
  lastAtMs: Millis = 0;
  stalledAtMs: Millis | null = null;
}

/** A simulated TCP connection. Each direction is ordered, and both break together. */
export class Connection {
  readonly id: number;
  readonly #network: ConnectionHost;
  readonly #options: ConnectOptions;
  readonly #directions = { client: new Direction(), server: new Direction() };
  #server: SimProcess | null = null;
  #state: "opening" | "open" | "gone" = "opening";
  readonly #notified = new Set<Side>();

  constructor(network: ConnectionHost, options: ConnectOptions, id: number) {
    this.id = id;
    this.#network = network;
    this.#options = options;
  }

  get isGone(): boolean {
    return this.#state === "gone";
  }

  /** Sends the first packet. The connection is refused if no process is listening. */
  open(): void {
    const { to, listenerRole, host } = this.#options;
    this.#send("server", () => {
      const server = this.#network.listener(to, listenerRole, host);
      if (server === undefined) {
        this.break("connection refused");
        return;
      }
      this.#server = server;
      this.#state = "open";
    });
  }

  /**
   * Runs `callback` on the given side, after everything that was sent there before. `sizeBytes`
   * counts against the link's bandwidth.
   */
  deliver(to: Side, callback: () => void, sizeBytes = 0): void {
    const network = this.#network;
    const sentAtMs = network.world.nowMs;
    const receive = (): void => {
      if (this.#options.listenerRole === "controller") {
        const delayMs = network.world.nowMs - sentAtMs;
        network.controlDelayMsMax = Math.max(network.controlDelayMsMax, delayMs);
      }
      callback();
    };
    this.#send(to, () => this.#process(to)?.run(receive), sizeBytes);
  }

  /** Keeps the next messages to the given side from arriving within `delayMs`. */
  delayNext(to: Side, delayMs: Millis): void {
    const direction = this.#directions[to];
    direction.lastAtMs = Math.max(direction.lastAtMs, this.#network.world.nowMs + delayMs);
  }

  /** Returns the number of messages in flight to the given side. */
  inFlight(to: Side): number {
    return this.#directions[to].queue.length;
  }

  /** Runs `callback` once on the sending side when at most `below` messages are in flight. */
  onceDrained(to: Side, below: number, callback: () => void): void {
    this.#directions[to].drained = { below, callback };
  }

  /** Closes one side. The other side notices after it has received everything that was sent. */
  close(by: Side): void {
    this.#notified.add(by);
    const other = by === "client" ? "server" : "client";
    this.#send(other, () => this.break("closed by the other side"));
  }

  /** Ends a connection whose only request is complete, without notifying either side. */
  done(): void {
    this.#state = "gone";
    this.#network.forget(this);
    this.#directions.client.queue.length = 0;
    this.#directions.server.queue.length = 0;
  }

  /** Breaks the connection, drops the messages in flight, and notifies both sides. */
  break(reason: string): void {
    if (this.#state === "gone") return;
    const wasOpen = this.#state === "open";
    this.#state = "gone";
    this.#network.forget(this);
    for (const side of ["client", "server"] as const) {
      this.#directions[side].queue.length = 0;
      this.#notify(side, reason, wasOpen);
    }
  }

  /** Handles the end of one of the two processes. */
  endedBy(process: SimProcess, closeMode: CloseMode): void {
    const side: Side = process === this.#options.from ? "client" : "server";
    const other: Side = side === "client" ? "server" : "client";
    this.#notified.add(side);
    const [from, to] = this.#ends(other);
    const chance = this.#network.chance(from, to);
    // The process may or may not have passed its last messages to the kernel.
    if (chance.isHit(0.5)) this.#directions[other].queue.length = 0;
    const delay = closeMode === "silent" ? this.#network.abortMs(from, to) : 0;
    this.#network.world.after(delay, `${this.#options.what} closes`, () => {
      this.#send(other, () => this.break("reset by peer"));
    });
  }

  belongsTo(process: SimProcess): boolean {
    return process === this.#options.from || process === this.#server;
  }

  isBetween(a: NodeId, b: NodeId): boolean {
    const { from, to } = this.#options;
    return (from.nodeId === a && to === b) || (from.nodeId === b && to === a);
  }

  /** Resumes the delivery of held messages after a link was unblocked. */
  resume(): void {
    for (const side of ["client", "server"] as const) {
      const direction = this.#directions[side];
      if (direction.stalledAtMs === null || this.#isBlocked(side)) continue;
      direction.stalledAtMs = null;
      for (const { atMs } of direction.queue) this.#schedule(side, atMs);
    }
  }

  #send(to: Side, callback: () => void, sizeBytes = 0): void {
    if (this.#state === "gone") return;
    const direction = this.#directions[to];
    const { world } = this.#network;
    const [from, target] = this.#ends(to);
    const sentAtMs = world.nowMs + this.#network.transmit(from, target, sizeBytes);
    const arrival = sentAtMs + this.#network.latencyMs(from, target, to);
    const atMs = Math.max(direction.lastAtMs, arrival);
    direction.lastAtMs = atMs;
    direction.queue.push({ atMs, callback });
    if (direction.stalledAtMs === null) this.#schedule(to, atMs);
  }

  #schedule(to: Side, atMs: Millis): void {
    const { world } = this.#network;
    const [from, target] = this.#ends(to);
    const what = `${from}>${target} ${this.#options.what}`;
    world.after(atMs - world.nowMs, what, () => this.#arrive(to));
  }

  /**
   * Delivers the oldest message unless the link is blocked. There may be no message due, because
   * arrival events are not cancelled when a message is held or dropped.
   */
  #arrive(to: Side): void {
    const direction = this.#directions[to];
    const [oldest] = direction.queue;
    if (this.#state === "gone" || direction.stalledAtMs !== null) return;
    if (oldest === undefined || oldest.atMs > this.#network.world.nowMs) return;
    if (this.#isBlocked(to)) this.#stall(to);
    else {
      direction.queue.shift();
      oldest.callback();
      this.#checkDrained(to);
    }
  }

  #isBlocked(side: Side): boolean {
    const { from, to, listenerRole } = this.#options;
    if (listenerRole === "broker" && this.#network.isListenerBlocked(from.nodeId, to)) return true;
    return this.#network.isBlocked(...this.#ends(side));
  }

  #checkDrained(to: Side): void {
    const direction = this.#directions[to];
    if (direction.drained === null || direction.queue.length > direction.drained.below) return;
    const { callback } = direction.drained;
    direction.drained = null;
    this.#process(to === "client" ? "server" : "client")?.run(callback);
  }

  #stall(to: Side): void {
    const direction = this.#directions[to];
    const { world } = this.#network;
    const stalledAtMs = world.nowMs;
    direction.stalledAtMs = stalledAtMs;
    world.after(this.#network.abortMs(...this.#ends(to)), `${this.#options.what} aborts`, () => {
      if (direction.stalledAtMs === stalledAtMs) this.break("timed out");
    });
  }

  /** Notifies one side even if the link is blocked, because each side detects the loss itself. */
  #notify(side: Side, reason: string, wasOpen: boolean): void {
    if (this.#notified.has(side)) return;
    this.#notified.add(side);
    const process = this.#process(side);
    if (process === null) return;
    const [from, to] = this.#ends(side);
    const delay = this.#network.latencyMs(from, to, side);
    this.#network.world.after(delay, `${from}>${to} ${this.#options.what} ${reason}`, () => {
      process.run(() => this.#options.onBroken(side, reason, wasOpen));
    });
  }

  #process(side: Side): SimProcess | null {
    return side === "client" ? this.#options.from : this.#server;
  }

  /** Returns the sender and the receiver of the messages that go to the given side. */
  #ends(to: Side): [NodeId, NodeId] {
    const client = this.#options.from.nodeId;
    return to === "server" ? [client, this.#options.to] : [this.#options.to, client];
  }
}
