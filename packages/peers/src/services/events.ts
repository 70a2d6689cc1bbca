import type { EventLog } from "@sordini/model";
import { eventEntriesPerResponseMax } from "@sordini/broker";
import type { eventPeerService, Handlers } from "../rpc/index.ts";
import { toEventMessage } from "../translate/events.ts";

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
