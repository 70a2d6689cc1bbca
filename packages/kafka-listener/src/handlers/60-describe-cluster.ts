import { failure } from "@sordini/base";
import { apis, operationsNotAsked } from "@sordini/wire";
import { clusterOperations } from "../translate/operations.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { adminBroker, placesOn } from "../translate/places.ts";
import { handler } from "./handler.ts";

/**
 * DescribeCluster v0-2: the brokers on the listener of whoever asks, since v2 also those that take
 * no part at present. Who asks for controllers is refused: clients have no business with ours.
 */
export const describeCluster = handler({
  api: apis.describeCluster,
  versions: [0, 2],
  handle(request, { broker, caller }) {
    const { endpointType, includeFencedBrokers: withFenced } = request;
    const { clusterId, controllerId } = broker.metadata;
    if (endpointType !== brokers) {
      const refusal = endpointType === controllers ? notAController : unknownEndpointType;
      return { ...outcomeOf(refusal), clusterId: "", brokers: [] };
    }
    const places = placesOn(broker, caller.listener, { withFenced });
    return {
      ...{ errorCode: 0, clusterId },
      controllerId: adminBroker(places, controllerId),
      brokers: places.map(({ nodeId: brokerId, ...place }) => ({ brokerId, ...place })),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? clusterOperations
        : operationsNotAsked,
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
  "this is a broker, and tells of brokers only: use --bootstrap-server",
);
