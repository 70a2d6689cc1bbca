import type { SordiniError } from "../errors.ts";

/** The part of `Admin` that reads the cluster's event log. */
export interface EventAdmin {
  /**
   * Lists what has happened recently on all brokers and controllers, oldest first. It needs
   * Describe on the cluster, and omits the topics and groups that the caller may not describe. A
   * node that cannot be reached is listed in `unreachable` and does not fail the call. Rejects with
   * `INVALID_REQUEST` for an unknown node or type. @beta
   */
  listEvents(filter?: EventFilter): Promise<EventListing>;
}

/** Options for `listEvents`. An event must match all of them. */
export interface EventFilter {
  /** Skips the events before this time, in milliseconds since the epoch. */
  readonly sinceMs?: number | undefined;
  readonly topic?: string | undefined;
  readonly group?: string | undefined;
  /** The nodes that recorded the events. Default: all. */
  readonly nodeIds?: readonly number[] | undefined;
  /** Types such as `isr.shrunk`, or their first words such as `isr`. Default: all. */
  readonly types?: readonly string[] | undefined;
  /** The `cursor` of an earlier result. Only the events that came later are listed. */
  readonly after?: EventCursor | undefined;
}

/** How far the events of each node have been read. It can be stored as JSON. */
export type EventCursor = readonly {
  readonly nodeId: number;
  readonly startedAtMs: number;
  readonly sequence: number;
}[];

/** The result of `listEvents`. */
export interface EventListing {
  readonly events: readonly ClusterEvent[];
  /** Pass it as `after` to continue without gaps or repeats. */
  readonly cursor: EventCursor;
  /** The nodes whose events are missing. A call with `cursor` tries them again. */
  readonly unreachable: readonly { readonly nodeId: number; readonly error: SordiniError }[];
  /** The nodes that have restarted or dropped events since `after`, so that some may be missing. */
  readonly nodesWithGaps: readonly number[];
}

/** Something that happened in the cluster, or the summary of a burst of similar events. */
export interface ClusterEvent {
  /** Milliseconds since the epoch, by the clock of the node that recorded the event. */
  readonly timeMs: number;
  /** The node that recorded the event. */
  readonly nodeId: number;
  /** The type, such as `leader.changed`. */
  readonly type: string;
  readonly level: "info" | "warn";
  /** A sentence that says what happened and why. It may contain text that clients have chosen. */
  readonly message: string;
  readonly topic: string | null;
  readonly partition: number | null;
  readonly group: string | null;
  /** The broker that the event is about, such as the new leader of a partition. */
  readonly broker: number | null;
  /** The number of events that this entry stands for. */
  readonly count: number;
  /** For a summary: how many of its events concern each topic or group. Otherwise it is empty. */
  readonly subjects: readonly {
    readonly topic: string | null;
    readonly group: string | null;
    readonly count: number;
    /** The first of these events, if they are about partitions, each with its `broker`. @beta */
    readonly partitions?: readonly {
      readonly partition: number;
      readonly broker?: number | undefined;
    }[];
  }[];
}
