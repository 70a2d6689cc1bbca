import type { Failure } from "@sordini/base";
import type { Caller, ListenerSupport } from "@sordini/broker";
import { type AclOperation, clusterResource, type Resource } from "@sordini/metadata";

/** The part of a request's context that its authorization needs. */
export interface CallerContext {
  readonly broker: ListenerSupport;
  readonly caller: Caller;
}

/**
 * Returns the authorization error for a caller that lacks a permission, or null. A handler that
 * refuses an invalid request without calling an operation returns this error instead of its own, so
 * that a caller without permissions learns nothing from the validation.
 */
export function denialOf(
  { broker, caller }: CallerContext,
  needed: AclOperation,
  resource: Resource = clusterResource,
): Failure | null {
  return broker.checkPermission(caller, needed, resource);
}
