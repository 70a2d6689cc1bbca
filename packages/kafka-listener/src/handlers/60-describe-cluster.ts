import { type Endpoint, type Failure, failure } from "@sordini/base";
import { clusterResource } from "@sordini/metadata";
import { apis, operationsOmitted } from "@sordini/wire";
import type { Caller, ClusterDescription } from "@sordini/broker";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { orClose, outcomeOf } from "../translate/outcome.ts";
import { adminBroker, brokersOn, requireMetadata } from "../translate/brokers.ts";
import { denialOf } from "../translate/denials.ts";
import { type Context, handler } from "./handler.ts";

/**
 * DescribeCluster v0-2 lists the brokers on the caller's listener, since v2 optionally with the
 * fenced ones. A controller lists the controllers instead, and names the active one (KIP-919).
 */
export const describeCluster = handler({
  api: apis.describeCluster,
  versions: [0, 2],
  operations: ["describeCluster", "countReplicas"],
  async handle(request, context) {
    const { broker, controller, caller } = context;
    const { endpointType, includeFencedBrokers: withFenced } = request;
    const { clusterId, controllerId } = orClose(await broker.describeCluster(null, context));
    const refusal = checkRequest(endpointType, context);
    if (refusal !== null) return { ...outcomeOf(refusal), clusterId: "", brokers: [] };
    if (request.includeDetails && controller === undefined) return describeInDetail(context);
    const nodes =
      controller?.controllers().map((each) => ({ ...each, rack: null, isFenced: false })) ??
      brokersOn(broker, caller.listener, { withFenced });
    const activeId = nodes.some(({ nodeId }) => nodeId === controllerId) ? controllerId : -1;
    return {
      errorCode: 0,
      endpointType,
      clusterId,
      controllerId: controller === undefined ? adminBroker(nodes, controllerId) : activeId,
      brokers: nodes.map(({ nodeId: brokerId, ...node }) => ({ brokerId, ...node })),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? authorizedOperationsOn(clusterResource, context)
        : operationsOmitted,
    };
  },
});

async function describeInDetail(context: Context<"describeCluster" | "countReplicas">) {
  requireMetadata(context);
  const counts = orClose(await context.broker.countReplicas(null, context));
  const cluster = orClose(await context.broker.describeCluster(null, context));
  return {
    ...cluster,
    errorCode: 0,
    brokers: cluster.brokers.map(({ nodeId, rack, hostId, fenced: isFenced, mode, endpoints }) => {
      const { host = "", port = 0 } = shownEndpoint(endpoints, cluster, context.caller) ?? {};
      return { brokerId: nodeId, host, port, rack, hostId, isFenced, mode, ...counts.get(nodeId) };
    }),
    // A partition without a leader is counted under the id -1.
    offlinePartitions: counts.get(-1)?.leaders ?? 0,
  };
}

type Endpoints = ClusterDescription["brokers"][number]["endpoints"];

/**
 * Returns a broker's endpoint on the caller's listener. For a delegated call that is the one
 * between brokers, so a listener for clients is preferred. Its address must identify the broker,
 * because the SDK sends further calls there. Some deployments advertise `localhost` everywhere.
 */
function shownEndpoint(endpoints: Endpoints, { brokers }: ClusterDescription, caller: Caller) {
  const called = endpoints.find(({ listener }) => listener === caller.listener);
  if (caller.delegatedFrom === undefined) return called;
  const isUnique = ({ host, port }: Endpoint): boolean =>
    brokers.filter((broker) =>
      broker.endpoints.some((each) => each.host === host && each.port === port),
    ).length === 1;
  return endpoints.find((endpoint) => endpoint !== called && isUnique(endpoint)) ?? called;
}

function checkRequest(endpointType: number, context: Context): Failure | null {
  const isController = context.controller !== undefined;
  // Kafka requires Alter here, so that only administrators can use the controllers directly.
  const denial = isController ? denialOf(context, "alter") : null;
  if (denial !== null) return denial;
  if (endpointType === controllers) return isController ? null : notAController;
  if (endpointType !== brokers) return unknownEndpointType;
  if (!isController) return null;
  return context.version === 0 ? { ...notABroker, error: "INVALID_REQUEST" } : notABroker;
}

const brokers = 1;
const controllers = 2;

const unknownEndpointType = failure(
  "UNSUPPORTED_ENDPOINT_TYPE",
  "Unknown endpoint type: use 1 for brokers or 2 for controllers",
);
const notAController = failure(
  "MISMATCHED_ENDPOINT_TYPE",
  "This endpoint is a broker and describes only brokers: use --bootstrap-server",
);
const notABroker = failure(
  "MISMATCHED_ENDPOINT_TYPE",
  "This endpoint is a controller and describes only controllers: use --bootstrap-controller",
);
