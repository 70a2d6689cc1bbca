import { type Failure, isFailure } from "@sordini/base";
import type { DeletedAcls } from "@sordini/metadata";
import { apis } from "@sordini/wire";
import { entryFields, patternFields, toAclFilter } from "../translate/acls.ts";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** DeleteAcls v1-3 deletes the ACLs that each filter selects, and lists them. */
export const deleteAcls = handler({
  api: apis.deleteAcls,
  versions: [1, 3],
  operations: ["deleteAcls"],
  async handle({ filters }, context) {
    const command = { kind: "deleteAcls", filters: filters.map(toAclFilter) } as const;
    const reply = await context.broker.deleteAcls(command, context);
    const results = isFailure(reply) ? reply : reply.results;
    return { filterResults: filters.map((_, index) => toFilterResult(resultAt(results, index))) };
  },
});

function toFilterResult(result: DeletedAcls | Failure) {
  const acls = isFailure<DeletedAcls>(result) ? [] : result.acls;
  return {
    ...outcomeOf(result),
    matchingAcls: acls.map((acl) => ({ errorCode: 0, ...patternFields(acl), ...entryFields(acl) })),
  };
}
