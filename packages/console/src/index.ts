import type { Hono } from "hono";
import { endpoints } from "./api/endpoints/index.ts";
import { type ApiEnv, type ApiOptions, createApi } from "./api/routes.ts";
import { createAssetRoutes } from "./assets/routes.ts";

export type { HttpUser } from "./api/endpoint.ts";
export { LocalHistory } from "./api/local-history.ts";
export { type RemoteCluster, secretHeader } from "./protocol.ts";

export type ConsoleOptions = ApiOptions;

export interface WebConsole {
  /** Serves the page and its files for `GET /ui/*`. They contain no data, and need no login. */
  readonly assets: Hono;
  /** Serves `/ui/api/*`. The caller must have checked the request and set the `user` variable. */
  readonly api: Hono<ApiEnv>;
  /** Aborts all calls and streams, and releases what they shared. Later calls get status 503. */
  close(): Promise<void>;
}

/** Creates the console of one node. Both sets of routes use absolute paths. */
export function createConsole(options: ConsoleOptions): WebConsole {
  const { routes, close } = createApi(endpoints, options);
  return { assets: createAssetRoutes(), api: routes, close };
}
