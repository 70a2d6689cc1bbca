import type { NodeId } from "@sordini/base";
import type { Network } from "../../src/network/network.ts";
import type { VirtualTime } from "./virtual-time.ts";

type ConnectOptions = Parameters<Network["connect"]>[0];
type Side = "client" | "server";

const latencyMs = 1;

/** A network with a fixed latency, whose connections a test can break and block by broker. */
export class TestNetwork {
  readonly time: VirtualTime;
  /** Messages to and from these brokers are held. */
  readonly blocked = new Set<NodeId>();
  /** The delivered messages, for comparing runs. */
  readonly trace: string[] = [];
  readonly #connections: TestConnection[] = [];

  constructor(time: VirtualTime) {
    this.time = time;
  }

  connect(options: ConnectOptions): TestConnection {
    const connection = new TestConnection(this, this.#connections.length, options);
    this.#connections.push(connection);
    return connection;
  }

  /** Breaks all connections to the broker, and drops their messages in flight. */
  break(brokerId: NodeId): void {
    for (const each of this.#connections) if (each.to === brokerId) each.break("reset by peer");
  }

  unblock(brokerId: NodeId): void {
    this.blocked.delete(brokerId);
    for (const each of this.#connections) if (each.to === brokerId) each.resume();
  }
}

class TestConnection {
  readonly id: number;
  readonly to: NodeId;
  readonly #network: TestNetwork;
  readonly #onBroken: ConnectOptions["onBroken"];
  readonly #queues: Record<Side, (() => void)[]> = { client: [], server: [] };
  #isGone = false;

  constructor(network: TestNetwork, id: number, { to, onBroken }: ConnectOptions) {
    this.id = id;
    this.to = to;
    this.#network = network;
    this.#onBroken = onBroken;
  }

  deliver(to: Side, callback: () => void): void {
    if (this.#isGone) return;
    this.#queues[to].push(callback);
    this.#network.time.after(latencyMs, () => this.#arrive(to));
  }

  close(by: Side): void {
    const other = by === "client" ? "server" : "client";
    this.deliver(other, () => {
      this.#isGone = true;
      this.#onBroken(other, "closed by the other side", true);
    });
  }

  break(reason: string): void {
    if (this.#isGone) return;
    this.#isGone = true;
    for (const side of ["client", "server"] as const) {
      this.#network.time.after(latencyMs, () => this.#onBroken(side, reason, true));
    }
  }

  /** Delivers the held messages. */
  resume(): void {
    for (const side of ["client", "server"] as const) {
      for (let left = this.#queues[side].length; left > 0; left--) this.#arrive(side);
    }
  }

  #arrive(to: Side): void {
    const { blocked, trace, time } = this.#network;
    if (this.#isGone || blocked.has(this.to)) return;
    const callback = this.#queues[to].shift();
    if (callback === undefined) return; // `resume` has already delivered the message.
    trace.push(`${time.monotonicMs()} ${to} ${this.to}`);
    callback();
  }
}
