import { isFailure } from "@sordini/base";
import { mapInSlices, type Pause } from "@sordini/broker";
import type { Acl } from "@sordini/metadata";
import { apis } from "@sordini/wire";
import { entryFields, patternFields, toAclFilter } from "../translate/acls.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** DescribeAcls v1-3 lists the ACLs that a filter selects, grouped by resource pattern. */
export const describeAcls = handler({
  api: apis.describeAcls,
  versions: [1, 3],
  operations: ["describeAcls"],
  async handle(request, context) {
    const resources = await context.broker.describeAcls(toAclFilter(request), context, toResources);
    return { ...outcomeOf(resources), resources: isFailure(resources) ? [] : resources };
  },
});

function toResources(acls: readonly Acl[], pause: Pause) {
  const byPattern = Map.groupBy(
    acls,
    ({ resourceType, patternType, resourceName }) =>
      `${resourceType} ${patternType} ${resourceName}`,
  );
  return mapInSlices(byPattern.values(), pause, (group) => ({
    ...patternFields(group[0] as Acl),
    acls: group.map(entryFields),
  }));
}
