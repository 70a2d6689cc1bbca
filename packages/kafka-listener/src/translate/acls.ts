import type { Acl, AclFilter, RequestedAcl } from "@sordini/metadata";
import type { apis, RequestOf } from "@sordini/wire";
import {
  aclOperationCodes,
  aclPatternTypeCodes,
  aclPermissionCodes,
  aclResourceTypeCodes,
  type Codes,
  nameOfCode,
} from "@sordini/model";

type Creation = RequestOf<typeof apis.createAcls>["creations"][number];
type Filter = RequestOf<typeof apis.describeAcls>;

/** Replaces the codes of a CreateAcls entry with names. An invalid code becomes "unknown". */
export function toRequestedAcl(creation: Creation): RequestedAcl {
  return {
    resourceType: nameOf(aclResourceTypeCodes, creation.resourceType),
    resourceName: creation.resourceName,
    patternType: nameOf(aclPatternTypeCodes, creation.resourcePatternType),
    principal: creation.principal,
    host: creation.host,
    operation: nameOf(aclOperationCodes, creation.operation),
    permission: nameOf(aclPermissionCodes, creation.permissionType),
  };
}

/** Replaces the codes of a DescribeAcls or DeleteAcls filter with names, like `toRequestedAcl`. */
export function toAclFilter(filter: Filter): AclFilter {
  return {
    resourceType: nameOf(aclResourceTypeCodes, filter.resourceTypeFilter),
    resourceName: filter.resourceNameFilter,
    patternType: nameOf(aclPatternTypeCodes, filter.patternTypeFilter),
    principal: filter.principalFilter,
    host: filter.hostFilter,
    operation: nameOf(aclOperationCodes, filter.operation),
    permission: nameOf(aclPermissionCodes, filter.permissionType),
  };
}

/** Returns the fields of a response that say which resources the ACL covers. */
export function patternFields({ resourceType, resourceName, patternType }: Acl) {
  return {
    resourceType: aclResourceTypeCodes[resourceType],
    resourceName,
    patternType: aclPatternTypeCodes[patternType],
  };
}

/** Returns the fields of a response that say who may do what. */
export function entryFields({ principal, host, operation, permission }: Acl) {
  return {
    principal,
    host,
    operation: aclOperationCodes[operation],
    permissionType: aclPermissionCodes[permission],
  };
}

/** The broker refuses "unknown", but only after it has authorized the request. */
function nameOf(codes: Codes<string>, code: number): string {
  return nameOfCode(codes, code) ?? "unknown";
}
