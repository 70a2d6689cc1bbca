import type { ClientQuotaKey } from "@sordini/metadata";
import { connectionsListedMax } from "../limits.ts";
import type { ConnectionDescription } from "../ports.ts";
import { operation } from "./operation.ts";
import { onCluster } from "./rules.ts";

interface ListedConnection extends ConnectionDescription {
  /** The quota that is delaying the connection or has just done so, or null. */
  readonly throttledBy: ClientQuotaKey | null;
}

export interface ConnectionListing {
  /** Plaintext connections come first, so they are the last to be omitted. */
  readonly connections: readonly ListedConnection[];
  readonly omittedCount: number;
}

/** Lists who is connected to this node, and who has used plaintext recently. */
export const listConnections = operation<{ readonly plaintextOnly: boolean }, ConnectionListing>({
  authorize: onCluster("describe"),
  cost: (_, { connections }) => Math.min(connections.count, connectionsListedMax),
  handle({ plaintextOnly }, { core }) {
    const all = core.connections.describe();
    const plaintext = all.filter(({ isEncrypted }) => !isEncrypted);
    const encrypted = plaintextOnly ? [] : all.filter(({ isEncrypted }) => isEncrypted);
    const matching = [...plaintext, ...encrypted];
    const connections = matching.slice(0, connectionsListedMax).map((connection) => ({
      ...connection,
      throttledBy: connection.isOpen ? core.quotas.throttledBy(connection.address) : null,
    }));
    return { connections, omittedCount: matching.length - connections.length };
  },
});
