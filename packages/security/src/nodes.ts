import { anonymousPrincipal, type NodeId } from "@sordini/base";
import { type CertifiedNode, type ConnectionIdentity, principalOf } from "./identity.ts";

// These pure functions decide whether the other end of a connection is a node of this cluster
// (docs/design/requests.md#nodes). Under the strict rules, a certificate of the right CA or a valid
// login is never enough, because clients have those too.

/** What a call says about the node at the other end. Null matches any role or id. */
export interface DeclaredNode {
  readonly role: CertifiedNode["roles"][number] | null;
  readonly nodeId: NodeId | null;
}

/** Says who counts as a node on one listener. */
export interface NodePolicy {
  /** The principals that pass although their certificate names no node. */
  readonly principals: ReadonlySet<string>;
  /** True during a migration to TLS, when nodes may still connect in plaintext. */
  readonly acceptsPlaintext: boolean;
  /** Kafka's rule, for a principal at `host:port`. It is absent if only the strict rules apply. */
  readonly hasClusterAction?: ((caller: NodeCaller) => boolean) | undefined;
  /** Recognizes a call of this node to itself. Only a PLAINTEXT listener needs this. */
  readonly isOwnCall?: ((userAgent: string) => boolean) | undefined;
}

export interface NodeCaller {
  readonly principal: string;
  readonly address: string;
}

/**
 * Checks that the caller may act as the declared node. The first rule that applies decides:
 *
 * 1. A certificate that names a node must name the declared id and role.
 * 2. A login with the nodes' own secret passes, and so does a node's call to itself.
 * 3. An empty name is refused, unless the listener also accepts anonymous callers as nodes.
 * 4. A principal of the policy passes.
 * 5. Unless the policy is strict, a caller that Kafka would accept passes, even an anonymous one.
 *
 * @returns Null if the caller passes, and otherwise the reason, with the fix.
 */
export function checkCallingNode(
  { identity, address }: { readonly identity: ConnectionIdentity; readonly address: string },
  declared: DeclaredNode,
  policy: NodePolicy,
): string | null {
  const { isEncrypted, certificate, sasl } = identity;
  if (policy.acceptsPlaintext && !isEncrypted && sasl === null) return null;
  if (sasl !== null && sasl.login === null) {
    return "The caller has not logged in. Give all nodes the same protocol for this listener.";
  }
  if (certificate?.node) return checkCertifiedNode(certificate.node, declared);
  if (sasl?.login?.isNode || identity.isOwnNode) return null;
  // This avoids `principalOf`, because super.users often lists User:ANONYMOUS.
  const principal = sasl?.login?.principal ?? certificate?.principal;
  if (hasEmptyName(identity)) {
    const isOpen = policy.hasClusterAction?.({ principal: anonymousPrincipal, address }) === true;
    if (!isOpen) return `The caller's name is empty, so it is not a node. ${emptyNameAdvice}`;
  } else if (principal !== undefined && policy.principals.has(principal)) {
    return null;
  }
  if (policy.hasClusterAction !== undefined) {
    const caller = { principal: principalOf(identity) ?? anonymousPrincipal, address };
    if (policy.hasClusterAction(caller)) return null;
    return `${caller.principal} is not a node. If it is one, add it to super.users everywhere.`;
  }
  if (principal === undefined) {
    return "The caller has no trusted certificate. Add the CA of all nodes to the trust store.";
  }
  return `${principal} is not a node. If it is one, add it to sordini.node.principals everywhere.`;
}

function hasEmptyName({ certificate, sasl }: ConnectionIdentity): boolean {
  if (sasl === null && certificate?.hasEmptySubject) return true;
  const principal = sasl?.login?.principal ?? certificate?.principal;
  return principal !== undefined && isEmptyName(principal.slice("User:".length));
}

/**
 * Returns whether a subject or a user name is blank, or has only blank attributes such as `CN=`.
 * All certificates that a CA issues with only DNS names have the same, empty subject.
 */
export function isEmptyName(name: string): boolean {
  return name.split(/[,+]/).every((part) => /^([A-Z]+=)?$/i.test(part.trim()));
}

/** Says how to give a node a name. */
export const emptyNameAdvice =
  "Issue the node's certificate with a subject that only nodes have, such as CN=sordini-node " +
  "(commonName in cert-manager), or with `sordini certs create`. " +
  "ssl.principal.mapping.rules must not map that subject to an empty name.";

/**
 * Checks the certificate of a node that this node has connected to.
 *
 * @param found The node that the certificate names, or null if it names none.
 * @param mustNameNode Whether a certificate that names no node is refused.
 * @returns Null if the certificate passes, and otherwise the reason, with the fix.
 */
export function checkCalledNode(
  found: CertifiedNode | null,
  expected: DeclaredNode,
  { mustNameNode }: { readonly mustNameNode: boolean },
): string | null {
  if (found !== null) return checkCertifiedNode(found, expected);
  if (!mustNameNode) return null;
  return (
    "The other node's certificate names no node, unlike this node's. Create it with " +
    "`sordini certs`, or set sordini.node.principals while the cluster has both kinds of " +
    "certificates."
  );
}

/**
 * Returns null if the certificate allows the declared node, and otherwise the reason, with the fix.
 */
export function checkCertifiedNode(node: CertifiedNode, declared: DeclaredNode): string | null {
  const { nodeId, role } = declared;
  if (nodeId !== null && node.additionalBrokerIds?.includes(nodeId) === true) {
    if (role !== "controller") return null;
    return `The certificate names node ${nodeId} only as a broker. Give a controller its own.`;
  }
  if (nodeId !== null && nodeId !== node.nodeId) {
    return `The certificate names node ${node.nodeId}, not node ${nodeId}. Give each node its own.`;
  }
  if (role === null || node.roles.includes(role)) return null;
  return `The certificate of node ${node.nodeId} lacks the ${role} role. Create one that has it.`;
}

/** What a node knows about itself on one listener. */
export interface OwnIdentity {
  /** The principal of the certificate with which this node connects, or null without a name. */
  readonly principal: string | null;
  /** Whether the certificate that this node presents names a node. */
  readonly isCertified: boolean;
}

/**
 * Returns the default of `sordini.node.principals`. Kafka's deployments share one identity among
 * their nodes, or list each in `super.users`. If certificates name nodes, the default is empty, so
 * that an administrator never passes as a node. It never contains the anonymous principal, which
 * `super.users` often lists for a PLAINTEXT listener and a mapping rule may give to any client.
 */
export function defaultNodePrincipals(
  { principal, isCertified }: OwnIdentity,
  superUsers: readonly string[],
): readonly string[] {
  if (isCertified) return [];
  const principals = principal === null ? superUsers : [principal, ...superUsers];
  return principals.filter((each) => each !== anonymousPrincipal);
}
