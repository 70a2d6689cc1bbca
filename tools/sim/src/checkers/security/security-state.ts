import type { Acl, MetadataRecord } from "@sordini/metadata";

// A deliberately naive model of ACLs, users and quotas. It shares no code with the product.

/** A principal that wants to perform an operation on a resource. */
export interface Access {
  readonly principal: string;
  readonly operation: Acl["operation"];
  readonly resourceType: Acl["resourceType"];
  readonly resourceName: string;
}

/** The ACLs, users and quotas at one offset of the metadata log. */
export interface SecurityState {
  /** The ACLs by `aclKey`. */
  readonly acls: ReadonlyMap<string, Acl>;
  /** The stored key of each user. Simulated users have only one mechanism. */
  readonly users: ReadonlyMap<string, string>;
  /** The quota of each user. Simulated quotas all limit `producer_byte_rate`. */
  readonly quotas: ReadonlyMap<string, number>;
}

export const emptyState: SecurityState = { acls: new Map(), users: new Map(), quotas: new Map() };

/** Returns the state after the records, which is the same object if they do not concern it. */
export function stateAfter(before: SecurityState, records: readonly MetadataRecord[]) {
  const relevant = records.filter(({ kind }) => /^(acl|scram|quota)/.test(kind));
  if (relevant.length === 0) return before;
  const acls = new Map(before.acls);
  const users = new Map(before.users);
  const quotas = new Map(before.quotas);
  for (const record of relevant) {
    if (record.kind === "aclCreated") acls.set(aclKey(record.acl), record.acl);
    if (record.kind === "aclDeleted") acls.delete(aclKey(record.acl));
    if (record.kind === "scramCredentialSet") users.set(record.user, record.storedKey);
    if (record.kind === "scramCredentialRemoved") users.delete(record.user);
    if (record.kind !== "quotaSet") continue;
    if (record.value === null) quotas.delete(record.entity.user ?? "");
    else quotas.set(record.entity.user ?? "", record.value);
  }
  return { acls, users, quotas };
}

/** Returns true if some ACL allows the access and none denies it. Every ACL has the host `*`. */
export function allows({ acls }: SecurityState, access: Access): boolean {
  const matching = [...acls.values()].filter((acl) => matches(acl, access));
  return matching.length > 0 && matching.every(({ permission }) => permission === "allow");
}

const implyingDescribe = new Set(["read", "write", "delete", "alter"]);

function matches(acl: Acl, { principal, operation, resourceType, resourceName }: Access): boolean {
  if (acl.principal !== principal && acl.principal !== "User:*") return false;
  if (acl.resourceType !== resourceType) return false;
  const coversName =
    acl.patternType === "prefixed"
      ? resourceName.startsWith(acl.resourceName)
      : acl.resourceName === resourceName || acl.resourceName === "*";
  if (!coversName) return false;
  if (acl.operation === operation || acl.operation === "all") return true;
  const isImplied = operation === "describe" && implyingDescribe.has(acl.operation);
  return acl.permission === "allow" && isImplied;
}

/** Returns a readable text that identifies an ACL. */
export function aclKey(acl: Acl): string {
  const { permission, principal, operation, patternType, resourceType, resourceName } = acl;
  return `${permission} ${principal} ${operation} ${patternType} ${resourceType}:${resourceName}`;
}

/** Returns a readable text that identifies an access. */
export function accessKey({ principal, operation, resourceType, resourceName }: Access): string {
  return `${principal} ${operation} ${resourceType}:${resourceName}`;
}

/** Lists the contents of a state, one item per line. */
export function linesOf({ acls, users, quotas }: SecurityState): string[] {
  return [
    ...acls.keys(),
    ...[...users].map(([user, storedKey]) => `user ${user} with key ${storedKey}`),
    ...[...quotas].map(([user, rate]) => `quota ${rate} for ${user}`),
  ];
}
