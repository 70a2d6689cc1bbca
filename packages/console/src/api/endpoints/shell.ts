import * as v from "valibot";
import { query } from "../endpoint.ts";

export const shellEndpoints = {
  /** The page polls this to notice that its node is gone, so it must not wait for other nodes. */
  "shell.node": query(v.object({}), (_, { node }) => node),

  "shell.clusterName": query(
    v.object({}),
    async (_, { node, admin }) => node.clusterName ?? (await admin.describeCluster()).clusterId,
  ),
};
