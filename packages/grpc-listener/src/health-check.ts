import { type ServiceError, status as statusCode } from "@grpc/grpc-js";
import { type Endpoint, formatEndpoint } from "@sordini/base";
import { grpc, healthService, toCallError } from "@sordini/rpc";
import { identify, type NodeIdentity } from "./identify.ts";
import { callOnce } from "./call-once.ts";

export type { NodeRole } from "./identify.ts";

const { SERVING } = grpc.health.v1.HealthCheckResponse.ServingStatus;

/**
 * Checks that the server at `endpoint` is the expected node and that it is serving. Resolves to
 * null if so, and otherwise to the reason. Never rejects. A `clusterId` of null matches any
 * cluster.
 */
export async function checkHealth(
  endpoint: Endpoint,
  expected: NodeIdentity,
  timeoutMs: number,
): Promise<string | null> {
  const address = formatEndpoint(endpoint);
  try {
    const found = await identify(endpoint, timeoutMs);
    const mismatch = differenceOf(expected, found);
    if (mismatch !== null) return `${address} is ${mismatch}: another server uses the port`;
    if (found.offlineLogDirs.length > 0) {
      const paths = found.offlineLogDirs.join(", ");
      return `${address} cannot write to ${paths}: the disk is full or has failed; see its log`;
    }
    const { check: method } = healthService;
    const { status } = await callOnce(endpoint, { method, request: { service: "" }, timeoutMs });
    return status === SERVING ? null : `${address} is not serving yet`;
  } catch (error) {
    const { code } = error as ServiceError;
    if (code === statusCode.UNIMPLEMENTED) {
      return `${address} is not serving yet, or is not a Sordini server`;
    }
    return `${address} does not respond: ${toCallError(error as ServiceError).message}`;
  }
}

/**
 * Describes how the found node differs from the expected one. Returns null if they are the same.
 */
function differenceOf(expected: NodeIdentity, found: NodeIdentity): string | null {
  const { nodeId, clusterId, role } = expected;
  if (found.nodeId !== nodeId) return `node ${found.nodeId}, not node ${nodeId}`;
  if (clusterId !== null && found.clusterId !== null && found.clusterId !== clusterId) {
    return `a node of cluster ${found.clusterId}, not of cluster ${clusterId}`;
  }
  return found.role === role ? null : `node ${nodeId} as a ${found.role}, not as a ${role}`;
}
