import type { ErrorName } from "@sordini/base";
import type { AclOperation, Resource } from "@sordini/metadata";

/** The resources that the requests of the matrix name. */
export interface Targets {
  /** A topic with one partition that holds one record. */
  readonly topic: string;
  readonly topicId: string;
  /** A name that no topic or user has. */
  readonly unusedName: string;
  /** A group without members that has committed an offset in the topic. */
  readonly groupId: string;
  /** A share group without members that starts at offset 0 of the topic. */
  readonly shareGroupId: string;
  /** An id whose open transaction includes the topic's partition. */
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** A timestamp that the topic accepts. */
  readonly timestampMs: number;
}

/** An operation on the targets of one type. */
export interface Permission {
  readonly operation: AclOperation;
  readonly type: Resource["type"];
}

/** One check that Kafka makes before it runs a request. */
export interface Need {
  /** Any one of these permissions passes the check. */
  readonly anyOf: readonly [Permission, ...Permission[]];
  /** Null if Kafka returns no error, but omits the target from a list. */
  readonly error: ErrorName | null;
}

/** A valid request, and the permissions that Kafka requires for it. */
export interface Case {
  /** In the order in which Kafka checks them. */
  readonly needs: readonly Need[];
  readonly request: (targets: Targets) => object;
  /** True if the request changes the metadata, a log, a group or a transaction. */
  readonly changesState?: true;
}

export const authorizationErrors = {
  topic: "TOPIC_AUTHORIZATION_FAILED",
  group: "GROUP_AUTHORIZATION_FAILED",
  cluster: "CLUSTER_AUTHORIZATION_FAILED",
  transactionalId: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
} as const satisfies Record<Resource["type"], ErrorName>;

export const onTopic = needOn("topic");
export const onGroup = needOn("group");
export const onCluster = needOn("cluster");
export const onId = needOn("transactionalId");

/** A check that either permission passes. It fails with the error of the first. */
export function either(first: Need, second: Need): Need {
  return { anyOf: [...first.anyOf, ...second.anyOf], error: first.error };
}

/** A check that only filters a list. */
export function toBeListed(need: Need): Need {
  return { ...need, error: null };
}

/** Declares a request that leaves the cluster as it is. */
export function reads(needs: readonly Need[], request: Case["request"]): Case {
  return { needs, request };
}

/** Declares a request that changes the cluster if it is allowed. */
export function writes(needs: readonly Need[], request: Case["request"]): Case {
  return { needs, request, changesState: true };
}

function needOn(type: Resource["type"]): (operation: AclOperation) => Need {
  return (operation) => ({ anyOf: [{ operation, type }], error: authorizationErrors[type] });
}
