import { type Failure, failure, isFailure, type Millis, type NodeId } from "@sordini/base";
import type { EventCursor, EventLog, EventPage, EventQuery, RecordedEvent } from "@sordini/model";
import { brokersOf } from "@sordini/metadata";
import type { NodeAddress, Peers } from "../ports.ts";
import type { ActiveController } from "./active-controller.ts";
import type { ClusterView } from "./cluster-view.ts";

/** The size of one response, in events plus the subjects of summaries. All nodes share it. */
export const eventEntriesPerResponseMax = 1_000;
/** A node that hangs delays the events of the others by this long. */
const nodeTimeoutMs = 2_000;

export interface NodeCursor extends EventCursor {
  readonly nodeId: NodeId;
}

export interface CollectRequest {
  /** The nodes to read. An empty list selects all brokers and controllers. */
  readonly nodeIds: readonly NodeId[];
  /** Where earlier responses ended. A node without a cursor is read from its oldest event. */
  readonly after: readonly NodeCursor[];
  readonly sinceMs: Millis;
}

/** How far one node has been read, or why it could not be read. */
export type NodeProgress = { readonly nodeId: NodeId } & (Omit<EventPage, "events"> | Failure);

export interface CollectedEvents {
  /** The events in time order. While a node has more, its later pages may hold earlier times. */
  readonly events: readonly RecordedEvent[];
  readonly nodes: readonly NodeProgress[];
}

export interface EventCollectorOptions {
  readonly nodeId: NodeId;
  readonly events: Pick<EventLog, "read">;
  readonly view: ClusterView;
  readonly active: ActiveController;
  readonly peers: Pick<Peers, "readEvents">;
  /** The listener on which brokers reach each other. */
  readonly listener: string;
}

/** Reads the recent events of all nodes. It needs no active controller (docs/adr/0052). */
export class EventCollector {
  readonly #options: EventCollectorOptions;

  constructor(options: EventCollectorOptions) {
    this.#options = options;
  }

  /** Reads one page from each node. Returns INVALID_REQUEST if a requested node is unknown. */
  async collect({ nodeIds, after, sinceMs }: CollectRequest): Promise<CollectedEvents | Failure> {
    const known = this.#knownNodeIds();
    const unknown = nodeIds.find((nodeId) => !known.includes(nodeId));
    if (unknown !== undefined) {
      const message = `Node ${unknown} is not in this cluster, whose nodes are ${known.join(", ")}`;
      return failure("INVALID_REQUEST", message);
    }
    const selected = nodeIds.length === 0 ? known : [...new Set(nodeIds)];
    const cursors = new Map(after.map(({ nodeId, ...cursor }) => [nodeId, cursor]));
    const entriesMax = Math.ceil(eventEntriesPerResponseMax / selected.length);
    const results = await Promise.all(
      selected.map(async (nodeId) => {
        const query = { after: cursors.get(nodeId) ?? null, sinceMs, entriesMax };
        const page = await this.#read(nodeId, query);
        if (isFailure<EventPage>(page)) return { events: [], progress: { ...page, nodeId } };
        const { events, ...position } = page;
        return { events, progress: { ...position, nodeId } };
      }),
    );
    return {
      events: results.flatMap(({ events }) => events).sort((a, b) => a.timeMs - b.timeMs),
      nodes: results.map(({ progress }) => progress),
    };
  }

  #knownNodeIds(): readonly NodeId[] {
    const { nodeId, view, active } = this.#options;
    const brokers = brokersOf(view.image).map(({ brokerId }) => brokerId);
    const controllers = active.voters.map((voter) => voter.nodeId);
    return [...new Set([nodeId, ...brokers, ...controllers])].sort((a, b) => a - b);
  }

  async #read(nodeId: NodeId, query: EventQuery): Promise<EventPage | Failure> {
    const { nodeId: ownId, events, peers } = this.#options;
    if (nodeId === ownId) return events.read(query);
    const address = this.#addressOf(nodeId);
    if (address !== undefined) return peers.readEvents(address, query, nodeTimeoutMs);
    return failure("BROKER_NOT_AVAILABLE", `Broker ${nodeId} has no listener for other brokers`);
  }

  /** A node with both roles has one event log, which either of its listeners serves. */
  #addressOf(nodeId: NodeId): NodeAddress | undefined {
    const { view, active, listener } = this.#options;
    const voter = active.voters.find((each) => each.nodeId === nodeId);
    if (voter !== undefined) return { ...voter, role: "controller" };
    const endpoints = view.image.brokers.get(nodeId)?.endpoints ?? [];
    const endpoint = endpoints.find((each) => each.listener === listener);
    return endpoint && { nodeId, host: endpoint.host, port: endpoint.port, role: "broker" };
  }
}
