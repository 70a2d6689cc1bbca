import type { Failure } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { type AclOperation, cluster, group, type Permissions } from "./authorizer.ts";

// These are the building blocks for the `authorize` column of the operation table.

/** Decides which part of a request the caller may run. It is called only with an authorizer. */
export type Rule<Request, Response> = (
  request: Request,
  permissions: Permissions,
) => Decision<Request, Response>;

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

/** Returns the error that denies one item of a request, or null. */
export type ItemCheck<Item> = (item: Item, permissions: Permissions) => Failure | null;

/** Allows every caller. */
export const anyone = (): null => null;

/** Requires a permission on the cluster. */
export function onCluster(operation: AclOperation): ItemCheck<unknown> {
  return (_, permissions) => permissions.check(operation, cluster);
}

/** Requires a permission on the group that the request names. */
export function onGroup(operation: AclOperation): ItemCheck<{ readonly groupId: string }> {
  return ({ groupId }, permissions) => permissions.check(operation, group(groupId));
}

/** Requires a permission on the topic of a partition. */
export function onTopicOf(operation: AclOperation): ItemCheck<PartitionRef> {
  return ({ topicId }, permissions) => permissions.checkTopicId(operation, topicId);
}

/** Checks each item of a request that is a list. A denied item has its error as its result. */
export function eachItem<Item, Result>(
  check: ItemCheck<NoInfer<Item>>,
): Rule<readonly Item[], readonly (Result | Failure)[]> {
  return (items, permissions) => {
    const { allowed, merge } = splitItems(items, (item) => check(item, permissions));
    return { request: allowed, amend: (results) => merge(results, (_, denial) => denial) };
  };
}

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
