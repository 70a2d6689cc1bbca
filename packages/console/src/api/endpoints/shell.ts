import * as v from "valibot";
import { query } from "../endpoint.ts";

export const shellEndpoints = {
  /** The page polls this to notice that its node is gone, so it must not wait for other nodes. */
  "shell.node": query(v.object({}), (_, { node }) => node),

  /** Only an active controller notices a failed broker, and updates the leaders and replicas. */
  "shell.hasController": query(
    v.object({}),
    async (_, { admin }) => (await admin.describeCluster()).controllerId !== null,
  ),

  "shell.clusterName": query(
    v.object({}),
    async (_, { node, admin }) => node.clusterName ?? (await admin.describeCluster()).clusterId,
  ),
};
