import {
  entriesPerRequestMax,
  type Failure,
  failure,
  isFailure,
  itemsPerTickMax,
  type Steps,
} from "@sordini/base";
import { nullable } from "valibot";
import { type Acl, textLengthOf } from "../acls/acl.ts";
import { type AclEntry, type AclIndex, hasAcl, sortedAcls } from "../acls/acl-index.ts";
import { type AclFilter, candidatesFor, checkAclFilter, selects } from "../acls/filter.ts";
import { type AuditedChange, auditedAcl } from "../audited-changes.ts";
import { clusterResource } from "../authorization.ts";
import type { Image } from "../image.ts";
import { aclsExaminedPerPlanMax, aclTextPerPlanMax } from "../limits.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { list, struct, text } from "../command-schemas.ts";
import type { AdminCommandDefinition } from "./definition.ts";

/** Deletes the ACLs that any of the filters selects, in one batch. */
export interface DeleteAcls {
  readonly kind: "deleteAcls";
  readonly filters: readonly AclFilter[];
}

export interface DeleteAclsReply {
  readonly kind: "deleteAcls";
  /** The result of each filter. An ACL is listed under every filter that selects it. */
  readonly results: readonly (DeletedAcls | Failure)[];
}

export interface DeletedAcls {
  readonly acls: readonly Acl[];
}

const filterSchema = struct<AclFilter>({
  resourceType: text,
  resourceName: nullable(text),
  patternType: text,
  principal: nullable(text),
  host: nullable(text),
  operation: text,
  permission: text,
});

export const deleteAcls: AdminCommandDefinition<DeleteAcls, DeleteAclsReply> = {
  fields: { filters: list(filterSchema, entriesPerRequestMax) },
  authorize: (_, permissions) => permissions.check("alter", clusterResource),
  audit: auditDeleteAcls,
  plan: planDeleteAcls,
  awaitsReplay: true,
};

/** As in Kafka, a request that selects too many ACLs fails as a whole and deletes nothing. */
function* planDeleteAcls(
  image: Image,
  { filters }: DeleteAcls,
): Steps<Plan<DeleteAclsReply> | Failure> {
  const totals = { examined: 0, selected: 0, textLength: 0 };
  const results: (DeletedAcls | Failure)[] = [];
  for (const filter of filters) {
    const result = checkAclFilter(filter) ?? (yield* selectAcls(image.acls, filter, totals));
    if (totals.examined > aclsExaminedPerPlanMax) return tooBroad;
    if (totals.selected > entriesPerRequestMax) return tooMany;
    if (totals.textLength > aclTextPerPlanMax) return tooMany;
    results.push(result);
    if (results.length % itemsPerTickMax === 0) yield;
  }
  const draft = new Draft(image);
  const selected = results.flatMap((each) => (isFailure<DeletedAcls>(each) ? [] : each.acls));
  for (const [index, acl] of selected.entries()) {
    if (index % itemsPerTickMax === 0 && index > 0) yield;
    if (hasAcl(draft.image.acls, acl)) draft.add({ kind: "aclDeleted", v: 1, acl });
  }
  return draft.plan({ kind: "deleteAcls", results });
}

/** The work of all filters of a request so far. */
interface Totals {
  examined: number;
  selected: number;
  textLength: number;
}

function* selectAcls(index: AclIndex, filter: AclFilter, totals: Totals): Steps<DeletedAcls> {
  const selected: AclEntry[] = [];
  for (const entry of candidatesFor(index, filter)) {
    totals.examined += 1;
    if (totals.examined % itemsPerTickMax === 0) yield;
    if (!selects(filter, entry.acl)) continue;
    selected.push(entry);
    totals.selected += 1;
    totals.textLength += textLengthOf(entry.acl);
    if (totals.selected > entriesPerRequestMax) break;
  }
  return { acls: sortedAcls(selected) };
}

const tooMany = failure(
  "INVALID_REQUEST",
  `One request may delete at most ${entriesPerRequestMax} ACLs with ${aclTextPerPlanMax} ` +
    "characters in total; use narrower filters",
);

const tooBroad = failure(
  "INVALID_REQUEST",
  "The request has too many filters that name no resource; send several requests",
);

/** Describes the ACLs that each filter has deleted, or the filter itself if it has failed. */
function auditDeleteAcls({ filters }: DeleteAcls, reply: DeleteAclsReply | null): AuditedChange[] {
  return filters.flatMap((filter, index): AuditedChange[] => {
    const result = reply?.results[index];
    if (result !== undefined && "acls" in result) return result.acls.map(auditedAcl);
    const { resourceName, principal, host } = filter;
    const names = { resourceName: resourceName ?? "any", principal: principal ?? "any" };
    return [{ ...auditedAcl({ ...filter, ...names, host: host ?? "any" }), result }];
  });
}
