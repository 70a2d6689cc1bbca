import type { Caller, ListenerSupport } from "@sordini/broker";
import type { AclOperation, Resource } from "@sordini/metadata";

/** Kafka's number of each operation, which is its bit in `authorized_operations` (KIP-430). */
const codes: Readonly<Record<AclOperation, number>> = {
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
};

const configs = ["describeConfigs", "alterConfigs"] as const;

/** The operations that apply to each type of resource. */
const applicable: Readonly<Record<Resource["type"], readonly AclOperation[]>> = {
  topic: ["read", "write", "create", "delete", "alter", "describe", ...configs],
  group: ["read", "delete", "describe", ...configs],
  cluster: ["create", "alter", "describe", "clusterAction", "idempotentWrite", ...configs],
  transactionalId: ["write", "describe"],
};

/** Returns the bit field of the operations that the caller may perform on the resource. */
export function authorizedOperationsOn(
  resource: Resource,
  { broker, caller }: { readonly broker: ListenerSupport; readonly caller: Caller },
): number {
  let bits = 0;
  for (const operation of applicable[resource.type]) {
    if (broker.isAllowed(caller, operation, resource)) bits |= 1 << codes[operation];
  }
  return bits;
}
