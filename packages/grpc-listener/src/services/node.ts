import type { Handlers, nodeService } from "@sordini/rpc";
import type { NodeIdentity } from "../identify.ts";

/** NodeService: who answers here. `offline` gives the paths of log directories that are. */
export function nodeHandlers(
  identity: NodeIdentity,
  offline: () => string[] = () => [],
): Handlers<typeof nodeService> {
  const { nodeId, clusterId, role } = identity;
  return {
    identify: () => ({ nodeId, clusterId: clusterId ?? "", role, offlineLogDirs: offline() }),
  };
}
