import { auditedCluster, clusterResource, groupResource, topicResource } from "@sordini/metadata";
import type { CallRequest, CallResponse } from "@sordini/model/calls";
import { everythingVisible, type HealthScope } from "../ports/health-source.ts";
import type { ClusterInspectionRequest } from "../health/cluster-inspection.ts";
import { operation } from "./operation.ts";
import { onCluster, type Rule } from "./rules.ts";

// The operations that provide the facts for the rules in "@sordini/model/health".

interface InspectionRequest {
  /** Set by authorization. The partitions of other topics are counted, but not named. */
  readonly visible?: Omit<HealthScope, "pause">;
}

/** Describes what is wrong in the metadata. Without an active controller it responds after 2 s. */
export const describeClusterHealth = operation<
  ClusterInspectionRequest & InspectionRequest,
  CallResponse<"inspectCluster">
>({
  authorize: namingVisibleTopics(),
  cost: (_, { view }) => view.topics().reduce((sum, { partitions }) => sum + partitions.size, 0),
  handle({ visible = everythingVisible, ...selection }, { core, context, pause, releaseSlot }) {
    releaseSlot();
    const { listener } = context.caller;
    return core.health.inspect({ ...selection, listener }, { pause, ...visible });
  },
});

/** Returns this broker's own facts, such as the state of its disks and logs. */
export const describeBrokerHealth = operation<InspectionRequest, CallResponse<"inspectBroker">>({
  authorize: namingVisibleTopics(),
  cost: (_, { partitions }) => [...partitions].length,
  async handle({ visible = everythingVisible }, { core, pause, releaseSlot }) {
    // A disk that hangs must not block the large requests of other clients.
    releaseSlot();
    const report = await core.health.report({ pause, ...visible });
    return { ...report, responderId: core.view.nodeId, hasSession: core.sync.canCatchUp };
  },
});

/** Lists the release that each broker and voting controller runs. */
export const listNodeVersions = operation<
  CallRequest<"listNodeVersions">,
  CallResponse<"listNodeVersions">
>({
  authorize: onCluster("describe"),
  cost: "query",
  handle: (_, { core }) => core.collectVersions(),
});

/** Lists what the brokers and controllers keep in quarantine. */
export const listQuarantine = operation<
  CallRequest<"listQuarantine"> & InspectionRequest,
  CallResponse<"listQuarantine">
>({
  authorize: namingVisibleTopics(),
  cost: "query",
  handle: ({ nodeIds, visible = everythingVisible }, { core }) =>
    core.quarantines.list(nodeIds, visible.mayName),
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

/** Requires Describe on the cluster, and tells the handler what else the caller may see. */
function namingVisibleTopics<Request extends InspectionRequest, Response>(): Rule<
  Request,
  Response
> {
  return (request, permissions) => {
    const visible: Omit<HealthScope, "pause"> = {
      mayName: (topic) => permissions.allows("describe", topicResource(topic)),
      mayNameGroup: (groupId) => permissions.allows("describe", groupResource(groupId)),
      mayDescribeConfigs: (resource) => permissions.allows("describeConfigs", resource),
    };
    return permissions.check("describe", clusterResource) ?? { request: { ...request, visible } };
  };
}
