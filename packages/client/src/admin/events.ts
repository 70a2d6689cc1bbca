import type { RecordedEvent } from "@sordini/model";
import type { EventPages } from "@sordini/model/calls";
import { errorOfFailure } from "../cluster/calls.ts";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import {
  checkArray,
  checkNames,
  checkNodeId,
  checkOptions,
  formatValue,
} from "../options/options.ts";
import type { ClusterEvent, EventFilter, EventListing } from "../types/event-admin.ts";
import type { AdminContext } from "./calls.ts";

/** See `Admin.listEvents`. It reads pages until no node has more, and merges them by time. */
export async function listEvents(
  { calls }: AdminContext,
  filter: EventFilter = {},
): Promise<EventListing> {
  checkFilter(filter);
  const { sinceMs = 0, topic, group, types = [], after = [] } = filter;
  const selection = { sinceMs, types, topic: topic || undefined, group: group || undefined };
  const cursors = new Map(after.map((cursor) => [cursor.nodeId, cursor]));
  const pages: EventPages[] = [];
  let nodeIds = filter.nodeIds ?? [];
  do {
    const page = await calls.query("listEvents", {
      ...selection,
      nodeIds,
      after: [...cursors.values()],
    });
    pages.push(page);
    const reached = page.nodes.filter((node) => "cursor" in node);
    for (const { nodeId, cursor } of reached) cursors.set(nodeId, { nodeId, ...cursor });
    nodeIds = reached.filter(({ hasMore }) => hasMore).map(({ nodeId }) => nodeId);
  } while (nodeIds.length > 0);
  const events = pages.flatMap((page) => page.events.map(toEvent));
  const failed = pages.flatMap(({ nodes }) => nodes.filter((node) => "error" in node));
  // A later page continues in the middle of a node's history, where old gaps are expected.
  const withGaps = pages[0]?.nodes.filter((node) => "hasGap" in node && node.hasGap) ?? [];
  return {
    events: events.sort((a, b) => a.timeMs - b.timeMs),
    cursor: [...cursors.values()],
    unreachable: failed.map((node) => ({ nodeId: node.nodeId, error: errorOfFailure(node) })),
    nodesWithGaps: withGaps.map(({ nodeId }) => nodeId),
  };
}

function checkFilter(filter: EventFilter): void {
  checkOptions(filter, {
    subject: "listEvents",
    fields: {
      sinceMs: is.anything,
      topic: is.string,
      group: is.string,
      nodeIds: is.anything,
      types: is.anything,
      after: is.anything,
    },
  });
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

function toEvent(event: RecordedEvent): ClusterEvent {
  const { timeMs, nodeId, type, level, message, count } = event;
  const { topic = null, partition = null, group = null, broker = null } = event;
  const subjects = event.subjects.map(({ partitions, ...each }) => {
    const subject = { topic: each.topic ?? null, group: each.group ?? null, count: each.count };
    return partitions === undefined ? subject : { ...subject, partitions };
  });
  return { timeMs, nodeId, type, level, message, topic, partition, group, broker, count, subjects };
}
