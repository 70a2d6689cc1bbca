import { aclService } from "@sordini/rpc";
import { SordiniError } from "../errors.ts";
import { checkArray, checkOptionNames, checkTypes } from "../options.ts";
import type { Acl, AclCheck, AclDecision, AclFilter, NewAcl } from "../types/acl-admin.ts";
import type { AdminCalls } from "./calls.ts";
import { outcomeOf, throwIfFailed, valuesOf } from "./items.ts";

const checkFields = ["principal", "operation", "resourceType", "resourceName", "host"];
const aclFields = [...checkFields, "patternType", "permission"];

/** See `Admin.createAcls`. The ACLs are sent in one request, so that they take effect together. */
export async function createAcls(calls: AdminCalls, acls: readonly NewAcl[]): Promise<void> {
  checkArray(acls, "ACLs to create");
  const { results } = await calls.change(aclService.createAcls, { acls: acls.map(withDefaults) });
  throwIfFailed(results.map((result, index) => outcomeOf(`ACL ${index + 1}`, result)));
}

/** See `Admin.describeAcls`. */
export async function describeAcls(calls: AdminCalls, filter: AclFilter): Promise<Acl[]> {
  checkStrings(filter, { subject: "an ACL filter", known: aclFields });
  const { acls } = await calls.read(aclService.describeAcls, { filter });
  return acls.map(toAcl);
}

/** See `Admin.deleteAcls`. */
export async function deleteAcls(calls: AdminCalls, filters: readonly AclFilter[]): Promise<Acl[]> {
  checkArray(filters, "ACL filters");
  for (const filter of filters) checkDeleteFilter(filter);
  const { results } = await calls.change(aclService.deleteAcls, { filters: [...filters] });
  const outcomes = results.map((result, index) => outcomeOf(`filter ${index + 1}`, result));
  const deleted = valuesOf(outcomes, ({ acls }) => acls.map(toAcl)).flat();
  // An ACL is listed under every filter that selects it.
  return [...new Map(deleted.map((acl) => [JSON.stringify(acl), acl])).values()];
}

/** See `Admin.checkAcl`. */
export async function checkAcl(calls: AdminCalls, check: AclCheck): Promise<AclDecision> {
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
  if (resourceType === "cluster") return "kafka-cluster";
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
  checkTypes(fields, Object.fromEntries(names.known.map((name) => [name, "string"])));
}

function toAcl(message: Readonly<Record<keyof Acl, string>>): Acl {
  return {
    principal: message.principal,
    operation: message.operation,
    resourceType: message.resourceType,
    resourceName: message.resourceName,
    patternType: message.patternType,
    host: message.host,
    permission: message.permission,
  } as Acl;
}
