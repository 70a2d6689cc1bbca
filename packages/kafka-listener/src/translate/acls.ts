import {
  type Acl,
  type AclFilter,
  aclOperations,
  aclResourceTypes,
  type RequestedAcl,
} from "@sordini/metadata";
import type { apis, RequestOf } from "@sordini/wire";

// Each list has the names of one of Kafka's enumerations, and a name's index is its code. The
// broker refuses "unknown", but only after it has authorized the request.

const resourceTypes = ["unknown", "any", ...aclResourceTypes];
const patternTypes = ["unknown", "any", "match", "literal", "prefixed"];
const operations = ["unknown", "any", ...aclOperations];
const permissions = ["unknown", "any", "deny", "allow"];

type Creation = RequestOf<typeof apis.createAcls>["creations"][number];
type Filter = RequestOf<typeof apis.describeAcls>;

/** Replaces the codes of a CreateAcls entry with names. An invalid code becomes "unknown". */
export function toRequestedAcl(creation: Creation): RequestedAcl {
  return {
    resourceType: nameOf(resourceTypes, creation.resourceType),
    resourceName: creation.resourceName,
    patternType: nameOf(patternTypes, creation.resourcePatternType),
    principal: creation.principal,
    host: creation.host,
    operation: nameOf(operations, creation.operation),
    permission: nameOf(permissions, creation.permissionType),
  };
}

/** Replaces the codes of a DescribeAcls or DeleteAcls filter with names, like `toRequestedAcl`. */
export function toAclFilter(filter: Filter): AclFilter {
  return {
    resourceType: nameOf(resourceTypes, filter.resourceTypeFilter),
    resourceName: filter.resourceNameFilter,
    patternType: nameOf(patternTypes, filter.patternTypeFilter),
    principal: filter.principalFilter,
    host: filter.hostFilter,
    operation: nameOf(operations, filter.operation),
    permission: nameOf(permissions, filter.permissionType),
  };
}

/** Returns the fields of a response that say which resources the ACL covers. */
export function patternFields({ resourceType, resourceName, patternType }: Acl) {
  return {
    resourceType: resourceTypes.indexOf(resourceType),
    resourceName,
    patternType: patternTypes.indexOf(patternType),
  };
}

/** Returns the fields of a response that say who may do what. */
export function entryFields({ principal, host, operation, permission }: Acl) {
  return {
    principal,
    host,
    operation: operationCode(operation),
    permissionType: permissions.indexOf(permission),
  };
}

/** Returns Kafka's code of an operation, which is also its bit in `authorized_operations`. */
export function operationCode(operation: Acl["operation"]): number {
  return operations.indexOf(operation);
}

function nameOf(names: readonly string[], code: number): string {
  return names[code] ?? "unknown";
}
