import { readConfig, readMode } from "../bodies.ts";
import type { Handler, Routes } from "./route.ts";

const getLevel: Handler = async (request, registry) => {
  const options = { defaultToGlobal: request.flag("defaultToGlobal"), signal: request.signal };
  const { level, ...others } = await registry.getConfig(request.scope, options);
  return { compatibilityLevel: level, ...others };
};

const setLevel: Handler = async (request, registry) => {
  const changes = await readConfig(request);
  await registry.updateConfig(request.scope, changes, { signal: request.signal });
  const { level, ...others } = changes;
  return { compatibility: level, ...others };
};

const clearLevel: Handler = async ({ scope, signal }, registry) => ({
  compatibilityLevel: await registry.clearCompatibility(scope, { signal }),
});

const getMode: Handler = async (request, registry) => {
  const options = { defaultToGlobal: request.flag("defaultToGlobal"), signal: request.signal };
  return { mode: await registry.getMode(request.scope, options) };
};

const setMode: Handler = async (request, registry) => {
  const mode = await readMode(request);
  const options = { force: request.flag("force"), signal: request.signal };
  await registry.setMode(request.scope, mode, options);
  return { mode };
};

const clearMode: Handler = async (request, registry) => {
  const { scope, signal } = request;
  if (scope === null) request.refuse("recursive", "deleting the modes of all subjects at once");
  return { mode: await registry.clearMode(scope, { signal }) };
};

/** A path without a subject concerns the global setting. */
export const settingRoutes: Routes = {
  "GET /config": getLevel,
  "PUT /config": setLevel,
  "DELETE /config": clearLevel,
  "GET /config/:subject": getLevel,
  "PUT /config/:subject": setLevel,
  "DELETE /config/:subject": clearLevel,
  "GET /mode": getMode,
  "PUT /mode": setMode,
  "DELETE /mode": clearMode,
  "GET /mode/:subject": getMode,
  "PUT /mode/:subject": setMode,
  "DELETE /mode/:subject": clearMode,
};
