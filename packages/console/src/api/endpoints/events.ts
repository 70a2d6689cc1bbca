import { setTimeout } from "node:timers/promises";
import type { ClusterEvent, EventCursor } from "@sordini/client";
import { describePartitions, isEventType } from "@sordini/model";
import * as v from "valibot";
import { stream } from "../endpoint.ts";
import { wholeNumber } from "../inputs.ts";

const pollMs = 1000;
const eventsPerUpdateMax = 500;

// The filter is sent to every node each second, so it must be small.
const name = v.pipe(v.string(), v.maxLength(249));
const nodeCursor = v.object({
  nodeId: wholeNumber,
  startedAtMs: wholeNumber,
  sequence: wholeNumber,
});

const filter = v.object({
  types: v.optional(v.pipe(v.array(name), v.maxLength(100))),
  topic: v.optional(name),
  /** Selects the events that this node recorded, and those that it is part of or has caused. */
  nodeId: v.optional(wholeNumber),
  after: v.optional(v.pipe(v.array(nodeCursor), v.maxLength(1_000))),
});

/** A summary of several topics has one phrase in `details` for each partition that it kept. */
export type DetailedEvent = ClusterEvent & { readonly details: readonly string[] };

/** What has happened since the previous update. */
export interface EventUpdate {
  /** The newest of the new events, oldest first. */
  readonly events: readonly DetailedEvent[];
  /** The number of older new events that were left out. */
  readonly omittedCount: number;
  readonly cursor: EventCursor;
  readonly unreachable: readonly { readonly nodeId: number; readonly message: string }[];
  readonly nodesWithGaps: readonly number[];
}

export const eventEndpoints = {
  "events.follow": stream(filter, async function* (input, context): AsyncGenerator<EventUpdate> {
    const { nodeId, types, topic } = input;
    let after: EventCursor | undefined = input.after;
    for (;;) {
      const listing = await context.admin.listEvents({ types, topic, after });
      const selected = listing.events.filter(
        (each) => nodeId === undefined || concerns(each, nodeId),
      );
      const events = selected.slice(-eventsPerUpdateMax).map(withDetails);
      after = listing.cursor;
      yield {
        events,
        omittedCount: selected.length - events.length,
        cursor: listing.cursor,
        unreachable: listing.unreachable.map(({ nodeId, error: { message } }) => {
          return { nodeId, message };
        }),
        nodesWithGaps: listing.nodesWithGaps,
      };
      await setTimeout(pollMs, undefined, { signal: context.signal });
    }
  }),
};

function concerns({ type, message, subjects, ...event }: ClusterEvent, nodeId: number): boolean {
  if (event.nodeId === nodeId || event.broker === nodeId) return true;
  if (subjects.some(({ partitions }) => partitions?.some(({ broker }) => broker === nodeId))) {
    return true;
  }
  // Only the sentence names the former leader and the cause. For these types, its only text from
  // clients is topic names, which have no spaces.
  const named = new RegExp(String.raw`\bbrokers? (\d+ and )*${nodeId}\b`);
  return /^(leader|partition|isr)\./.test(type) && named.test(message);
}

/** The message of a summary of one topic already has the details. */
function withDetails(event: ClusterEvent): DetailedEvent {
  const { type, subjects } = event;
  if (subjects.length < 2 || !isEventType(type)) return { ...event, details: [] };
  const details = subjects.flatMap(({ topic, count, partitions }) =>
    describePartitions(type, { topic: topic ?? undefined, count, partitions }),
  );
  return { ...event, details };
}
