import type { DetailedEvent, EventUpdate } from "../../../api/endpoints/events.ts";

export const eventsMax = 500;

/** The updates of one stream, merged. */
export interface Timeline extends Omit<EventUpdate, "events"> {
  /** The newest events come first. An id is unique within the timeline. */
  readonly events: readonly (DetailedEvent & { readonly id: number })[];
}

/** Merges by time, because a node that was unreachable delivers its events late. */
export function addUpdate(timeline: Timeline | null, update: EventUpdate): Timeline {
  const { events: old = [], omittedCount = 0, nodesWithGaps = [] } = timeline ?? {};
  const firstId = old.length + omittedCount;
  const added = update.events.map((event, index) => ({ ...event, id: firstId + index }));
  const all = [...old, ...added].sort((a, b) => b.timeMs - a.timeMs || b.id - a.id);
  const events = all.slice(0, eventsMax);
  return {
    ...update,
    events,
    omittedCount: omittedCount + update.omittedCount + all.length - events.length,
    // A node can become reachable again, but a gap never closes.
    nodesWithGaps: [...new Set([...nodesWithGaps, ...update.nodesWithGaps])],
  };
}
