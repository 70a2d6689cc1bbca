import type { Failure } from "@sordini/base";
import {
  type AclOperation,
  clusterResource,
  type Decision,
  groupResource,
  type PartitionRef,
  splitItems,
  transactionalIdResource,
} from "@sordini/metadata";
import type { Permissions } from "./authorizer.ts";

// These are the building blocks for the `authorize` column of the operation table.

/** Decides which part of a request the caller may run. It is called only with an authorizer. */
export type Rule<Request, Response> = (
  request: Request,
  permissions: Permissions,
) => Decision<Request, Response>;

/** Returns the error that denies one item of a request, or null. */
export type ItemCheck<Item> = (item: Item, permissions: Permissions) => Failure | null;

/** Allows every caller. */
export const anyone = (): null => null;

/** Requires a permission on the cluster. */
export function onCluster(operation: AclOperation): ItemCheck<unknown> {
  return (_, permissions) => permissions.check(operation, clusterResource);
}

/** Requires a permission on the group that the request names. */
export function onGroup(operation: AclOperation): ItemCheck<{ readonly groupId: string }> {
  return ({ groupId }, permissions) => permissions.check(operation, groupResource(groupId));
}

/** Requires a permission on the transactional id that the request names. */
export function onTransactionalId(
  operation: AclOperation,
): ItemCheck<{ readonly transactionalId: string }> {
  return ({ transactionalId }, permissions) =>
    permissions.check(operation, transactionalIdResource(transactionalId));
}

/** Requires a permission on the topic of a partition. */
export function onTopicOf(operation: AclOperation): ItemCheck<PartitionRef> {
  return ({ topicId }, permissions) => permissions.checkTopicId(operation, topicId);
}

/**
 * Authorizes a request that opens a session, and ends the session as soon as a change of the ACLs
 * makes `check` fail.
 */
export function whileOpen<
  Request extends { readonly events: { onEnded(reason: Failure): void } },
  Session extends { close(): void },
>(check: ItemCheck<NoInfer<Request>>): Rule<Request, Session> {
  return (request, permissions) => {
    const watch = (session: Session): Session => {
      const recheck = (): void => {
        permissions.clearCache();
        const denial = check(request, permissions);
        if (denial === null) return;
        unsubscribe();
        request.events.onEnded(denial);
      };
      const unsubscribe = permissions.metadata.onAclsChanged(recheck);
      recheck(); // The ACLs may have changed while the session was being opened.
      const close = (): void => {
        unsubscribe();
        session.close();
      };
      return { ...session, close };
    };
    return check(request, permissions) ?? { request, amend: watch };
  };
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
