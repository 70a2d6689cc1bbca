import { controllerOperations } from "@sordini/broker";
import type { apis } from "@sordini/wire";
import type { Handler } from "./handler.ts";
import * as listed from "./index.ts";
import { privateHandlers } from "./private/index.ts";

/** The type makes it a compile error to list a schema without listing its handler. */
const handlersByName: Record<keyof typeof apis, Handler> = listed;

/** The handler of each API key, in ascending order. ApiVersions announces exactly these. */
export const handlers: ReadonlyMap<number, Handler> = new Map(
  Object.values(handlersByName)
    .toSorted((a, b) => a.api.key - b.api.key)
    .map((each) => [each.api.key, each]),
);

/** The handlers for the SDK, which alone is told of the private APIs. */
export const sdkHandlers: ReadonlyMap<number, Handler> = new Map([
  ...handlers,
  ...privateHandlers.map((each) => [each.api.key, each] as const),
]);

const servedByControllers: ReadonlySet<string> = new Set(controllerOperations);

/**
 * The handlers of a controller listener (KIP-919): the login, and those that call only operations
 * that a controller has.
 */
export const controllerHandlers: ReadonlyMap<number, Handler> = new Map(
  [...handlers].filter(
    ([, { isPublic, operations }]) =>
      (isPublic === true || operations.length > 0) &&
      operations.every((name) => servedByControllers.has(name)),
  ),
);
