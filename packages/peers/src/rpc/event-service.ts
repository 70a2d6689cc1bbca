import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const peer = sordini.peer.v1;

/** Lets a broker read the events of another node. */
export const eventPeerService = {
  readEvents: {
    ...unary,
    ...path("sordini.peer.v1.EventPeerService/ReadEvents"),
    ...request(codec(peer.ReadEventsRequest)),
    ...response(codec(peer.ReadEventsResponse)),
  },
} as const;
