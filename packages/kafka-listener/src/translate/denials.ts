import type { Failure } from "@sordini/base";
import type { Caller, ListenerSupport } from "@sordini/broker";
import {
  type AclOperation,
  clusterResource,
  type Resource,
  topicResource,
} from "@sordini/metadata";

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

/**
 * Returns the error for a topic that the request has identified by its id. A denial reveals the
 * topic's name only to a caller that may describe the topic.
 */
export function withoutHiddenName(
  {
    broker,
    caller,
  }: { readonly broker: Pick<ListenerSupport, "isAllowed">; readonly caller: Caller },
  topicName: string,
  refusal: Failure,
): Failure {
  if (refusal.error !== "TOPIC_AUTHORIZATION_FAILED") return refusal;
  if (broker.isAllowed(caller, "describe", topicResource(topicName))) return refusal;
  return { ...refusal, message: "The client lacks the permission to access this topic" };
}
