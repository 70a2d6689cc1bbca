import type { Caller, ListenerSupport } from "@sordini/broker";
import type { Resource } from "@sordini/metadata";
import { aclOperationCodes } from "@sordini/model";
import { operationsByType } from "@sordini/model/acls";

/** Returns the operations that the caller may perform on the resource, as bits (KIP-430). */
export function authorizedOperationsOn(
  resource: Resource,
  { broker, caller }: { readonly broker: ListenerSupport; readonly caller: Caller },
): number {
  let bits = 0;
  for (const operation of operationsByType[resource.type]) {
    if (broker.isAllowed(caller, operation, resource)) bits |= 1 << aclOperationCodes[operation];
  }
  return bits;
}
