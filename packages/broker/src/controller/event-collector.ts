import { type Failure, isFailure, type Millis, type NodeId } from "@sordini/base";
import {
  type EventCursor,
  type EventLog,
  type EventPage,
  type EventQuery,
  isEventType,
  type RecordedEvent,
} from "@sordini/model";
import * as v from "valibot";
import { integer, type PeerCallRow, peerMethod, quantity, serving } from "../ports/peer-calls.ts";
import { type ClusterNodes, roleOf, selectNodes } from "./cluster-nodes.ts";

/** The size of one response, in events plus the subjects of summaries. All nodes share it. */
const eventEntriesPerResponseMax = 1_000;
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

/** Reads the recent events of all nodes. It needs no active controller. */
export class EventCollector {
  readonly #options: ClusterNodes;

  constructor(options: ClusterNodes) {
    this.#options = options;
  }

  /** Reads one page from each node. Returns INVALID_REQUEST if a requested node is unknown. */
  async collect({ nodeIds, after, sinceMs }: CollectRequest): Promise<CollectedEvents | Failure> {
    const selected = selectNodes(this.#options, nodeIds);
    if (isFailure<readonly NodeId[]>(selected)) return selected;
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

  /** A node with both roles has one event log, which either of its listeners serves. */
  #read(nodeId: NodeId, query: EventQuery): Promise<EventPage | Failure> {
    const role = roleOf(this.#options, nodeId);
    return this.#options.callPeer(readEvents, query, { nodeId, role, timeoutMs: nodeTimeoutMs });
  }
}

/** Lets brokers read the events of a broker or a controller. */
export function eventCalls(log: Pick<EventLog, "read">): PeerCallRow[] {
  return [serving(readEvents, (query) => log.read(query))];
}

const cursorSchema = v.object({ startedAtMs: v.number(), sequence: integer });
const subjectFields = {
  topic: v.optional(v.string()),
  group: v.optional(v.string()),
  count: quantity,
};
const summarized = v.object({ partition: integer, broker: v.optional(integer) });
const eventSchema = v.object({
  ...subjectFields,
  type: v.string(),
  level: v.picklist(["info", "warn"]),
  message: v.string(),
  cause: v.optional(v.string()),
  nodeId: integer,
  timeMs: v.number(),
  partition: v.optional(integer),
  broker: v.optional(integer),
  subjects: v.array(v.object({ ...subjectFields, partitions: v.optional(v.array(summarized)) })),
});

const readEvents = peerMethod<EventQuery, EventPage>({
  name: "readEvents",
  route: "direct",
  request: v.object({
    after: v.nullable(cursorSchema),
    sinceMs: v.number(),
    entriesMax: v.pipe(quantity, v.maxValue(eventEntriesPerResponseMax)),
  }),
  response: v.object({
    // This node cannot tell which permissions the event types of a newer version need.
    events: v.pipe(
      v.array(eventSchema),
      v.transform((all) =>
        all.flatMap(({ type, ...rest }) => (isEventType(type) ? { type, ...rest } : [])),
      ),
    ),
    cursor: cursorSchema,
    hasMore: v.boolean(),
    hasGap: v.boolean(),
  }),
});
