import { isFailure } from "@sordini/base";
import { type Acl, formatAcl, type RequestedAcl } from "./acls/acl.ts";
import type { ConfigPair } from "./records.ts";

// These are the types with which an operation describes its changes for the audit log. Each
// description is written by hand and no request is serialized, so a secret cannot get into the log
// by being added to a request.

/** One item of a request that changes something. */
export interface AuditedChange {
  /** The type and the name of what is changed, such as `topic:orders`. */
  readonly resource: string;
  readonly detail?: string;
  /** The item's entry in the reply. It is only used to find out whether the item has failed. */
  readonly result?: object | null | undefined;
  /** Clients repeat this change in normal operation, so the log counts equal ones. */
  readonly isRoutine?: boolean;
}

/** The `resource` of a change to the cluster as a whole. */
export const auditedCluster = "cluster:kafka-cluster";

/**
 * Describes a config change, given its entry in the reply. A value that was not accepted is
 * omitted, because it may be a password that was sent for a key that cannot be changed.
 */
export function describeConfigPair({ key, value }: ConfigPair, result: object | undefined): string {
  if (value === null) return `reset ${key}`;
  return result === undefined || isFailure(result) ? key : `${key}=${value}`;
}

/** Describes an ACL, which need not be valid. */
export function auditedAcl(acl: RequestedAcl): AuditedChange {
  return { resource: `${acl.resourceType}:${acl.resourceName}`, detail: formatAcl(acl as Acl) };
}
