import { unreachable } from "@sordini/base";
import { principalsFor, wildcardPrincipal } from "@sordini/model/acls";
import { type Acl, formatAcl } from "./acl.ts";
import { type AclEntry, type AclIndex, entriesOf, patternsCovering } from "./acl-index.ts";
import { type AddressBits, contains } from "@sordini/model/acls";

// Decides requests as Kafka's StandardAuthorizer does.

export interface AclPolicy {
  /** `super.users`: the principals that may do everything, regardless of any ACL. */
  readonly superUsers: ReadonlySet<string>;
  /** `allow.everyone.if.no.acl.found` */
  readonly allowsEveryoneIfNoAclFound: boolean;
}

/** A principal that wants to perform an operation on a resource. */
export interface Access {
  readonly principal: string;
  readonly address: AddressBits;
  readonly operation: Acl["operation"];
  readonly resourceType: Acl["resourceType"];
  readonly resourceName: string;
}

/** Whether an access is allowed, and the ACL or setting that decided it. */
export type AclDecision =
  | { readonly isAllowed: boolean; readonly reason: "acl"; readonly acl: Acl }
  | { readonly isAllowed: true; readonly reason: "superUser" | "allowEveryone" }
  | { readonly isAllowed: false; readonly reason: "noMatchingAcl" };

/**
 * Decides an access. A super user is always allowed. Otherwise any matching deny ACL overrides all
 * allow ACLs. If several ACLs have the same effect, the most specific pattern is reported.
 */
export function decideAccess(index: AclIndex, policy: AclPolicy, access: Access): AclDecision {
  if (policy.superUsers.has(access.principal)) return { isAllowed: true, reason: "superUser" };
  const patterns = patternsCovering(index, access.resourceType, access.resourceName);
  // The setting does not apply once the resource has an ACL for any principal (KAFKA-14435).
  if (patterns.length === 0 && policy.allowsEveryoneIfNoAclFound) {
    return { isAllowed: true, reason: "allowEveryone" };
  }
  const principals = principalsFor(access.principal);
  let allowing: Acl | undefined;
  for (const acls of patterns) {
    for (const principal of principals) {
      for (const entry of acls.get(principal) ?? []) {
        if (!applies(entry, access)) continue;
        const { acl } = entry;
        if (acl.permission === "deny") return { isAllowed: false, reason: "acl", acl };
        allowing ??= acl;
      }
    }
  }
  if (allowing === undefined) return { isAllowed: false, reason: "noMatchingAcl" };
  return { isAllowed: true, reason: "acl", acl: allowing };
}

/** No ACL contains a lone surrogate, so only prefixes and `*` cover a name that ends with one. */
const unusedSuffix = "\ud800";

/**
 * Returns whether the access is allowed on at least one resource of the type, whether or not that
 * resource exists. It corresponds to Kafka's `authorizeByResourceType` (KIP-679).
 */
export function allowsAnyResource(
  index: AclIndex,
  policy: AclPolicy,
  access: Omit<Access, "resourceName">,
): boolean {
  const allowsName = (resourceName: string) =>
    decideAccess(index, policy, { ...access, resourceName }).isAllowed;
  const allowsPatternOf = (entry: AclEntry) => {
    const { permission, resourceType, resourceName, patternType } = entry.acl;
    if (permission === "deny" || resourceType !== access.resourceType) return false;
    if (!applies(entry, access)) return false;
    return allowsName(patternType === "prefixed" ? resourceName + unusedSuffix : resourceName);
  };
  return (
    allowsName(unusedSuffix) ||
    entriesOf(index, access.principal).some(allowsPatternOf) ||
    entriesOf(index, wildcardPrincipal).some(allowsPatternOf)
  );
}

/** Names the ACL or setting behind a decision, for the audit log and for `sordini acl check`. */
export function formatRule(decision: AclDecision): string {
  switch (decision.reason) {
    case "acl":
      return formatAcl(decision.acl);
    case "superUser":
      return "super.users";
    case "allowEveryone":
      return "allow.everyone.if.no.acl.found";
    case "noMatchingAcl":
      return "no ACL allows it";
    default:
      return unreachable(decision);
  }
}

/** The additional operation that an allow ACL grants. A deny ACL implies nothing. */
const impliedOperations: Partial<Record<Acl["operation"], Acl["operation"]>> = {
  read: "describe",
  write: "describe",
  delete: "describe",
  alter: "describe",
  alterConfigs: "describeConfigs",
};

function applies(
  { acl, network }: AclEntry,
  { operation, address }: Pick<Access, "operation" | "address">,
): boolean {
  const coversOperation =
    acl.operation === operation ||
    acl.operation === "all" ||
    (acl.permission === "allow" && impliedOperations[acl.operation] === operation);
  return coversOperation && network !== null && contains(network, address);
}
