// Restores the settings of the cluster and its groups, and the users, quotas and ACLs.

import { eachInParallel } from "@sordini/base";
import { type Acl, quotaEntityTypesByName, quotaKeysByName } from "@sordini/model";
import { findAclMistake } from "@sordini/model/acls";
import type { Backup } from "../format/backup.ts";
import type { RestorePlan } from "./plan.ts";
import { chunksOf, hasCode, type RestorePorts } from "./ports.ts";

type Note = (text: string) => void;

const itemsPerRequest = 500;
const countsReplicas = /replication\.factor$|min\.isr$|^min\.insync\.replicas$/;

/** Sets the dynamic settings of the cluster and its groups, unless the target has set them. */
export async function restoreConfigs(
  { target: { admin } }: RestorePorts,
  { backup, brokerCount }: RestorePlan,
  note: Note,
): Promise<void> {
  for (const { type, name, values } of backup.configs) {
    const resource = { type, name };
    const [described] = await admin.describeConfigs([resource]);
    const own = described?.entries.filter(({ source }) => source === type).map(({ key }) => key);
    const missing = Object.entries(values).filter(([key]) => own?.includes(key) !== true);
    const changes = missing.map(([key, value]) => {
      const isTooHigh = countsReplicas.test(key) && Number(value) > brokerCount;
      if (isTooHigh) note(`${key} is lowered from ${value} to ${brokerCount}`);
      return { resource, key, value: isTooHigh ? String(brokerCount) : value };
    });
    if (changes.length > 0) await admin.alterConfigs(changes);
  }
}

/** Restores users, quotas and ACLs. A user that exists keeps its password. */
export async function restoreAccess(
  { target }: RestorePorts,
  { users, quotas, acls }: Backup,
  note: Note,
): Promise<void> {
  const { admin } = target;
  const existing = new Set((await admin.describeUsers()).map(({ name }) => name));
  await eachInParallel(users, async (each) => {
    if (existing.has(each.user)) note(`User "${each.user}" exists, and keeps its password`);
    else await target.restoreUser(each);
  });
  const changes = quotas.map(({ entity, values }) => {
    const parts = Object.fromEntries(entity.map(({ type, name }) => [type, name]));
    return {
      entity: renamed(parts, quotaEntityTypesByName),
      limits: renamed(values, quotaKeysByName),
    };
  });
  for (const chunk of chunksOf(changes, itemsPerRequest)) await admin.alterQuotas(chunk);
  // No access is allowed before its denials exist. The ACLs of the cluster decide who may create
  // ACLs, so they all go into the last request.
  const byStep = Map.groupBy(acls as Acl[], ({ resourceType, permission }) =>
    resourceType === "cluster" ? resourceType : permission,
  );
  const others = [...(byStep.get("deny") ?? []), ...(byStep.get("allow") ?? [])];
  try {
    for (const chunk of [...chunksOf(others, itemsPerRequest), byStep.get("cluster")]) {
      if (chunk !== undefined) await admin.importAcls(chunk);
    }
    for (const mistake of new Set((acls as Acl[]).map(findAclMistake))) {
      if (mistake !== null) note(`A restored ACL may have no effect. ${mistake}`);
    }
  } catch (error) {
    if (!hasCode(error, "SECURITY_DISABLED")) throw error;
    note(
      "The ACLs are not restored, because this cluster has no authorizer and allows everything. " +
        "To restore them, set authorizer.class.name and run this command with --repeat-access.",
    );
  }
}

/** Converts Kafka's keys to the names that the SDK uses. */
function renamed(values: Record<string, unknown>, keysByName: Record<string, string>): object {
  const present = Object.entries(keysByName).filter(([, key]) => key in values);
  return Object.fromEntries(present.map(([name, key]) => [name, values[key]]));
}
