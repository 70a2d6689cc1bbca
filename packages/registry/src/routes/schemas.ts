import { schemaTypes } from "@sordini/model/schemas";
import type { RegisteredSchema, SchemaRegistry, SubjectVersion } from "@sordini/client";
import { type RestRequest, withoutContext } from "../request.ts";
import { schemaJson, versionJson } from "../responses.ts";
import { inRequestedFormat } from "../schema-format.ts";
import type { Routes } from "./route.ts";

export const schemaRoutes: Routes = {
  "GET /schemas": async (request, registry) => {
    request.refuse("ruleType", "rule sets");
    for (const name of ["resourceType", "associationType", "lifecycle"]) {
      request.refuse(name, "associations");
    }
    const versions = await registry.listSchemas({
      ...request.page,
      prefix: request.subjectPrefix,
      deleted: request.flag("deleted"),
      latestOnly: request.flag("latestOnly"),
      signal: request.signal,
    });
    return versions.map(versionJson);
  },

  "GET /schemas/types": () => schemaTypes,

  "GET /schemas/ids/:id": async (request, registry) => {
    request.refuse("findTags", "tags");
    const { id, signal } = request;
    const subject = withoutContext(request.query("subject")) || undefined;
    const fetchMaxId = request.flag("fetchMaxId");
    const found = await registry.getSchema(id, { subject, fetchMaxId, signal });
    const { version, maxId } = found;
    const schema = schemaJson(await inRequestedFormat(found, request, registry));
    return { ...(version !== undefined && { subject, version }), ...schema, maxId };
  },

  "GET /schemas/ids/:id/schema": async (request, registry) =>
    (await getSchema(request, registry, request.id)).schema,

  "GET /schemas/ids/:id/subjects": async (request, registry) => {
    const uses = await listUses(request, registry);
    return request.pageOf([...new Set(uses.map(({ subject }) => subject))]);
  },

  "GET /schemas/ids/:id/versions": async (request, registry) =>
    request.pageOf(await listUses(request, registry)),

  "GET /schemas/guids/:guid": async (request, registry) =>
    schemaJson(await getSchema(request, registry, { guid: request.guid })),

  "GET /schemas/guids/:guid/ids": async ({ guid, signal }, registry) => {
    const { id } = await registry.getSchema({ guid }, { signal });
    return [{ context: ".", id }];
  },
};

async function getSchema(
  request: RestRequest,
  registry: SchemaRegistry,
  id: number | { readonly guid: string },
): Promise<RegisteredSchema> {
  const found = await registry.getSchema(id, { signal: request.signal });
  return inRequestedFormat(found, request, registry);
}

function listUses(
  request: RestRequest,
  registry: SchemaRegistry,
): Promise<readonly SubjectVersion[]> {
  const { id, signal } = request;
  return registry.listUses(id, { deleted: request.flag("deleted"), signal });
}
