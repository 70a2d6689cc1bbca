import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const operations = sordini.operations.v1;

/** The limit on each list in a request. It exceeds the number of nodes that a cluster can have. */
const listLengthMax = 2_000;

/** Lists the recent events of the whole cluster (docs/adr/0052). */
export const eventService = {
  listEvents: {
    ...unary,
    ...path("sordini.operations.v1.EventService/ListEvents"),
    ...request(codec(operations.ListEventsRequest), {
      1: { what: "nodes", max: listLengthMax, areIntegers: true },
      2: { what: "cursors", max: listLengthMax },
      6: { what: "types", max: listLengthMax },
    }),
    ...response(codec(operations.ListEventsResponse)),
  },
} as const;

/** Lets a broker read the events of another node. */
export const eventPeerService = {
  readEvents: {
    ...unary,
    ...path("sordini.operations.v1.EventPeerService/ReadEvents"),
    ...request(codec(operations.ReadEventsRequest)),
    ...response(codec(operations.ReadEventsResponse)),
  },
} as const;
