import { internalListenerName } from "@sordini/base";
import type { ServerConfig } from "@sordini/server-config";
import { requiresAuthentication } from "@sordini/server-config/listener-security";

/**
 * Who may act as a node on a listener between nodes:
 *
 * - "nodes": only callers that prove that they are nodes.
 * - "clusterAction": also the callers that Kafka accepts, which are all without an authorizer.
 * - "anyone": every connection, because the listener is PLAINTEXT and no ACLs are enforced.
 */
export type NodeAccess = "nodes" | "clusterAction" | "anyone";

/**
 * Decides who may act as a node (docs/design/requests.md#nodes). A configured listener follows its
 * protocol and the mode. Kafka has no INTER.BROKER listener, so it must not be a way around secure
 * client listeners.
 *
 * @param isStrict Whether the settings or this node's certificate ask for the strict rules.
 */
export function nodeAccessOf(
  config: ServerConfig,
  listener: string,
  { isStrict }: { readonly isStrict: boolean },
): NodeAccess {
  const isSecure = (name: string) => config.security.protocolOf(name) !== "PLAINTEXT";
  const authenticates = (name: string) => requiresAuthentication(config, name);
  const isInternal = listener === internalListenerName;
  const clientListeners = config.brokerListeners.map(({ name }) => name);
  if (isSecure(listener)) {
    const bypassesLogins =
      isInternal && !authenticates(listener) && clientListeners.every(authenticates);
    return isStrict || bypassesLogins ? "nodes" : "clusterAction";
  }
  if (config.acls === undefined) return "anyone";
  // Audit-only mode must not separate the nodes of a running cluster, which are anonymous here.
  const bypassesSecurity = isInternal && clientListeners.some(isSecure);
  return config.acls.isAuditOnly && !bypassesSecurity ? "anyone" : "clusterAction";
}
