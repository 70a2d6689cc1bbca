import { eventService, type ReceivedResponseOf } from "@sordini/rpc";
import { errorOf, SordiniError } from "../errors.ts";
import {
  checkArray,
  checkNames,
  checkNodeId,
  checkOptionNames,
  checkTypes,
  formatValue,
} from "../options.ts";
import type { ClusterEvent, EventFilter, EventListing } from "../types/event-admin.ts";
import type { AdminCalls } from "./calls.ts";

type Response = ReceivedResponseOf<typeof eventService.listEvents>;

/** See `Admin.listEvents`. It reads pages until no node has more, and merges them by time. */
export async function listEvents(calls: AdminCalls, filter: EventFilter): Promise<EventListing> {
  checkFilter(filter);
  const { sinceMs = 0, topic = "", group = "", types = [], nodeIds = [], after = [] } = filter;
  const selection = { sinceMs, topic, group, types: [...types] };
  const cursors = new Map(after.map(({ nodeId, ...cursor }) => [nodeId, cursor]));
  const pages: Response[] = [];
  let unread = [...nodeIds];
  do {
    const page = await calls.read(eventService.listEvents, {
      ...selection,
      nodeIds: unread,
      after: [...cursors].map(([nodeId, cursor]) => ({ nodeId, cursor })),
    });
    pages.push(page);
    for (const { nodeId, cursor } of page.nodes) if (cursor !== null) cursors.set(nodeId, cursor);
    unread = page.nodes.filter(({ hasMore }) => hasMore).map(({ nodeId }) => nodeId);
  } while (unread.length > 0);
  const events = pages.flatMap((page) => page.events.map(toEvent));
  const failed = pages.flatMap(({ nodes }) => nodes.filter(({ errorCode }) => errorCode !== 0));
  // A later page continues in the middle of a node's history, where old gaps are expected.
  const withGaps = pages[0]?.nodes.filter(({ hasGap }) => hasGap) ?? [];
  return {
    events: events.sort((a, b) => a.timeMs - b.timeMs),
    cursor: [...cursors].map(([nodeId, { startedAtMs, sequence }]) => {
      return { nodeId, startedAtMs, sequence };
    }),
    unreachable: failed.map(({ nodeId, errorCode, errorMessage }) => {
      return { nodeId, error: errorOf(errorCode, errorMessage) };
    }),
    nodesWithGaps: withGaps.map(({ nodeId }) => nodeId),
  };
}

function checkFilter(filter: EventFilter): void {
  const known = ["sinceMs", "topic", "group", "nodeIds", "types", "after"];
  checkOptionNames(filter, { subject: "listEvents", known });
  checkTypes(filter, { topic: "string", group: "string" });
  const { sinceMs = 0, nodeIds = [], types = [], after = [] } = filter;
  if (!Number.isSafeInteger(sinceMs)) {
    const message = `sinceMs must be a whole number of milliseconds, got ${formatValue(sinceMs)}`;
    throw new SordiniError("INVALID_REQUEST", message);
  }
  checkNames(types, "event types");
  checkArray(after, "positions of the cursor");
  checkArray(nodeIds, "nodes");
  for (const nodeId of nodeIds) checkNodeId(nodeId);
}

function toEvent(event: Response["events"][number]): ClusterEvent {
  const { timeMs, nodeId, type, message, partition, broker, count } = event;
  return {
    timeMs,
    nodeId,
    type,
    level: event.level === "warn" ? "warn" : "info",
    message,
    topic: event.topic || null,
    partition: partition < 0 ? null : partition,
    group: event.group || null,
    broker: broker < 0 ? null : broker,
    count,
    subjects: event.subjects.map((subject) => ({
      topic: subject.topic || null,
      group: subject.group || null,
      count: subject.count,
    })),
  };
}
