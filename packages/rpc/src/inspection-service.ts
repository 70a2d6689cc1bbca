import { sordini } from "./messages.ts";
import { codec, encodableCodec, path, request, response, unary } from "./method-parts.ts";

const operations = sordini.operations.v1;
const service = "sordini.operations.v1.InspectionService";

/** Provides the facts for `cluster health` and `broker can-stop` (docs/adr/0053). */
export const inspectionService = {
  inspectCluster: {
    ...unary,
    ...path(`${service}/InspectCluster`),
    ...request(codec(operations.InspectClusterRequest)),
    ...response(encodableCodec(operations.InspectClusterResponse)),
  },
  inspectBroker: {
    ...unary,
    ...path(`${service}/InspectBroker`),
    ...request(codec(operations.InspectBrokerRequest)),
    ...response(codec(operations.InspectBrokerResponse)),
  },
} as const;
