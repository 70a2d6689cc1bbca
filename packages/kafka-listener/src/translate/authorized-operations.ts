import type { Caller, ListenerSupport } from "@sordini/broker";
import type { AclOperation, Resource } from "@sordini/metadata";
import { operationCode } from "./acls.ts";

const configs = ["describeConfigs", "alterConfigs"] as const;

/** The operations that apply to each type of resource. */
const applicable: Readonly<Record<Resource["type"], readonly AclOperation[]>> = {
  topic: ["read", "write", "create", "delete", "alter", "describe", ...configs],
  group: ["read", "delete", "describe", ...configs],
  cluster: ["create", "alter", "describe", "clusterAction", "idempotentWrite", ...configs],
  transactionalId: ["write", "describe"],
};

/** Returns the operations that the caller may perform on the resource, as bits (KIP-430). */
export function authorizedOperationsOn(
  resource: Resource,
  { broker, caller }: { readonly broker: ListenerSupport; readonly caller: Caller },
): number {
  let bits = 0;
  for (const operation of applicable[resource.type]) {
    if (broker.isAllowed(caller, operation, resource)) bits |= 1 << operationCode(operation);
  }
  return bits;
}
