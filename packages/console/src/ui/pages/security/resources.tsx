import type { CliFlags } from "@sordini/base/commands";
import { operationsByType, type ResourceType } from "@sordini/model/acls";
import type { Acl, AclResourceType } from "@sordini/client";
import { SelectField } from "../../components/index.ts";

/** The name that ACLs use for the cluster itself. */
export const clusterName = "kafka-cluster";

export const resourceLabels: Readonly<Record<AclResourceType, string>> = {
  topic: "Topic",
  group: "Group",
  transactionalId: "Transactional id",
  cluster: "Cluster",
  delegationToken: "Delegation token",
  user: "User",
};

export const resourceOptions = (Object.keys(operationsByType) as ResourceType[]).map((value) => ({
  value,
  label: resourceLabels[value],
}));

/** Kafka also has types of resources that Sordini stores but never checks. */
export function isCheckedType(type: string): type is ResourceType {
  return Object.hasOwn(operationsByType, type);
}

export function ResourceTypeField(props: {
  value: ResourceType;
  onChange: (value: ResourceType) => void;
}) {
  return <SelectField label="Resource type" options={resourceOptions} {...props} />;
}

/** Returns the flag with which the `sordini acl` commands name a resource. */
export function resourceFlag(type: ResourceType, name: string): CliFlags {
  if (type === "cluster") return { cluster: true };
  return { [type === "transactionalId" ? "transactional-id" : type]: name };
}

/** For example: `Allow User:ada: read on topic "orders"`. */
export function describeAcl(acl: Acl): string {
  const { permission, principal, operation, host } = acl;
  const verb = permission === "allow" ? "Allow" : "Deny";
  const source = host === "*" ? "" : ` from ${host}`;
  return `${verb} ${principal}${source}: ${operation} on ${describeResource(acl)}`;
}

function describeResource({ resourceType, resourceName, patternType }: Acl): string {
  if (resourceType === "cluster") return "the cluster";
  const type = resourceLabels[resourceType].toLowerCase();
  if (patternType === "prefixed") return `every ${type} that starts with "${resourceName}"`;
  return resourceName === "*" ? `every ${type}` : `${type} "${resourceName}"`;
}
