import type {
  SenderEvents,
  SenderStream,
  ReplicaPush,
  ReplicationHello,
  ReceiverEvents,
  ReceiverStream,
} from "../src/ports/replication-stream.ts";
import { failure, isFailure, type NodeId } from "@sordini/base";
import type { CommandReply, QuorumDescription, Redirect, Registration } from "@sordini/metadata";
import type { Broker } from "../src/broker.ts";
import type { ControllerSessionStream, Peers, SessionEvents } from "../src/ports/ports.ts";
import type {
  CalleeEvents,
  CallerEvents,
  CallerStream,
  PeerCall,
  PeerHello,
} from "../src/ports/peer-stream.ts";
import type { ScriptedController } from "./scripted-controller.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** The port of a broker's replication endpoint is its node id. */
export const replicationListener = "PEER";

interface Ends {
  readonly from: NodeId;
  readonly to: NodeId;
}

interface Connection extends Ends {
  isOpen: boolean;
  readonly onBroken: (reason: string) => void;
}

/** Connects brokers and controllers. Messages arrive in order after `latencyMs`. */
export class MemoryNetwork {
  readonly brokers = new Map<NodeId, Broker>();
  readonly controllers = new Map<NodeId, ScriptedController>();
  /** The active controller, to which the others redirect, or -1. */
  activeController: NodeId = -1;
  latencyMs = 0.1;
  pushMessages = 0;
  pushes = 0;
  /** If true, replication streams report a full buffer after every message, until `drain`. */
  hasBackpressure = false;
  /** Runs when calls arrive on a transaction stream. It may delay or drop them. */
  onPeerCalls = (_to: NodeId, _calls: readonly PeerCall[], deliver: () => void): void => deliver();
  readonly #time: VirtualTime;
  /** The voters that a description of the quorum lists. */
  voterIds: readonly NodeId[] = [];
  readonly #connections = new Set<Connection>();
  readonly #cut = new Set<string>();
  readonly #drains: (() => void)[] = [];

  constructor(time: VirtualTime) {
    this.#time = time;
  }

  /** Breaks all connections between two nodes, in both directions, until `heal`. */
  cut(a: NodeId, b: NodeId): void {
    this.#cut.add(`${a}-${b}`).add(`${b}-${a}`);
    this.#breakWhere(({ from, to }) => !this.#isUp(from, to), "cut");
  }

  heal(): void {
    this.#cut.clear();
  }

  /** Stops the node and resets its connections. */
  kill(node: NodeId): void {
    this.brokers.get(node)?.stop();
    this.brokers.delete(node);
    this.#breakWhere(({ from, to }) => from === node || to === node, "reset");
  }

  /** Changes the active controller and breaks the streams to the old one. */
  moveController(node: NodeId): void {
    const old = this.activeController;
    this.activeController = node;
    this.#breakWhere(({ to }) => to === old, "no longer active");
  }

  drain(): void {
    for (const drain of this.#drains.splice(0)) drain();
  }

  peersOf(node: NodeId): Peers {
    return {
      openReplication: (target, hello, events) =>
        this.#openReplication({ from: node, to: target.port }, hello, events),
      openPeerStream: (target, hello, events) =>
        this.#openPeerStream({ from: node, to: target.port }, hello, events),
      openSession: (controller, registration, events) =>
        this.#openSession({ from: node, to: controller.nodeId }, registration, events),
      forward: (controller, { command }, timeoutMs) => {
        if ("peer" in command || command.kind === "planBalance")
          return Promise.resolve(this.#redirect());
        const respond = () => this.#active().respond(command);
        const response = this.#request({ from: node, to: controller.nodeId }, timeoutMs, respond);
        return response as Promise<CommandReply | Redirect>;
      },
      call: async ({ nodeId }, call, timeoutMs) => {
        const broker = this.#isUp(node, nodeId) ? this.brokers.get(nodeId) : undefined;
        if (broker === undefined) return failure("BROKER_NOT_AVAILABLE", "connection refused");
        return broker.peerCalls.serve(call, "direct", timeoutMs);
      },
      reportLogs: async (controller, report, timeoutMs) => {
        const respond = () => {
          this.#active().reportLogs(report);
          return {};
        };
        const reply = await this.#request(
          { from: node, to: controller.nodeId },
          timeoutMs,
          respond,
        );
        return "error" in reply ? (reply as Redirect) : null;
      },
      ping: () => Promise.resolve(true),
      reportDiskUsage: () => Promise.resolve(null),
      describeQuorum: (controller, timeoutMs) => {
        const highWatermark = () => this.#active().entries.length + 1;
        const voters = this.voterIds.map((nodeId) => ({ nodeId }));
        const quorum = { leaderId: controller, leaderEpoch: 1, voters, observers: [] };
        const respond = () => ({ ...quorum, highWatermark: highWatermark() });
        const response = this.#request({ from: node, to: controller.nodeId }, timeoutMs, respond);
        return response as Promise<QuorumDescription | Redirect>;
      },
    };
  }

  #openReplication(ends: Ends, hello: ReplicationHello, events: ReceiverEvents): ReceiverStream {
    let sender: SenderEvents | undefined;
    const connection = this.#connect(ends, (reason) => {
      sender?.onClosed();
      events.onClosed(reason);
    });
    const stream: SenderStream = {
      push: (pushes) => {
        if (this.hasBackpressure) this.#drains.push(() => sender?.onDrain());
        return this.#push(connection, pushes, events);
      },
      close: (why) => this.#break(connection, why.message),
    };
    this.#deliver(connection, () => {
      const accepted = this.brokers.get(ends.to)?.acceptReplication(hello, stream);
      if (accepted === undefined) this.#break(connection, "connection refused");
      else if (isFailure<SenderEvents>(accepted)) this.#break(connection, accepted.message);
      else sender = accepted;
    });
    return {
      send: (update) => this.#deliver(connection, () => sender?.onUpdate(update)),
      close: () => this.#close(connection, () => sender?.onClosed()),
    };
  }

  #openPeerStream(ends: Ends, hello: PeerHello, events: CallerEvents): CallerStream {
    let callee: CalleeEvents | undefined;
    let caller: CallerEvents | undefined = events;
    const connection = this.#connect(ends, (reason) => {
      callee?.onClosed();
      caller?.onClosed(reason);
    });
    this.#deliver(connection, () => {
      const accepted = this.brokers.get(ends.to)?.acceptPeerStream(hello, {
        send: (results) => this.#deliver(connection, () => caller?.onResults(results)),
        close: (reason) => this.#break(connection, reason.message),
      });
      if (accepted === undefined) this.#break(connection, "connection refused");
      else if (isFailure<CalleeEvents>(accepted)) this.#break(connection, accepted.message);
      else callee = accepted;
    });
    return {
      send: (calls) =>
        this.#deliver(connection, () => {
          this.onPeerCalls(ends.to, calls, () => callee?.onCalls(calls));
        }),
      close: () => {
        caller = undefined;
        this.#close(connection, () => callee?.onClosed());
      },
    };
  }

  #openSession(
    ends: Ends,
    registration: Registration,
    events: SessionEvents,
  ): ControllerSessionStream {
    const connection = this.#connect(ends, (reason) => events.onClosed(reason));
    const late = (handle: () => void): void => this.#deliver(connection, handle);
    const down: SessionEvents = {
      onRejected: (redirect) => late(() => events.onRejected(redirect)),
      onAccepted: (accepted) => late(() => events.onAccepted(accepted)),
      onSnapshot: (part) => late(() => events.onSnapshot(part)),
      onEntries: (entries, end) => late(() => events.onEntries(entries, end)),
      onHeartbeatReply: (reply) => late(() => events.onHeartbeatReply(reply)),
      onClosed: (reason) => late(() => events.onClosed(reason)),
    };
    late(() => {
      if (ends.to === this.activeController) this.#active().open(registration, down);
      else down.onRejected(this.#redirect());
    });
    return {
      heartbeat: (heartbeat) => late(() => this.#active().heartbeat(ends.from, down, heartbeat)),
      close: () =>
        this.#close(connection, () => this.controllers.get(ends.to)?.closed(ends.from, down)),
    };
  }

  #active(): ScriptedController {
    return this.controllers.get(this.activeController) as ScriptedController;
  }

  #redirect(): Redirect {
    return { ...failure("NOT_CONTROLLER", "another one"), controllerId: this.activeController };
  }

  #request({ from, to }: Ends, timeoutMs: number, respond: () => object | null): Promise<object> {
    return new Promise((resolve) => {
      const lost = { ...failure("REQUEST_TIMED_OUT", "no response"), controllerId: -1 };
      this.#time.after(timeoutMs, () => resolve(lost));
      this.#time.after(this.latencyMs, () => {
        if (!this.#isUp(from, to)) return;
        const reply = to === this.activeController ? respond() : this.#redirect();
        if (reply === null) return;
        this.#time.after(this.latencyMs, () => resolve({ controllerId: -1, ...reply }));
      });
    });
  }

  /** Delivers a copy of the pushes with each one's batches joined, as a real transport does. */
  #push(connection: Connection, pushes: readonly ReplicaPush[], events: ReceiverEvents): boolean {
    this.pushMessages += 1;
    this.pushes += pushes.length;
    const copies = pushes.map((push) => ({ ...push, recordSets: copied(push.recordSets) }));
    this.#deliver(connection, () => events.onPushes(copies));
    return !this.hasBackpressure;
  }

  #isUp(from: NodeId, to: NodeId): boolean {
    return !this.#cut.has(`${from}-${to}`);
  }

  #connect(ends: Ends, onBroken: (reason: string) => void): Connection {
    const connection = { ...ends, isOpen: true, onBroken };
    this.#connections.add(connection);
    if (!this.#isUp(ends.from, ends.to)) {
      this.#time.after(this.latencyMs, () => this.#break(connection, "unreachable"));
    }
    return connection;
  }

  #deliver(connection: Connection, handle: () => void): void {
    if (!connection.isOpen) return;
    this.#time.after(this.latencyMs, () => {
      if (connection.isOpen && this.#isUp(connection.from, connection.to)) handle();
    });
  }

  #breakWhere(isHit: (connection: Connection) => boolean, reason: string): void {
    for (const connection of [...this.#connections]) {
      if (isHit(connection)) this.#break(connection, reason);
    }
  }

  #break(connection: Connection, reason: string): void {
    if (!this.#connections.delete(connection)) return;
    connection.isOpen = false;
    this.#time.after(this.latencyMs, () => connection.onBroken(reason));
  }

  #close(connection: Connection, onClosed: () => void): void {
    if (!this.#connections.delete(connection)) return;
    connection.isOpen = false;
    this.#time.after(this.latencyMs, onClosed);
  }
}

function copied(recordSets: readonly Uint8Array[]): readonly Uint8Array[] {
  const size = recordSets.reduce((sum, chunk) => sum + chunk.length, 0);
  if (size === 0) return [];
  const whole = new Uint8Array(size);
  let position = 0;
  for (const chunk of recordSets) {
    whole.set(chunk, position);
    position += chunk.length;
  }
  return [whole];
}
