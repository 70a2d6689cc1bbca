import type { Handlers, nodeService } from "../rpc/index.ts";
import type { NodeIdentity } from "../identify.ts";

/** Implements NodeService. `offline` returns the paths of the offline log directories. */
export function nodeHandlers(
  identity: NodeIdentity,
  offline: () => string[] = () => [],
): Handlers<typeof nodeService> {
  const { nodeId, clusterId, role } = identity;
  return {
    identify: () => ({ nodeId, clusterId: clusterId ?? "", role, offlineLogDirs: offline() }),
  };
}
