import { apis } from "@sordini/wire";
import {
  aclOperationCodes,
  aclPatternTypeCodes,
  aclPermissionCodes,
  aclResourceTypeCodes,
  clusterResourceName,
  nameOfCode,
} from "@sordini/model";
import { findAclMistake } from "@sordini/model/acls";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkOptionNames, checkTypes } from "../options/options.ts";
import type { Acl, AclCheck, AclDecision, AclFilter, NewAcl } from "../types/acl-admin.ts";
import type { AdminContext } from "./calls.ts";
import { outcomeOf, throwIfFailed, valuesOf } from "./items.ts";
import { change, read, type RequestContext } from "./requests.ts";
import { throwIfError } from "../cluster/coordinators.ts";

const checkFields = ["principal", "operation", "resourceType", "resourceName", "host"];
const aclFields = [...checkFields, "patternType", "permission"];

/** See `Admin.createAcls`. One mistake refuses all, so that no Allow ACL lacks its Deny ACL. */
export async function createAcls(context: RequestContext, acls: readonly NewAcl[]): Promise<void> {
  checkArray(acls, "ACLs to create");
  for (const acl of acls) {
    const mistake = findAclMistake(withDefaults(acl));
    if (mistake !== null) throw new SordiniError("INVALID_REQUEST", mistake);
  }
  await importAcls(context, acls);
}

/** See `Admin.importAcls`. The ACLs are sent in one request, so that they take effect together. */
export async function importAcls(context: RequestContext, acls: readonly NewAcl[]): Promise<void> {
  const creations = acls.map(withDefaults).map((acl) => {
    const { patternType: resourcePatternType, ...codes } = toCodes(acl);
    return { ...acl, ...codes, resourcePatternType };
  });
  const { results } = await change(context, {
    api: apis.createAcls,
    body: { creations },
    isIdempotent: true,
  });
  throwIfFailed(results.map((result, index) => outcomeOf(`ACL ${index + 1}`, result)));
}

/** See `Admin.describeAcls`. */
export async function describeAcls(
  context: RequestContext,
  filter: AclFilter = {},
): Promise<Acl[]> {
  checkStrings(filter, { subject: "an ACL filter", known: aclFields });
  const { resources } = await read(context, { api: apis.describeAcls, body: toFilter(filter) });
  return resources.flatMap(({ acls, ...pattern }) =>
    acls.map((acl) => toAcl({ ...pattern, ...acl })),
  );
}

/** See `Admin.deleteAcls`. */
export async function deleteAcls(
  context: RequestContext,
  filters: readonly AclFilter[],
): Promise<Acl[]> {
  checkArray(filters, "ACL filters");
  for (const filter of filters) checkDeleteFilter(filter);
  const body = { filters: filters.map(toFilter) };
  const { filterResults: results } = await change(context, { api: apis.deleteAcls, body });
  const outcomes = results.map((result, index) => outcomeOf(`filter ${index + 1}`, result));
  const deleted = valuesOf(outcomes, ({ matchingAcls }) =>
    matchingAcls.map(throwIfError).map(toAcl),
  ).flat();
  // An ACL is listed under every filter that selects it.
  return [...new Map(deleted.map((acl) => [JSON.stringify(acl), acl])).values()];
}

/** See `Admin.checkAcl`. */
export async function checkAcl({ calls }: AdminContext, check: AclCheck): Promise<AclDecision> {
  const required = ["operation", "resourceType"];
  checkStrings(check, { subject: "checkAcl", known: checkFields, required });
  const { principal = null, host = null } = check;
  const request = { ...check, principal, host, resourceName: resourceNameOf(check) };
  return calls.query("checkAcl", request);
}

function withDefaults(acl: NewAcl): Acl {
  const required = ["principal", "operation", "resourceType"];
  checkStrings(acl, { subject: "an ACL", known: aclFields, required });
  const { patternType = "literal", host = "*", permission = "allow" } = acl;
  return { ...acl, resourceName: resourceNameOf(acl), patternType, host, permission };
}

function resourceNameOf({ resourceType, resourceName }: NewAcl | AclCheck): string {
  if (resourceName !== undefined) return resourceName;
  if (resourceType === "cluster") return clusterResourceName;
  throw new SordiniError("INVALID_REQUEST", `Missing option resourceName for a ${resourceType}`);
}

/** A variable that is accidentally undefined must not widen a filter to other people's ACLs. */
function checkDeleteFilter(filter: AclFilter): void {
  checkStrings(filter, { subject: "an ACL filter", known: aclFields });
  const values: unknown[] = Object.values(filter);
  if (values.length > 0 && !values.includes(undefined)) return;
  throw new SordiniError(
    "INVALID_REQUEST",
    "A filter for deleteAcls needs at least one field, and no field may be undefined",
  );
}

/** Checks only the names and types. The broker validates the values. */
function checkStrings(fields: object, names: Parameters<typeof checkOptionNames>[1]): void {
  checkOptionNames(fields, names);
  checkTypes(fields, Object.fromEntries(names.known.map((name) => [name, is.string])));
}

function toFilter(filter: AclFilter) {
  const { resourceType, patternType, ...codes } = toCodes(filter);
  return {
    ...codes,
    resourceTypeFilter: resourceType,
    patternTypeFilter: patternType,
    resourceNameFilter: filter.resourceName ?? null,
    principalFilter: filter.principal ?? null,
    hostFilter: filter.host ?? null,
  };
}

function toCodes(acl: AclFilter) {
  const codeOf = (field: keyof AclFilter, codes: Readonly<Record<string, number>>): number => {
    // Kafka would respond to an unknown code by closing the connection.
    checkTypes(acl, { [field]: is.oneOf(Object.keys(codes)) });
    return codes[acl[field] ?? "any"] as number;
  };
  return {
    resourceType: codeOf("resourceType", aclResourceTypeCodes),
    patternType: codeOf("patternType", aclPatternTypeCodes),
    operation: codeOf("operation", aclOperationCodes),
    permissionType: codeOf("permission", aclPermissionCodes),
  };
}

function toAcl(
  message: ReturnType<typeof toCodes> & Pick<Acl, "principal" | "resourceName" | "host">,
): Acl {
  return {
    principal: message.principal,
    operation: nameOfCode(aclOperationCodes, message.operation) ?? "unknown",
    resourceType: nameOfCode(aclResourceTypeCodes, message.resourceType) ?? "unknown",
    resourceName: message.resourceName,
    patternType: nameOfCode(aclPatternTypeCodes, message.patternType) ?? "unknown",
    host: message.host,
    permission: nameOfCode(aclPermissionCodes, message.permissionType) ?? "unknown",
  } as Acl;
}
