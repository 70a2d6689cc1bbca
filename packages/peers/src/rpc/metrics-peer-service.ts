import { backlogQueriesMax } from "./limits.ts";
import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const peer = sordini.peer.v1;

/** The calls with which a broker collects the offsets for its metrics (docs/adr/0054). */
export const metricsPeerService = {
  reportGroups: {
    ...unary,
    ...path("sordini.peer.v1.MetricsPeerService/ReportGroups"),
    ...request(codec(peer.ReportGroupsRequest)),
    ...response(codec(peer.ReportGroupsResponse)),
  },
  reportBacklogs: {
    ...unary,
    ...path("sordini.peer.v1.MetricsPeerService/ReportBacklogs"),
    ...request(codec(peer.ReportBacklogsRequest), {
      3: { what: "queries", max: backlogQueriesMax },
    }),
    ...response(codec(peer.ReportBacklogsResponse)),
  },
} as const;
