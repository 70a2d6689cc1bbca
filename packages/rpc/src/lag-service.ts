import { entriesPerRequestMax } from "@sordini/base";
import { groupsPerRequestMax } from "./limits.ts";
import { sordini } from "./messages.ts";
import { codec, encodableCodec, path, request, response, unary } from "./method-parts.ts";

const operations = sordini.operations.v1;
const service = "sordini.operations.v1.LagService";

/** Measures the lag of many groups and partitions at once (docs/adr/0053). */
export const lagService = {
  describeBacklogs: {
    ...unary,
    ...path(`${service}/DescribeBacklogs`),
    ...request(codec(operations.DescribeBacklogsRequest), {
      1: { what: "positions", max: entriesPerRequestMax },
    }),
    ...response(encodableCodec(operations.DescribeBacklogsResponse)),
  },
  describeGroupProgress: {
    ...unary,
    ...path(`${service}/DescribeGroupProgress`),
    ...request(codec(operations.DescribeGroupProgressRequest), {
      1: { what: "groups", max: groupsPerRequestMax },
    }),
    ...response(codec(operations.DescribeGroupProgressResponse)),
  },
} as const;
