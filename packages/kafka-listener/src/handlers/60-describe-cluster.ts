import { failure } from "@sordini/base";
import { clusterResource } from "@sordini/metadata";
import { apis, operationsOmitted } from "@sordini/wire";
import { authorizedOperationsOn } from "../translate/authorized-operations.ts";
import { orClose, outcomeOf } from "../translate/outcome.ts";
import { adminBroker, brokersOn } from "../translate/brokers.ts";
import { handler } from "./handler.ts";

/**
 * DescribeCluster v0-2 lists the brokers on the caller's listener, since v2 optionally with the
 * fenced ones. A request for the controllers is refused, because clients cannot connect to them.
 */
export const describeCluster = handler({
  api: apis.describeCluster,
  versions: [0, 2],
  operations: ["describeCluster"],
  async handle(request, context) {
    const { broker, caller } = context;
    const { endpointType, includeFencedBrokers: withFenced } = request;
    const { clusterId, controllerId } = orClose(await broker.describeCluster(null, context));
    if (endpointType !== brokers) {
      const refusal = endpointType === controllers ? notAController : unknownEndpointType;
      return { ...outcomeOf(refusal), clusterId: "", brokers: [] };
    }
    const nodes = brokersOn(broker, caller.listener, { withFenced });
    return {
      errorCode: 0,
      clusterId,
      controllerId: adminBroker(nodes, controllerId),
      brokers: nodes.map(({ nodeId: brokerId, ...node }) => ({ brokerId, ...node })),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? authorizedOperationsOn(clusterResource, context)
        : operationsOmitted,
    };
  },
});

const brokers = 1;
const controllers = 2;

const unknownEndpointType = failure(
  "UNSUPPORTED_ENDPOINT_TYPE",
  "Unknown endpoint type: use 1 for brokers",
);
const notAController = failure(
  "MISMATCHED_ENDPOINT_TYPE",
  "This endpoint is a broker and describes only brokers: use --bootstrap-server",
);
