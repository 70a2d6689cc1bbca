import { bounded, type Failure, failure, quoted } from "@sordini/base";
import {
  type Acl,
  aclOperations,
  aclPatternTypes,
  aclPermissions,
  aclResourceTypes,
  clusterResourceName,
} from "@sordini/model";
import { aclFieldLengthMax } from "../limits.ts";
import { parseNetwork } from "@sordini/model/acls";

export type { Acl } from "@sordini/model";

/** An ACL as a client sent it. It is validated only after the client has been authorized. */
export type RequestedAcl = Readonly<Record<keyof Acl, string>>;

export const wildcardName = "*";

/** Returns the ACL, or INVALID_REQUEST if it may not be created. */
export function parseAcl(requested: RequestedAcl): Acl | Failure {
  const problem =
    checkChoice("resource type", requested.resourceType, aclResourceTypes) ??
    checkChoice("pattern type", requested.patternType, aclPatternTypes) ??
    checkChoice("operation", requested.operation, aclOperations) ??
    checkChoice("permission", requested.permission, aclPermissions) ??
    checkNames(requested);
  return problem ?? (requested as Acl);
}

/** Returns INVALID_REQUEST unless `value` is one of the choices. */
export function checkChoice(
  field: string,
  value: string,
  choices: readonly string[],
): Failure | null {
  if (choices.includes(value)) return null;
  return invalid(`Invalid ${field} ${quoted(value)}: expected one of ${choices.join(", ")}`);
}

/** Returns INVALID_REQUEST unless the principal has a type. */
export function checkPrincipal(principal: string): Failure | null {
  if (principal.includes(":")) return null;
  return invalid(`The principal ${quoted(principal)} has no type: write it as User:NAME`);
}

/** Formats an ACL for people, such as `allow User:alice to read topic:orders from host *`. */
export function formatAcl(acl: Acl): string {
  const { permission, principal, operation, resourceType, resourceName, host } = acl;
  const suffix = acl.patternType === "prefixed" ? " (prefixed)" : "";
  const resource = `${resourceType}:${bounded(resourceName)}${suffix}`;
  const origin = `from host ${bounded(host)}`;
  return `${permission} ${bounded(principal)} to ${operation} ${resource} ${origin}`;
}

/** Returns the number of characters in the fields whose length a client chooses. */
export function textLengthOf({ resourceName, principal, host }: RequestedAcl): number {
  return resourceName.length + principal.length + host.length;
}

function checkNames({ resourceType, resourceName, principal, host }: RequestedAcl): Failure | null {
  if (resourceType === "cluster" && resourceName !== clusterResourceName) {
    return invalid(`The only valid name for the cluster resource is ${clusterResourceName}`);
  }
  if (resourceName === "") return invalid("The resource name of an ACL must not be empty");
  if ([resourceName, principal, host].some(({ length }) => length > aclFieldLengthMax)) {
    return invalid(
      `An ACL's resource name, principal or host must not exceed ${aclFieldLengthMax} characters`,
    );
  }
  if (host === "") return invalid("An ACL's host must not be empty. Use * for any host.");
  // As in Kafka, any other text is accepted as a host, and matches no client.
  if (host.includes("/") && parseNetwork(host) === null) {
    return invalid(`The host ${quoted(host)} is not a valid CIDR range, such as 10.0.0.0/8`);
  }
  return checkPrincipal(principal);
}

function invalid(message: string): Failure {
  return failure("INVALID_REQUEST", message);
}
