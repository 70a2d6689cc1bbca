import { type Codes, namesOfCodes } from "../codes.ts";

/** Allows or denies one operation. An ACL has no id: two ACLs with equal fields are the same. */
export interface Acl {
  readonly resourceType: AclResourceType;
  /** A name or a prefix. The literal name `*` stands for every resource of the type. */
  readonly resourceName: string;
  readonly patternType: "literal" | "prefixed";
  /** A principal such as `User:alice`. `User:*` stands for everyone. */
  readonly principal: string;
  /** An IP address, a CIDR range, or `*` for every address. */
  readonly host: string;
  readonly operation: AclOperation;
  readonly permission: "allow" | "deny";
}

/** The kinds of resources. ACLs on the last two exist only for compatibility with Kafka. */
export type AclResourceType =
  "topic" | "group" | "cluster" | "transactionalId" | "delegationToken" | "user";

/**
 * Kafka's ACL operations. Allowing "read", "write", "delete" or "alter" also allows "describe", and
 * allowing "alterConfigs" also allows "describeConfigs". A denial implies nothing else.
 */
export type AclOperation =
  | "all"
  | "read"
  | "write"
  | "create"
  | "delete"
  | "alter"
  | "describe"
  | "clusterAction"
  | "describeConfigs"
  | "alterConfigs"
  | "idempotentWrite"
  | "createTokens"
  | "describeTokens"
  | "twoPhaseCommit";

/** The name by which Kafka's ACLs refer to the cluster. It is the same for every cluster. */
export const clusterResourceName = "kafka-cluster";

const resourceTypes: Codes<AclResourceType> = {
  topic: 2,
  group: 3,
  cluster: 4,
  transactionalId: 5,
  delegationToken: 6,
  user: 7,
};
const operations: Codes<AclOperation> = {
  all: 2,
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
  createTokens: 13,
  describeTokens: 14,
  twoPhaseCommit: 15,
};
const patternTypes: Codes<Acl["patternType"]> = { literal: 3, prefixed: 4 };
const permissions: Codes<Acl["permission"]> = { allow: 3, deny: 2 };

// These are the values that an ACL can have.
export const aclResourceTypes = namesOfCodes(resourceTypes);
export const aclOperations = namesOfCodes(operations);
export const aclPatternTypes = namesOfCodes(patternTypes);
export const aclPermissions = namesOfCodes(permissions);

// These are Kafka's codes. Only a filter can have "any" or "match".
export const aclResourceTypeCodes = { any: 1, ...resourceTypes } as const;
export const aclOperationCodes = { any: 1, ...operations } as const;
export const aclPatternTypeCodes = { any: 1, match: 2, ...patternTypes } as const;
export const aclPermissionCodes = { any: 1, ...permissions } as const;
