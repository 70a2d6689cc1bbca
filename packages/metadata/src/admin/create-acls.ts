import {
  entriesPerRequestMax,
  type Failure,
  failure,
  isFailure,
  itemsPerTickMax,
  type Steps,
} from "@sordini/base";
import { type Acl, parseAcl, type RequestedAcl, textLengthOf } from "../acls/acl.ts";
import { countSimilarAcls, hasAcl } from "../acls/acl-index.ts";
import { auditedAcl } from "../audited-changes.ts";
import { clusterResource } from "../authorization.ts";
import type { Image } from "../image.ts";
import { aclsMax, aclsPerPrincipalAndPatternMax, aclTextPerPlanMax } from "../limits.ts";
import { Draft, type Plan } from "../plan/draft.ts";
import { list, struct, text } from "../command-schemas.ts";
import type { AdminCommandDefinition } from "./definition.ts";

/** Creates ACLs. The valid ones form one batch, so they all take effect at once (KAFKA-14214). */
export interface CreateAcls {
  readonly kind: "createAcls";
  readonly acls: readonly RequestedAcl[];
}

export interface CreateAclsReply {
  readonly kind: "createAcls";
  /** The error of each ACL of the request, or null if it was created or already existed. */
  readonly results: readonly (Failure | null)[];
}

const aclSchema = struct<RequestedAcl>({
  resourceType: text,
  resourceName: text,
  patternType: text,
  principal: text,
  host: text,
  operation: text,
  permission: text,
});

export const createAcls: AdminCommandDefinition<CreateAcls, CreateAclsReply> = {
  fields: { acls: list(aclSchema, entriesPerRequestMax) },
  authorize: (_, permissions) => permissions.check("alter", clusterResource),
  audit: ({ acls }, reply) =>
    acls.map((acl, index) => ({ ...auditedAcl(acl), result: reply?.results[index] })),
  plan: planCreateAcls,
  awaitsReplay: true,
};

/** A request over a limit fails as a whole, so that its allow ACLs never lack its deny ACLs. */
function* planCreateAcls(
  image: Image,
  { acls }: CreateAcls,
): Steps<Plan<CreateAclsReply> | Failure> {
  const draft = new Draft(image);
  const results: (Failure | null)[] = [];
  let textLength = 0;
  for (const requested of acls) {
    const acl = parseAcl(requested);
    results.push(isFailure<Acl>(acl) ? acl : null);
    if (results.length % itemsPerTickMax === 0) yield;
    if (isFailure<Acl>(acl) || hasAcl(draft.image.acls, acl)) continue;
    textLength += textLengthOf(acl);
    if (textLength > aclTextPerPlanMax) return requestTooLarge;
    if (draft.image.acls.size >= aclsMax) return tooManyAcls;
    if (countSimilarAcls(draft.image.acls, acl) >= aclsPerPrincipalAndPatternMax) {
      return tooManyHosts;
    }
    draft.add({ kind: "aclCreated", v: 1, acl });
  }
  return draft.plan({ kind: "createAcls", results });
}

const requestTooLarge = failure(
  "INVALID_REQUEST",
  `The ACLs of one request may have at most ${aclTextPerPlanMax} characters; send several requests`,
);

const tooManyAcls = failure(
  "POLICY_VIOLATION",
  `A cluster may have at most ${aclsMax} ACLs. Delete some, or combine them into prefixed ACLs.`,
);

const tooManyHosts = failure(
  "POLICY_VIOLATION",
  `One principal may have at most ${aclsPerPrincipalAndPatternMax} ACLs on one resource pattern. ` +
    "Combine their hosts into CIDR ranges, such as 10.0.0.0/8.",
);
