import type { EventLog } from "@sordini/model";
import { type BrokerApi, eventEntriesPerResponseMax } from "@sordini/broker";
import type { eventPeerService, eventService, Handlers } from "@sordini/rpc";
import { toEventMessage, toSubject } from "../translate/events.ts";
import { orThrow } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { contextsOn } from "./request-context.ts";

/** Implements EventService on one listener. */
export function eventHandlers(broker: BrokerApi, listener: string): Handlers<typeof eventService> {
  const contextOf = contextsOn(listener);
  return {
    async listEvents(message, origin) {
      const { nodeIds, sinceMs, types } = message;
      const after = message.after.flatMap(({ nodeId, cursor }) =>
        cursor === null ? [] : { ...cursor, nodeId },
      );
      const request = { nodeIds, after, sinceMs, types, ...toSubject(message) };
      const { events, nodes } = orThrow(await broker.listEvents(request, contextOf(origin)));
      return {
        events: events.map(toEventMessage),
        nodes: nodes.map((progress) => ({ ...progress, ...outcome(progress) })),
      };
    },
  };
}

/** Implements EventPeerService. It applies no ACLs, so it must be served only to other nodes. */
export function eventPeerHandlers(log: Pick<EventLog, "read">): Handlers<typeof eventPeerService> {
  return {
    readEvents({ after, sinceMs, entriesMax: requested }) {
      const entriesMax = Math.min(requested, eventEntriesPerResponseMax);
      const page = log.read({ after, sinceMs, entriesMax });
      return { ...page, events: page.events.map(toEventMessage) };
    },
  };
}
