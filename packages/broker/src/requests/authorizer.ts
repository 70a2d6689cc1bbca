import { bounded, type ErrorName, type Failure, failure, type TopicId } from "@sordini/base";
import type { ConfigResource } from "@sordini/metadata";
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
  /** False if a denial only filters a list or leads to another check, and so refuses nothing. */
  readonly isRequired: boolean;
}

/** Kafka's ACL operations. */
export type AclOperation =
  | "read"
  | "write"
  | "create"
  | "delete"
  | "alter"
  | "describe"
  | "clusterAction"
  | "describeConfigs"
  | "alterConfigs"
  | "idempotentWrite";

/** A resource that ACLs protect. */
export interface Resource {
  readonly type: "topic" | "group" | "cluster" | "transactionalId";
  readonly name: string;
}

export const cluster: Resource = { type: "cluster", name: "kafka-cluster" };
export const topic = (name: string): Resource => ({ type: "topic", name });
export const group = (name: string): Resource => ({ type: "group", name });
export const transactionalId = (name: string): Resource => ({ type: "transactionalId", name });

const denialErrors: Readonly<Record<Resource["type"], ErrorName>> = {
  topic: "TOPIC_AUTHORIZATION_FAILED",
  group: "GROUP_AUTHORIZATION_FAILED",
  cluster: "CLUSTER_AUTHORIZATION_FAILED",
  transactionalId: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
};

/** The permissions of one caller, for the duration of one request. */
export class Permissions {
  readonly metadata: MetadataView;
  readonly #authorizer: Authorizer;
  readonly #caller: Caller;
  /** A request lists a topic once for each partition, but the authorizer is consulted only once. */
  readonly #checked = new Map<string, Failure | null>();

  constructor(authorizer: Authorizer, caller: Caller, metadata: MetadataView) {
    this.#authorizer = authorizer;
    this.#caller = caller;
    this.metadata = metadata;
  }

  /** Returns whether the caller has the permission. Use it for filters and for alternatives. */
  allows(operation: AclOperation, resource: Resource): boolean {
    return this.#authorizer.authorize(this.#caller, { operation, resource, isRequired: false });
  }

  /** Returns whether the caller has the permission on at least one resource of the type. */
  allowsAny(operation: AclOperation, type: Resource["type"]): boolean {
    return this.#authorizer.authorizeAny(this.#caller, operation, type);
  }

  /** Returns Kafka's authorization error for the resource, or null if the caller is allowed. */
  check(operation: AclOperation, resource: Resource): Failure | null {
    return this.#check(operation, resource, resource.name);
  }

  /**
   * Like `check`, for a topic that the request names by id. An unknown id is refused here, because
   * the handler would wait for newer metadata and then serve a topic that was never authorized.
   */
  checkTopicId(operation: AclOperation, topicId: TopicId): Failure | null {
    const name = this.metadata.topicName(topicId);
    if (name === undefined) {
      return failure("UNKNOWN_TOPIC_ID", `Topic with id ${bounded(topicId)} not found`);
    }
    // The error shows the id, because the caller may not be allowed to know the name.
    return this.#check(operation, topic(name), topicId);
  }

  #check(operation: AclOperation, resource: Resource, shownName: string): Failure | null {
    const key = `${operation} ${resource.type} ${resource.name} ${shownName}`;
    const known = this.#checked.get(key);
    if (known !== undefined) return known;
    const action = { operation, resource, isRequired: true };
    const denial = this.#authorizer.authorize(this.#caller, action)
      ? null
      : failure(
          denialErrors[resource.type],
          `${this.#caller.principal} lacks the ${operation} permission on ` +
            `${resource.type} ${bounded(shownName)}`,
        );
    this.#checked.set(key, denial);
    return denial;
  }
}

/** Returns the resource whose ACLs protect a config resource. Broker configs are the cluster's. */
export function resourceOfConfig({ type, name }: ConfigResource): Resource {
  return type === "topic" || type === "group" ? { type, name } : cluster;
}
