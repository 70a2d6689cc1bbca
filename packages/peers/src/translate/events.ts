import { type EventPage, isEventType, type RecordedEvent } from "@sordini/model";
import type { eventPeerService, ReceivedResponseOf, sordini } from "../rpc/index.ts";

type PageMessage = ReceivedResponseOf<typeof eventPeerService.readEvents>;
type EventMessage = PageMessage["events"][number];

/** Converts an event for a response. An absent name becomes "", and an absent id becomes -1. */
export function toEventMessage(event: RecordedEvent): sordini.peer.v1.RecordedEvent.$Properties {
  const { cause = "", topic = "", partition = -1, group = "", broker = -1 } = event;
  const subjects = event.subjects.map((subject) => ({
    topic: subject.topic ?? "",
    group: subject.group ?? "",
    count: subject.count,
  }));
  return { ...event, cause, topic, partition, group, broker, subjects };
}

/**
 * Converts another node's page. It omits the types that only a newer version knows, because this
 * node cannot tell which permissions they need.
 */
export function toEventPage({ events, cursor, hasMore, hasGap }: PageMessage): EventPage {
  const { startedAtMs = 0, sequence = 0 } = cursor ?? {};
  return { events: events.flatMap(toEvent), cursor: { startedAtMs, sequence }, hasMore, hasGap };
}

function toEvent(message: EventMessage): RecordedEvent | [] {
  const { type, nodeId, timeMs, count, partition, broker } = message;
  if (!isEventType(type)) return [];
  return {
    type,
    nodeId,
    timeMs,
    count,
    level: message.level === "warn" ? "warn" : "info",
    message: message.message,
    cause: message.cause || undefined,
    partition: partition < 0 ? undefined : partition,
    broker: broker < 0 ? undefined : broker,
    ...toSubject(message),
    subjects: message.subjects.map((subject) => ({ ...toSubject(subject), count: subject.count })),
  };
}

/** Converts the names of a message, in which an empty string stands for no name. */
function toSubject({ topic, group }: { readonly topic: string; readonly group: string }) {
  return { topic: topic || undefined, group: group || undefined };
}
