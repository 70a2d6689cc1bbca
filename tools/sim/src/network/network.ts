import type { Millis, NodeId } from "@sordini/base";
import { Chance } from "@sordini/toolkit/chance";
import type { SimProcess } from "../world/sim-process.ts";
import type { World } from "../world/world.ts";
import type { ListenerRole } from "./listeners.ts";
import {
  type CloseMode,
  Connection,
  type ConnectionHost,
  type ConnectOptions,
  type Side,
} from "./connection.ts";

/** The behavior of all links in a run. */
export interface NetworkConfig {
  /** The normal one-way latency between two nodes. */
  readonly latencyMs: { readonly min: Millis; readonly max: Millis };
  /** The maximum latency of an occasional slow message. */
  readonly spikeMs: Millis;
  readonly spikeProbability: number;
  /** The range of times after which a blocked connection breaks. */
  readonly abortMs: { readonly min: Millis; readonly max: Millis };
}

/** An extra delay for the messages from one node to another. */
export interface LinkDelay {
  readonly maxMs: Millis;
  /**
   * Restricts the delay to connections that the receiver opened. A leader's pushes are then
   * delayed, but not what the same broker sends as a follower.
   */
  readonly isResponsesOnly: boolean;
}

/** A link of limited bandwidth, and the time at which it will have sent all that is queued. */
interface NarrowLink {
  readonly bytesPerSecond: number;
  freeAtMs: Millis;
}

/** A small message waits only for a router's buffer, not for other connections' whole backlog. */
const routerQueueMsMax = 80;

export const defaultNetwork: NetworkConfig = {
  latencyMs: { min: 0.05, max: 0.3 },
  spikeMs: 20,
  spikeProbability: 0.002,
  abortMs: { min: 500, max: 3_000 },
};

/**
 * Simulates TCP between processes. Messages are ordered within a connection, and a broken
 * connection loses those in flight. A blocked link holds messages until it is unblocked or the
 * connection times out.
 */
export class Network implements ConnectionHost {
  config: NetworkConfig = defaultNetwork;
  /** Is called with the name and target of each call between brokers. Returns its extra delay. */
  onPeerCall: (name: string, target: NodeId) => Millis = () => 0;
  /** The longest time so far until a message to or from a controller was handled. */
  controlDelayMsMax: Millis = 0;
  readonly world: World;
  readonly #isListening: Network["listener"];
  readonly #connections = new Set<Connection>();
  readonly #blocked = new Set<LinkKey>();
  /** The directions in which connections to the broker listener carry no messages. */
  readonly #blockedListeners = new Set<LinkKey>();
  readonly #late = new Map<LinkKey, LinkDelay>();
  readonly #narrow = new Map<LinkKey, NarrowLink>();
  readonly #chances = new Map<LinkKey, Chance>();
  #connectionCount = 0;

  constructor(
    world: World,
    /** Returns the process behind a listener, if it is running. */
    isListening: Network["listener"],
  ) {
    this.world = world;
    this.#isListening = isListening;
  }

  connect(options: ConnectOptions): Connection {
    const connection = new Connection(this, options, ++this.#connectionCount);
    this.#connections.add(connection);
    connection.open();
    return connection;
  }

  listener(node: NodeId, listenerRole: ListenerRole, host?: string): SimProcess | undefined {
    return this.#isListening(node, listenerRole, host);
  }

  /** Blocks all messages from one node to the other until `unblock` is called. */
  block(from: NodeId, to: NodeId): void {
    this.#blocked.add(linkKeyOf(from, to));
  }

  unblock(from: NodeId, to: NodeId): void {
    if (!this.#blocked.delete(linkKeyOf(from, to))) return;
    for (const connection of this.#connections) connection.resume();
  }

  /** Blocks only the connections that `from` opens to the broker listener of `to`. */
  blockListener(from: NodeId, to: NodeId): void {
    this.#blockedListeners.add(linkKeyOf(from, to));
  }

  isListenerBlocked(from: NodeId, to: NodeId): boolean {
    return this.#blockedListeners.has(linkKeyOf(from, to));
  }

  unblockAll(): void {
    this.#blockedListeners.clear();
    this.#blocked.clear();
    for (const connection of this.#connections) connection.resume();
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return this.#blocked.has(linkKeyOf(from, to));
  }

  /**
   * Delays all messages from one node to the other until `clearDelay` is called. They stay ordered
   * within a connection, but other connections may overtake them.
   */
  delay(from: NodeId, to: NodeId, late: LinkDelay): void {
    this.#late.set(linkKeyOf(from, to), late);
  }

  clearDelay(from: NodeId, to: NodeId): void {
    this.#late.delete(linkKeyOf(from, to));
  }

  clearAllDelays(): void {
    this.#late.clear();
    this.#narrow.clear();
  }

  /** Limits the rate of replicated records from one node to the other. Null removes the limit. */
  limitBandwidth(from: NodeId, to: NodeId, bytesPerSecond: number | null): void {
    if (bytesPerSecond === null) this.#narrow.delete(linkKeyOf(from, to));
    else this.#narrow.set(linkKeyOf(from, to), { bytesPerSecond, freeAtMs: 0 });
  }

  /** Queues a message on its link, and returns how long it takes until it has been sent. */
  transmit(from: NodeId, to: NodeId, sizeBytes: number): Millis {
    const link = this.#narrow.get(linkKeyOf(from, to));
    if (link === undefined) return 0;
    const { nowMs } = this.world;
    link.freeAtMs = Math.max(link.freeAtMs, nowMs) + (1_000 * sizeBytes) / link.bytesPerSecond;
    const queuedMs = link.freeAtMs - nowMs;
    return sizeBytes > 0 ? queuedMs : Math.min(queuedMs, routerQueueMsMax);
  }

  /** Breaks every connection between two nodes, and returns how many there were. */
  reset(a: NodeId, b: NodeId): number {
    let count = 0;
    for (const connection of [...this.#connections]) {
      if (!connection.isBetween(a, b)) continue;
      connection.break("reset by peer");
      count += 1;
    }
    return count;
  }

  /** Closes the connections of a process that has ended. */
  ended(process: SimProcess, closeMode: CloseMode): void {
    for (const connection of [...this.#connections]) {
      if (connection.belongsTo(process)) connection.endedBy(process, closeMode);
    }
  }

  forget(connection: Connection): void {
    this.#connections.delete(connection);
  }

  /** Draws the latency of one message. `side` is the end of the connection that receives it. */
  latencyMs(from: NodeId, to: NodeId, side: Side): Millis {
    const { latencyMs, spikeMs, spikeProbability } = this.config;
    const chance = this.chance(from, to);
    const late = this.#late.get(linkKeyOf(from, to));
    if (late !== undefined && (side === "client" || !late.isResponsesOnly)) {
      return chance.within(latencyMs.min, latencyMs.max + late.maxMs);
    }
    if (spikeProbability > 0 && chance.isHit(spikeProbability)) return chance.within(0, spikeMs);
    return chance.within(latencyMs.min, latencyMs.max);
  }

  abortMs(from: NodeId, to: NodeId): Millis {
    const { abortMs } = this.config;
    return this.chance(from, to).within(abortMs.min, abortMs.max);
  }

  /** Returns the random stream of one direction between two nodes. */
  chance(from: NodeId, to: NodeId): Chance {
    const key = linkKeyOf(from, to);
    let chance = this.#chances.get(key);
    if (chance === undefined) {
      chance = new Chance(this.world.stream(`net ${from}>${to}`));
      this.#chances.set(key, chance);
    }
    return chance;
  }
}

/** One direction between two nodes. It is a number to avoid building a string per message. */
type LinkKey = number;

function linkKeyOf(from: NodeId, to: NodeId): LinkKey {
  return from * 0x1_0000 + to;
}
