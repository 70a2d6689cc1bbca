import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const security = sordini.security.v1;

/** Lists a broker's connections, and the clients that have used plaintext (docs/adr/0045). */
export const connectionService = {
  listConnections: {
    ...unary,
    ...path("sordini.security.v1.ConnectionService/ListConnections"),
    ...request(codec(security.ListConnectionsRequest)),
    ...response(codec(security.ListConnectionsResponse)),
  },
} as const;
