import type { Acl } from "@sordini/client";
import type { Column } from "../output/table.ts";

/** The table in which the `sordini acl` commands print ACLs. */
export const aclColumns: readonly Column<Acl>[] = [
  { title: "PERMISSION", value: ({ permission }) => permission },
  { title: "PRINCIPAL", value: ({ principal }) => principal },
  { title: "OPERATION", value: ({ operation }) => operation },
  {
    title: "RESOURCE",
    value: ({ resourceType, resourceName }) => `${resourceType}:${resourceName}`,
  },
  { title: "PATTERN", value: ({ patternType }) => patternType },
  { title: "HOST", value: ({ host }) => host },
];
