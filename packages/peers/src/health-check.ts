import { type ServiceError, status as statusCode } from "@grpc/grpc-js";
import { type Endpoint, formatEndpoint } from "@sordini/base";
import { grpc, healthService, toCallError } from "./rpc/index.ts";
import type { ClientSecurity } from "@sordini/security";
import { identify, type NodeIdentity } from "./identify.ts";
import { callOnce } from "./call-once.ts";
import { storageServiceName } from "./services/health.ts";

export type { NodeRole } from "./identify.ts";

const { SERVING } = grpc.health.v1.HealthCheckResponse.ServingStatus;

export interface HealthCheckOptions {
  readonly timeoutMs: number;
  readonly security: ClientSecurity;
}

/**
 * Checks that the server at `endpoint` is the expected node and that it is serving. Resolves to
 * null if so, and otherwise to the reason. Never rejects. A `clusterId` of null matches any
 * cluster. If the listener requires a login that `security` lacks, the identity is not checked.
 */
export async function checkHealth(
  endpoint: Endpoint,
  expected: NodeIdentity,
  { timeoutMs, security }: HealthCheckOptions,
): Promise<string | null> {
  const address = formatEndpoint(endpoint);
  const isServing = async (service: string): Promise<boolean> => {
    const call = { method: healthService.check, request: { service }, timeoutMs };
    return (await callOnce(endpoint, call, { security })).status === SERVING;
  };
  try {
    const found = await identify(endpoint, timeoutMs, { security }).catch(nullIfLoginIsRequired);
    const mismatch = found && differenceOf(expected, found);
    if (mismatch !== null) return `${address} is ${mismatch}: another server uses the port`;
    const isWritable = found
      ? found.offlineLogDirs.length === 0
      : await isServing(storageServiceName);
    if (!isWritable) {
      const paths = found?.offlineLogDirs.join(", ") ?? "its log directory";
      return `${address} cannot write to ${paths}: the disk is full or has failed; see its log`;
    }
    return (await isServing("")) ? null : `${address} is not serving yet`;
  } catch (error) {
    const { code } = error as ServiceError;
    if (code === statusCode.UNIMPLEMENTED) {
      return `${address} is not serving yet, or is not a Sordini server`;
    }
    return `${address} does not respond: ${toCallError(error as ServiceError).message}`;
  }
}

function nullIfLoginIsRequired(error: ServiceError): null {
  if (toCallError(error).securityProblem === "saslRequired") return null;
  throw error;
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
