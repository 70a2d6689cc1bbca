import { type Acl, type AclOperation, clusterResource } from "@sordini/metadata";
import type { Need, Permission, Targets } from "../../src/authorization/index.ts";

// Derives the columns of the matrix from the permissions that a case needs.

/** An ACL of whichever principal sends the request. */
export type Rule = Omit<Acl, "principal" | "host">;

export interface Column {
  readonly name: string;
  readonly rules: (targets: Targets) => readonly Rule[];
}

/** A column in which `unmet` is the first check that fails. */
export interface RefusedColumn extends Column {
  readonly unmet: Need;
}

const types = ["topic", "group", "cluster", "transactionalId"] as const;
const operations: readonly AclOperation[] = [
  "read",
  "write",
  "create",
  "delete",
  "alter",
  "describe",
  "clusterAction",
  "describeConfigs",
  "alterConfigs",
  "idempotentWrite",
];
const everything = types.flatMap((type) => operations.map((operation) => ({ operation, type })));

/** In Kafka, an ACL that allows one of the listed operations also allows the key's operation. */
const impliedBy: Partial<Record<AclOperation, readonly AclOperation[]>> = {
  describe: ["read", "write", "delete", "alter"],
  describeConfigs: ["alterConfigs"],
};

/** For each check, the ACLs that leave only this check unmet. */
export function refusedColumns(needs: readonly Need[]): RefusedColumn[] {
  return needs.flatMap((unmet) => {
    const name = unmet.anyOf.map(nameOf).join(" or ");
    const others = everything.filter((permission) => !satisfies(permission, unmet));
    const columns: Column[] = [
      { name: `everything but ${name}`, rules: (targets) => literal(others, targets) },
      {
        name: `a deny of ${name} over an allow`,
        rules: (targets) => [
          ...literal(everything, targets),
          ...literal(unmet.anyOf, targets).map(asDeny),
        ],
      },
      {
        name: `a prefixed deny of ${name} over an allow`,
        rules: (targets) => [
          ...literal(everything, targets),
          ...literal(unmet.anyOf, targets).map(asPrefix).map(asDeny),
        ],
      },
    ];
    const [first] = unmet.anyOf;
    if (first.type !== "cluster") {
      const elsewhere = (targets: Targets) => literal([first], targets).map(asPrefix).map(asLonger);
      columns.push({
        name: `${nameOf(first)} for another prefix`,
        rules: (targets) => [...literal(others, targets), ...elsewhere(targets)],
      });
    }
    return columns.map((column) => ({ ...column, unmet }));
  });
}

/** The smallest sets of ACLs that pass every check, as literal and as prefixed ACLs. */
export function allowedColumns(needs: readonly Need[]): Column[] {
  const choices = needs.reduce<Permission[][]>(
    (chosen, { anyOf }) => chosen.flatMap((earlier) => anyOf.map((each) => [...earlier, each])),
    [[]],
  );
  const columns: Column[] = choices.map((permissions) => ({
    name: permissions.map(nameOf).join(" and ") || "no ACL",
    rules: (targets) => literal(permissions, targets),
  }));
  const firstChoice = needs.map(({ anyOf }) => anyOf[0]);
  const prefixed = (targets: Targets) => literal(firstChoice, targets).map(asPrefix);
  return needs.length === 0 ? columns : [...columns, { name: "prefixed ACLs", rules: prefixed }];
}

/** Returns the names that the targets of one type have. */
export function namesOf(type: Permission["type"], targets: Targets): [string, ...string[]] {
  if (type === "topic") return [targets.topic, targets.unusedName];
  if (type === "cluster") return [clusterResource.name];
  return type === "group" ? [targets.groupId, targets.shareGroupId] : [targets.transactionalId];
}

function satisfies({ operation, type }: Permission, { anyOf }: Need): boolean {
  return anyOf.some((needed) => {
    const sufficient = [needed.operation, ...(impliedBy[needed.operation] ?? [])];
    return needed.type === type && sufficient.includes(operation);
  });
}

function literal(permissions: readonly Permission[], targets: Targets): Rule[] {
  return permissions.flatMap(({ operation, type }) =>
    namesOf(type, targets).map((resourceName) => ({
      resourceType: type,
      resourceName,
      patternType: "literal",
      operation,
      permission: "allow",
    })),
  );
}

/** The cluster keeps its whole name, because an ACL may give it no other. */
function asPrefix(rule: Rule): Rule {
  const end = rule.resourceType === "cluster" ? undefined : -1;
  return { ...rule, patternType: "prefixed", resourceName: rule.resourceName.slice(0, end) };
}

function asLonger(rule: Rule): Rule {
  return { ...rule, resourceName: `${rule.resourceName}-other` };
}

function asDeny(rule: Rule): Rule {
  return { ...rule, permission: "deny" };
}

function nameOf({ operation, type }: Permission): string {
  return `${operation} on the ${type}`;
}
