import { apis } from "@sordini/wire";
import { alterConfigs as alter } from "../translate/configs.ts";
import { handler } from "./handler.ts";

/**
 * AlterConfigs v0-2 replaces all configs of a resource with the listed ones. It fails if it omits
 * one that protects records. To change one config and keep the others, use IncrementalAlterConfigs.
 */
export const alterConfigs = handler({
  api: apis.alterConfigs,
  versions: [0, 2],
  operations: ["alterConfigs"],
  handle: (request, context) => alter({ ...request, replacesAll: true }, context),
});
