import type { Api } from "./api.ts";
import * as apis from "./messages/index.ts";

export { apis };

/** The APIs by the API key in the request header. */
export const apiByKey: ReadonlyMap<number, Api> = new Map(
  Object.values(apis).map((api) => [api.key, api]),
);
