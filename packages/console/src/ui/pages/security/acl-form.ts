import { type CliCommand, cli } from "@sordini/base/commands";
import {
  findResourceMistake,
  type ResourceOperation,
  type ResourceType,
  roles,
  toPrincipal,
} from "@sordini/model/acls";
import type { Acl } from "@sordini/client";
import { clusterName, resourceFlag } from "./resources.tsx";

/** The fields of the dialog that creates ACLs. */
export interface AclForm {
  readonly principal: string;
  readonly preset: keyof typeof roles | "custom";
  /** The name or prefix that the user has entered for each type of resource. */
  readonly names: Readonly<Partial<Record<ResourceType, string>>>;
  readonly prefixed: boolean;
  /** An empty host stands for every address. */
  readonly host: string;
  /** The remaining fields apply only to the preset "custom". */
  readonly permission: Acl["permission"];
  readonly resourceType: ResourceType;
  readonly operation: ResourceOperation | "all";
}

export const emptyForm: AclForm = {
  principal: "",
  preset: "producer",
  names: {},
  prefixed: false,
  host: "",
  permission: "allow",
  resourceType: "topic",
  operation: "read",
};

/** Returns the types of resources that the form asks for. */
export function resourceTypesOf({ preset, resourceType }: AclForm): ResourceType[] {
  return preset === "custom" ? [resourceType] : (Object.keys(roles[preset]) as ResourceType[]);
}

/** A producer needs a transactional id only if it uses transactions. */
export function isOptional({ preset }: AclForm, type: ResourceType): boolean {
  return preset === "producer" && type === "transactionalId";
}

/** Returns why the name that the user has entered would match nothing, or null. */
export function nameMistakeOf(form: AclForm, resourceType: ResourceType): string | null {
  const resourceName = form.names[resourceType] ?? "";
  return findResourceMistake({ resourceType, resourceName, patternType: "literal" });
}

/** Returns the ACLs that `commandOf(form)` creates, or null while a required field is empty. */
export function aclsOf(form: AclForm): Acl[] | null {
  const resources = resourcesOf(form);
  if (form.principal === "" || resources.some(({ resourceName }) => resourceName === "")) {
    return null;
  }
  return resources.flatMap(({ resourceType, resourceName }) => {
    const isLiteral = !form.prefixed || resourceType === "cluster" || resourceName === "*";
    const operations =
      form.preset === "custom" ? [form.operation] : (roles[form.preset][resourceType] ?? []);
    return operations.map((operation) => ({
      principal: toPrincipal(form.principal),
      permission: permissionOf(form),
      operation,
      resourceType,
      resourceName,
      patternType: isLiteral ? "literal" : "prefixed",
      host: form.host || "*",
    }));
  });
}

export function commandOf(form: AclForm): CliCommand {
  const { principal, preset, operation, prefixed, host } = form;
  const resources = resourcesOf(form).flatMap(({ resourceType, resourceName }) =>
    Object.entries(resourceFlag(resourceType, resourceName || "NAME")),
  );
  return cli(`acl ${permissionOf(form)}`, [principal || "PRINCIPAL"], {
    ...(preset === "custom" ? { operation } : { [preset]: true }),
    ...Object.fromEntries(resources),
    prefixed,
    host: host || null,
  });
}

function resourcesOf(form: AclForm) {
  return resourceTypesOf(form)
    .filter((type) => form.names[type] || !isOptional(form, type))
    .map((resourceType) => ({
      resourceType,
      resourceName: resourceType === "cluster" ? clusterName : (form.names[resourceType] ?? ""),
    }));
}

function permissionOf({ preset, permission }: AclForm): Acl["permission"] {
  return preset === "custom" ? permission : "allow";
}
