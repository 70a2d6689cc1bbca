import type { Failure, TopicId } from "@sordini/base";
import { clusterResourceName } from "@sordini/model";
import type { ResourceOperation, ResourceType } from "@sordini/model/acls";
import type { ConfigResource } from "./records.ts";

// These are the types and helpers with which an admin command declares the permissions that it
// needs. The broker's other operations use them too (docs/design/requests.md#pipeline).

/** The ACL operations that a request can need. */
export type AclOperation = ResourceOperation;

/** A resource that ACLs protect. */
export interface Resource {
  readonly type: ResourceType;
  readonly name: string;
}

export const clusterResource: Resource = { type: "cluster", name: clusterResourceName };
export const topicResource = (name: string): Resource => ({ type: "topic", name });
export const groupResource = (name: string): Resource => ({ type: "group", name });
export const transactionalIdResource = (name: string): Resource => ({
  type: "transactionalId",
  name,
});

/** Returns the resource whose ACLs protect a config resource. For a broker, that is the cluster. */
export function resourceOfConfig({ type, name }: ConfigResource): Resource {
  return type === "topic" || type === "group" ? { type, name } : clusterResource;
}

/** The permissions of the caller of one request. */
export interface PermissionChecks {
  /**
   * Returns whether the caller has the permission. Use it where a denial is not an error by itself,
   * such as to filter results.
   */
  allows(operation: AclOperation, resource: Resource): boolean;
  /** Returns Kafka's authorization error for the resource, or null if the caller is allowed. */
  check(operation: AclOperation, resource: Resource): Failure | null;
  /** Like `check`, for a topic that the request names by id. */
  checkTopicId(operation: AclOperation, topicId: TopicId): Failure | null;
  /** The metadata on which a permission can depend. */
  readonly metadata: {
    queueTopicsOf(groupId: string): readonly { readonly topic: string }[];
    restoreSourceOf(topic: string): string | undefined;
  };
}

/** A Failure refuses the whole request, and null allows all of it. */
export type Decision<Request, Response> = Failure | null | Restriction<Request, Response>;

export type Restriction<Request, Response> =
  /** Every item of the request was denied, so the handler does not run. */
  | { readonly response: Response }
  | {
      /** The allowed part of the request, which the handler receives. */
      readonly request: Request;
      /** Adds the denied items to the response, or removes what the caller may not see. */
      readonly amend?: (response: Response) => Response;
    };

/** The items of a request, split into those that are allowed and those that are denied. */
export interface SplitItems<Item> {
  readonly allowed: readonly Item[];
  /** Returns one result for each item of the request, given the results of the allowed items. */
  readonly merge: <Result>(
    results: readonly Result[],
    toResult: (item: Item, denial: Failure) => Result,
  ) => Result[];
}

/** Splits `items` by `check`, which returns the error that denies an item, or null. */
export function splitItems<Item>(
  items: readonly Item[],
  check: (item: Item) => Failure | null,
): SplitItems<Item> {
  const denials = items.map(check);
  return {
    allowed: items.filter((_, index) => denials[index] === null),
    merge: <Result>(
      results: readonly Result[],
      toResult: (item: Item, denial: Failure) => Result,
    ) => {
      let next = 0;
      return denials.map((denial, index) =>
        denial === null ? (results[next++] as Result) : toResult(items[index] as Item, denial),
      );
    },
  };
}
