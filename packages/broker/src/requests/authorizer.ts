import { bounded, type ErrorName, type Failure, failure, type TopicId } from "@sordini/base";
import {
  type AclOperation,
  type PermissionChecks,
  type Resource,
  topicResource,
} from "@sordini/metadata";
import type { MetadataView } from "../api.ts";
import type { Caller } from "../admission/caller.ts";

/** Decides what a client may do. A broker without an authorizer allows everything. */
export interface Authorizer {
  /** Returns whether the caller may perform the action. */
  authorize(caller: Caller, action: Action): boolean;
  /** Returns whether the caller may perform the operation on at least one resource of the type. */
  authorizeAny(caller: Caller, operation: AclOperation, type: Resource["type"]): boolean;
}

export interface Action {
  readonly operation: AclOperation;
  readonly resource: Resource;
  /**
   * False if a denial refuses nothing, because it only filters a list or leads to another check.
   */
  readonly isRequired: boolean;
}

const denialErrors: Readonly<Record<Resource["type"], ErrorName>> = {
  topic: "TOPIC_AUTHORIZATION_FAILED",
  group: "GROUP_AUTHORIZATION_FAILED",
  cluster: "CLUSTER_AUTHORIZATION_FAILED",
  transactionalId: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
};

/**
 * Returns the error for a request that arrives before the broker has loaded the ACLs. Unlike a
 * denial it is retriable, and it makes the client look up the leader or the coordinator again.
 */
export function aclsNotLoaded(type: Resource["type"]): Failure {
  const hasCoordinator = type === "group" || type === "transactionalId";
  return failure(
    hasCoordinator ? "COORDINATOR_NOT_AVAILABLE" : "LEADER_NOT_AVAILABLE",
    "This broker is starting and has not loaded the ACLs yet",
  );
}

/** The permissions of one caller, for the duration of one request. */
export class Permissions implements PermissionChecks {
  readonly metadata: MetadataView;
  readonly caller: Caller;
  /** True if `allows` has refused something only because the ACLs are not loaded yet. */
  isIncomplete = false;
  readonly #authorizer: Authorizer;
  /** A request may name a resource many times, but each denial is audited only once. */
  #denials: Map<string, Failure> | null = null;
  /** The partitions of a topic are usually adjacent, so this saves most lookups by id. */
  #lastTopic: { operation: AclOperation; topicId: TopicId; denial: Failure | null } | null = null;

  constructor(authorizer: Authorizer, caller: Caller, metadata: MetadataView) {
    this.#authorizer = authorizer;
    this.caller = caller;
    this.metadata = metadata;
  }

  allows(operation: AclOperation, resource: Resource): boolean {
    const action = { operation, resource, isRequired: false };
    if (this.#authorizer.authorize(this.caller, action)) return true;
    this.isIncomplete ||= !this.metadata.isCaughtUp;
    return false;
  }

  /** Returns whether the caller has the permission on at least one resource of the type. */
  allowsAny(operation: AclOperation, type: Resource["type"]): boolean {
    return this.#authorizer.authorizeAny(this.caller, operation, type);
  }

  /** Discards the cached decisions, because the ACLs may change while a request waits. */
  clearCache(): void {
    this.#denials = null;
    this.#lastTopic = null;
  }

  /**
   * An unknown id is refused here, because the handler would wait for newer metadata and then serve
   * a topic that was never authorized.
   */
  checkTopicId(operation: AclOperation, topicId: TopicId): Failure | null {
    const last = this.#lastTopic;
    if (last?.topicId === topicId && last.operation === operation) return last.denial;
    const name = this.metadata.topicName(topicId);
    if (name === undefined) {
      if (!this.metadata.isCaughtUp) return aclsNotLoaded("topic");
      return failure("UNKNOWN_TOPIC_ID", `Topic with id ${bounded(topicId)} not found`);
    }
    const denial = this.check(operation, topicResource(name), topicId);
    this.#lastTopic = { operation, topicId, denial };
    return denial;
  }

  /**
   * Pass `topicId` if the request named the topic by its id. The error then reveals the name only
   * to a caller that may describe the topic.
   */
  check(operation: AclOperation, resource: Resource, topicId?: TopicId): Failure | null {
    const keyOf = (): string => `${operation} ${resource.type} ${resource.name} ${topicId ?? ""}`;
    const known = this.#denials?.get(keyOf());
    if (known !== undefined) return known;
    const action = { operation, resource, isRequired: true };
    if (this.#authorizer.authorize(this.caller, action)) return null;
    const denial = this.#denialOf(action, topicId);
    this.#denials ??= new Map();
    this.#denials.set(keyOf(), denial);
    return denial;
  }

  #denialOf({ operation, resource }: Action, topicId: TopicId | undefined): Failure {
    const { type, name } = resource;
    if (!this.metadata.isCaughtUp) return aclsNotLoaded(type);
    const shownName = topicId === undefined || this.allows("describe", resource) ? name : topicId;
    const principal = bounded(this.caller.principal);
    return failure(
      denialErrors[type],
      `${principal} lacks the ${operation} permission on ${type} ${bounded(shownName)}`,
    );
  }
}
