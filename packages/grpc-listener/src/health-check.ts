import { type ServiceError, status as statusCode } from "@grpc/grpc-js";
import { type Endpoint, formatEndpoint } from "@sordini/base";
import { grpc, healthService, toCallError } from "@sordini/rpc";
import { identify, type NodeIdentity } from "./identify.ts";
import { callOnce } from "./call-once.ts";

export type { NodeRole } from "./identify.ts";

const { SERVING } = grpc.health.v1.HealthCheckResponse.ServingStatus;

/**
 * Asks the server at `endpoint` who it is, and its standard health service whether it serves.
 * Resolves to null when it is the expected node and serves, else to a sentence that says why not;
 * never rejects. An expected `clusterId` of null is any.
 */
export async function checkHealth(
  endpoint: Endpoint,
  expected: NodeIdentity,
  timeoutMs: number,
): Promise<string | null> {
  const address = formatEndpoint(endpoint);
  try {
    const found = await identify(endpoint, timeoutMs);
    const stranger = differenceOf(expected, found);
    if (stranger !== null) return `${address} is ${stranger}: another server has the port`;
    if (found.offlineLogDirs.length > 0) {
      const paths = found.offlineLogDirs.join(", ");
      return `${address} cannot write to ${paths}: the disk is full or has failed; see its log`;
    }
    const { check: method } = healthService;
    const { status } = await callOnce(endpoint, { method, request: { service: "" }, timeoutMs });
    return status === SERVING ? null : `${address} does not serve yet`;
  } catch (error) {
    const { code } = error as ServiceError;
    if (code === statusCode.UNIMPLEMENTED) return `${address} does not serve yet, or is no Sordini`;
    return `${address} does not answer: ${toCallError(error as ServiceError).message}`;
  }
}

/** Null when they are one node. */
function differenceOf(expected: NodeIdentity, found: NodeIdentity): string | null {
  const { nodeId, clusterId, role } = expected;
  if (found.nodeId !== nodeId) return `node ${found.nodeId}, not node ${nodeId}`;
  if (clusterId !== null && found.clusterId !== null && found.clusterId !== clusterId) {
    return `a node of cluster ${found.clusterId}, not of cluster ${clusterId}`;
  }
  return found.role === role ? null : `node ${nodeId} as a ${found.role}, not as a ${role}`;
}
