import { limitsOf } from "@sordini/model";
import { operationsByType } from "@sordini/model/acls";
import { type Admin, type QuotaLimits, SordiniError } from "@sordini/client";
import * as v from "valibot";
import { change, query } from "../endpoint.ts";
import { EndpointError } from "../failures.ts";

// Kafka's tools can also create ACLs for features that Sordini lacks, and these must be deletable.
const operations = [
  ...Object.values(operationsByType).flat(),
  ...(["createTokens", "describeTokens", "twoPhaseCommit"] as const),
];
const resource = {
  resourceType: v.picklist([
    "topic",
    "group",
    "transactionalId",
    "cluster",
    "delegationToken",
    "user",
  ]),
  resourceName: v.string(),
};
const acl = v.object({
  ...resource,
  principal: v.string(),
  operation: v.picklist(["all", ...operations]),
  patternType: v.picklist(["literal", "prefixed"]),
  host: v.string(),
  permission: v.picklist(["allow", "deny"]),
});
const entityName = v.nullish(v.string());
const limit = v.nullish(v.number());

export const securityEndpoints = {
  /** Every user may check its own access, and the response reveals how ACLs are applied. */
  "security.authorizer": query(v.object({}), async (_, { admin }) => {
    try {
      if (!(await admin.isSordini())) {
        // Kafka has no such check, but it refuses to list ACLs if it has no authorizer.
        await admin.describeAcls({ resourceType: "cluster" });
        return "enforcing";
      }
      const { enforced } = await admin.checkAcl({ resourceType: "cluster", operation: "describe" });
      return enforced ? "enforcing" : "auditOnly";
    } catch (error) {
      if (error instanceof SordiniError && error.code === "SECURITY_DISABLED") return "none";
      throw error;
    }
  }),

  "security.users": query(v.object({}), (_, { admin }) => admin.describeUsers()),
  "security.setUser": change(
    "none",
    v.object({ name: v.string(), password: v.string(), isNew: v.boolean() }),
    async ({ isNew, ...user }, { admin }) => {
      await checkUser(admin, { name: user.name, isNew });
      await admin.setUser(user);
    },
  ),
  "security.deleteUser": change("none", v.object({ name: v.string() }), ({ name }, { admin }) =>
    admin.deleteUser(name),
  ),

  "security.acls": query(v.object({}), (_, { admin }) => admin.describeAcls()),
  /** The brokers accept an ACL that exists, and do not report it. */
  "security.createAcls": change(
    "none",
    v.object({ acls: v.pipe(v.array(acl), v.maxLength(100)) }),
    async ({ acls }, { admin }) => {
      const found = await Promise.all(acls.map((each) => admin.describeAcls(each)));
      const existing = found.filter((matches) => matches.length > 0).length;
      await admin.createAcls(acls);
      return { created: acls.length - existing, existing };
    },
  ),
  /** All fields are required, so the filter selects exactly one ACL. */
  "security.deleteAcl": change("none", acl, (filter, { admin }) => admin.deleteAcls([filter])),
  "security.checkAccess": query(
    v.object({
      ...resource,
      operation: v.picklist(operations),
      principal: v.exactOptional(v.string()),
      host: v.exactOptional(v.string()),
    }),
    (check, { admin }) => admin.checkAcl(check),
  ),

  "security.quotas": query(v.object({}), (_, { admin }) => admin.describeQuotas()),
  "security.alterQuotas": change(
    "none",
    v.object({
      entity: v.object({ user: entityName, clientId: entityName, ip: entityName }),
      limits: v.object({
        producerByteRate: limit,
        consumerByteRate: limit,
        requestPercentage: limit,
        controllerMutationRate: limit,
        connectionCreationRate: limit,
      }),
    }),
    async ({ entity, limits }, { admin }) => {
      const earlier = limitsOf(entity, await admin.describeQuotas(entity));
      await admin.alterQuotas([{ entity, limits }]);
      const isChanged = Object.entries(limits).some(
        ([name, value]) => value !== (earlier[name as keyof QuotaLimits] ?? null),
      );
      return { isChanged };
    },
  ),
};

/** One call both creates a user and replaces a password, so this checks which one it would do. */
async function checkUser(admin: Admin, { name, isNew }: { name: string; isNew: boolean }) {
  try {
    await admin.describeUsers([name]);
  } catch (error) {
    if (isNew && error instanceof SordiniError && error.code === "RESOURCE_NOT_FOUND") return;
    throw error;
  }
  if (!isNew) return;
  const message = `User "${name}" already exists. Change its password, or choose another name.`;
  throw new EndpointError(message, { status: 409, code: "DUPLICATE_RESOURCE" });
}
