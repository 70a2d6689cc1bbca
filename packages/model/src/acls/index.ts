// The CLI and the console offer the same choices when a user creates or checks an ACL.

import type { AclOperation, AclResourceType } from "./acl.ts";

export * from "./ip-addresses.ts";
export * from "./mistakes.ts";

const configs = ["describeConfigs", "alterConfigs"] as const;

/** The operations that apply to each type of resource. "all" applies to every type. */
export const operationsByType = {
  topic: ["read", "write", "create", "delete", "alter", "describe", ...configs],
  group: ["read", "delete", "describe", ...configs],
  transactionalId: ["write", "describe"],
  cluster: ["create", "alter", "describe", "clusterAction", "idempotentWrite", ...configs],
} as const satisfies Partial<Record<AclResourceType, readonly AclOperation[]>>;

export type ResourceType = keyof typeof operationsByType;
export type ResourceOperation = (typeof operationsByType)[ResourceType][number];

/** The operations that one kind of client needs on each type of resource. */
export type Role = Partial<Record<ResourceType, readonly ResourceOperation[]>>;

/** These are the sets that kafka-acls.sh creates for `--producer` and `--consumer`. */
export const roles: Readonly<Record<"producer" | "consumer", Role>> = {
  producer: { topic: ["write", "describe", "create"], transactionalId: ["write", "describe"] },
  consumer: { topic: ["read", "describe"], group: ["read"] },
};

export const wildcardPrincipal = "User:*";

/** Returns the principals whose ACLs apply to a client that has logged in as `principal`. */
export function principalsFor(principal: string): string[] {
  return [principal, wildcardPrincipal];
}

/** Completes a principal. A name without a type, such as `alice`, stands for `User:alice`. */
export function toPrincipal(name: string): string {
  return /^\w+:/.test(name) ? name : `User:${name}`;
}
