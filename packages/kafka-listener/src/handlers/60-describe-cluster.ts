import { type Failure, failure } from "@sordini/base";
import { clusterResource } from "@sordini/metadata";
import { apis, operationsOmitted } from "@sordini/wire";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { orClose, outcomeOf } from "../translate/outcome.ts";
import { adminBroker, brokersOn } from "../translate/brokers.ts";
import { denialOf } from "../translate/denials.ts";
import { type Context, handler } from "./handler.ts";

/**
 * DescribeCluster v0-2 lists the brokers on the caller's listener, since v2 optionally with the
 * fenced ones. A controller lists the controllers instead, and names the active one (KIP-919).
 */
export const describeCluster = handler({
  api: apis.describeCluster,
  versions: [0, 2],
  operations: ["describeCluster"],
  async handle(request, context) {
    const { broker, controller, caller } = context;
    const { endpointType, includeFencedBrokers: withFenced } = request;
    const { clusterId, controllerId } = orClose(await broker.describeCluster(null, context));
    const refusal = checkRequest(endpointType, context);
    if (refusal !== null) return { ...outcomeOf(refusal), clusterId: "", brokers: [] };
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
