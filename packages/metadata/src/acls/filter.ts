import type { Failure } from "@sordini/base";
import { aclOperations, aclPatternTypes, aclPermissions, aclResourceTypes } from "@sordini/model";
import { type Acl, checkChoice, wildcardName } from "./acl.ts";
import {
  type AclEntry,
  type AclIndex,
  allEntries,
  entriesOf,
  patternsCovering,
  sortedAcls,
} from "./acl-index.ts";

/**
 * Selects ACLs as Kafka's AclBindingFilter does. "any" and null select every value, and every other
 * value selects only itself. For example, the operation "all" selects the ACLs for "all".
 */
export interface AclFilter {
  readonly resourceType: string;
  readonly resourceName: string | null;
  /** "match" selects the ACLs that apply to `resourceName`, including its prefixes and `*`. */
  readonly patternType: string;
  readonly principal: string | null;
  readonly host: string | null;
  readonly operation: string;
  readonly permission: string;
}

/** Returns INVALID_REQUEST if a field of the filter has an unknown value. */
export function checkAclFilter(filter: AclFilter): Failure | null {
  return (
    checkChoice("resource type", filter.resourceType, ["any", ...aclResourceTypes]) ??
    checkChoice("pattern type", filter.patternType, ["any", "match", ...aclPatternTypes]) ??
    checkChoice("operation", filter.operation, ["any", ...aclOperations]) ??
    checkChoice("permission", filter.permission, ["any", ...aclPermissions])
  );
}

/** Returns the ACLs that the filter selects, sorted by resource and then by principal. */
export function findAcls(index: AclIndex, filter: AclFilter): Acl[] {
  return sortedAcls(candidatesFor(index, filter).filter(({ acl }) => selects(filter, acl)));
}

/** Uses the index to narrow the search. The result includes every ACL that the filter selects. */
export function candidatesFor(index: AclIndex, filter: AclFilter): readonly AclEntry[] {
  const { resourceName, principal } = filter;
  if (resourceName === null) {
    return principal === null ? allEntries(index) : entriesOf(index, principal);
  }
  return aclResourceTypes
    .flatMap((type) => patternsCovering(index, type, resourceName))
    .flatMap((acls) => (principal === null ? acls.values().flat() : (acls.get(principal) ?? [])));
}

/** Returns whether the ACL matches every field of the filter. */
export function selects(filter: AclFilter, acl: Acl): boolean {
  return (
    (filter.resourceType === "any" || filter.resourceType === acl.resourceType) &&
    (filter.principal === null || filter.principal === acl.principal) &&
    (filter.host === null || filter.host === acl.host) &&
    (filter.operation === "any" || filter.operation === acl.operation) &&
    (filter.permission === "any" || filter.permission === acl.permission) &&
    selectsPattern(filter, acl)
  );
}

function selectsPattern({ patternType, resourceName }: AclFilter, acl: Acl): boolean {
  if (patternType !== "match") {
    const hasType = patternType === "any" || patternType === acl.patternType;
    return hasType && (resourceName === null || resourceName === acl.resourceName);
  }
  if (resourceName === null) return true;
  if (acl.patternType === "prefixed") return resourceName.startsWith(acl.resourceName);
  return acl.resourceName === resourceName || acl.resourceName === wildcardName;
}
