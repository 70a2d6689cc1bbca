import { auditedCluster, clusterResource, topicResource } from "@sordini/metadata";
import type { CallRequest, CallResponse } from "@sordini/model/calls";
import { type ClusterInspectionRequest, inspectCluster } from "../health/cluster-inspection.ts";
import { operation } from "./operation.ts";
import { onCluster, type Rule } from "./rules.ts";

// The operations that provide the facts for the rules in "@sordini/model/health" (docs/adr/0053).

interface InspectionRequest {
  /** Set by authorization. The partitions of other topics are counted, but not named. */
  readonly mayName?: (topic: string) => boolean;
}

/** Describes what is wrong in the metadata. Without an active controller it responds after 2 s. */
export const describeClusterHealth = operation<
  ClusterInspectionRequest & InspectionRequest,
  CallResponse<"inspectCluster">
>({
  authorize: namingVisibleTopics(),
  cost: (_, { view }) => view.topics().reduce((sum, { partitions }) => sum + partitions.size, 0),
  handle({ mayName = () => true, ...selection }, { core, context, pause, releaseSlot }) {
    releaseSlot();
    const { listener } = context.caller;
    return inspectCluster(core, { ...selection, listener }, { pause, mayName });
  },
});

/** Returns this broker's own facts, such as the state of its disks and logs. */
export const describeBrokerHealth = operation<InspectionRequest, CallResponse<"inspectBroker">>({
  authorize: namingVisibleTopics(),
  cost: (_, { partitions }) => [...partitions].length,
  async handle({ mayName = () => true }, { core, pause, releaseSlot }) {
    // A disk that hangs must not block the large requests of other clients.
    releaseSlot();
    const report = await core.health.report({ pause, mayName });
    return { ...report, hasSession: core.sync.canCatchUp };
  },
});

/** Lists what the brokers and controllers keep in quarantine. */
export const listQuarantine = operation<
  CallRequest<"listQuarantine"> & InspectionRequest,
  CallResponse<"listQuarantine">
>({
  authorize: namingVisibleTopics(),
  cost: "query",
  handle: ({ nodeIds, mayName = () => true }, { core }) => core.quarantines.list(nodeIds, mayName),
});

/** Permanently deletes one item of a node's quarantine. */
export const deleteQuarantined = operation<
  CallRequest<"deleteQuarantined">,
  CallResponse<"deleteQuarantined">
>({
  authorize: onCluster("alter"),
  cost: "query",
  audit: ({ nodeId, path }) => [{ resource: auditedCluster, detail: `node ${nodeId}: ${path}` }],
  handle: (request, { core, context }) => core.quarantines.delete(request, context.timeoutMs),
});

/** Requires Describe on the cluster, and tells the handler which topics it may name. */
function namingVisibleTopics<Request extends InspectionRequest, Response>(): Rule<
  Request,
  Response
> {
  return (request, permissions) => {
    const mayName = (topic: string) => permissions.allows("describe", topicResource(topic));
    return permissions.check("describe", clusterResource) ?? { request: { ...request, mayName } };
  };
}
