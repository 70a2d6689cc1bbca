import { bounded, type Failure, isFailure } from "@sordini/base";
import type {
  Deletion,
  RegistryLeaderOperation,
  RegistryOperationName,
  RegistryRequest,
  RegistryResponse,
  Scope,
} from "@sordini/model/schemas";
import {
  type AclOperation,
  type AuditedChange,
  auditedCluster,
  clusterResource,
  type Resource,
  topicResource,
} from "@sordini/metadata";
import type { RegistryCall } from "../schemas/api.ts";
import { Permissions } from "./authorizer.ts";
import type { HandlerScope, Operation } from "./operation.ts";
import { anyone, type ItemCheck, onCluster } from "./rules.ts";

// The operations of the schema registry. docs/limits/schemas.md lists their permissions.

type Row<Name extends RegistryOperationName> = Operation<
  RegistryRequest<Name>,
  RegistryResponse<Name>
>;

/** Which versions a caller may read depends on the registry's contents, so the handler checks. */
const checkedByHandler = anyone;

export const schemaOperations: { readonly [Name in RegistryOperationName]: Row<Name> } = {
  findSchemaRegistry: { authorize: anyone, handle: (_, { core }) => core.schemas.find() },
  describeSchemaRegistry: served("describeSchemaRegistry", { authorize: anyone }),
  takeOverSchemaRegistry: served("takeOverSchemaRegistry", {
    authorize: onCluster("alter"),
    audit: () => [{ resource: auditedCluster }],
  }),

  registerSchema: served("registerSchema", {
    // Ids are shared by all subjects, so only an administrator of the cluster may choose one.
    authorize: (request, permissions) =>
      onSubject("write")(request, permissions) ??
      (request.id === undefined ? null : permissions.check("alter", clusterResource)),
    audit: (request, response) => {
      const detail = response === null ? null : `version ${response.version}, id ${response.id}`;
      // Every producer registers its schema again when it starts.
      return [{ ...changeOf(request, detail), isRoutine: true }];
    },
  }),
  lookUpSchema: served("lookUpSchema", { authorize: checkedByHandler }),
  checkSchemaCompatibility: served("checkSchemaCompatibility", {
    authorize: onSubject("describe"),
  }),

  getSchema: served("getSchema", { authorize: checkedByHandler }),
  getSchemaVersion: served("getSchemaVersion", { authorize: checkedByHandler }),
  listSubjects: served("listSubjects", { authorize: checkedByHandler, cost: "query" }),
  listSchemaVersions: served("listSchemaVersions", { authorize: onSubject("describe") }),
  listSchemas: served("listSchemas", { authorize: checkedByHandler, cost: "query" }),
  listSchemaUses: served("listSchemaUses", { authorize: checkedByHandler }),
  listSchemaReferrers: served("listSchemaReferrers", { authorize: onSubject("describe") }),

  deleteSubject: served("deleteSubject", {
    authorize: onSubject("delete"),
    audit: (request) => [changeOf(request, deletionKindOf(request))],
  }),
  deleteSchemaVersion: served("deleteSchemaVersion", {
    authorize: onSubject("delete"),
    audit: (request) => [
      changeOf(request, `version ${request.version}, ${deletionKindOf(request)}`),
    ],
  }),

  getCompatibility: served("getCompatibility", { authorize: toReadSetting }),
  setCompatibility: served("setCompatibility", {
    authorize: onSubject("alterConfigs"),
    audit: (request) => {
      const level = request.level === null ? "no level" : request.level;
      const parts = [level, request.options && Object.keys(request.options)];
      return [changeOf(request, bounded(parts.flatMap((part) => part ?? []).join(", ")))];
    },
  }),
  clearCompatibility: served("clearCompatibility", {
    authorize: onSubject("alterConfigs"),
    audit: (request) => [changeOf(request, null)],
  }),
  getRegistryMode: served("getRegistryMode", { authorize: toReadSetting }),
  setRegistryMode: served("setRegistryMode", {
    authorize: onSubject("alterConfigs"),
    audit: (request) => [changeOf(request, bounded(request.mode))],
  }),
  clearRegistryMode: served("clearRegistryMode", {
    authorize: onSubject("alterConfigs"),
    audit: (request) => [changeOf(request, null)],
  }),
};

/** Completes a row with the registry's handler of the same name. */
function served<Name extends RegistryLeaderOperation>(
  name: Name,
  row: Omit<Row<Name>, "handle">,
): Row<Name> {
  const handle: Row<Name>["handle"] = async (request, scope) => {
    const handlers = await scope.core.schemas.handlers();
    return isFailure(handlers) ? handlers : handlers[name](request, registryCallOf(scope));
  };
  return { ...row, handle };
}

function registryCallOf({ core, context: { caller, timeoutMs } }: HandlerScope): RegistryCall {
  const permissions = core.authorizer && new Permissions(core.authorizer, caller, core.view);
  return {
    caller,
    timeoutMs,
    mayDescribe: (subject) => permissions?.allows("describe", resourceOf(subject)) ?? true,
    checkDescribe: (subject) => permissions?.check("describe", resourceOf(subject)) ?? null,
  };
}

/**
 * Returns the resource whose ACLs protect a subject. For `orders-key` and `orders-value` it is the
 * topic `orders`, and for any other subject a topic of the same name, which need not exist.
 */
function resourceOf(subject: string | null): Resource {
  if (subject === null) return clusterResource;
  return topicResource(subject.replace(/(?<=.)-(?:key|value)$/, ""));
}

/** Requires a permission on the request's subject, or on the cluster for a global setting. */
function onSubject(operation: AclOperation): ItemCheck<Scope> {
  return ({ subject }, permissions) => permissions.check(operation, resourceOf(subject));
}

/** The global settings apply to every caller's subjects, so everyone may read them. */
function toReadSetting(request: Scope, permissions: Permissions): Failure | null {
  return request.subject === null ? null : onSubject("describe")(request, permissions);
}

function changeOf({ subject }: Scope, detail: string | null): AuditedChange {
  const resource = subject === null ? auditedCluster : `subject:${bounded(subject)}`;
  return detail === null ? { resource } : { resource, detail };
}

function deletionKindOf({ permanent }: Deletion): string {
  return permanent === true ? "permanent" : "soft";
}
