import { apis } from "@sordini/wire";
import { alterConfigs as alter } from "../translate/configs.ts";
import { handler } from "./handler.ts";

/**
 * AlterConfigs v0-2: the settings of a resource are those that are named, and no others. Who wants
 * to change one without losing the rest takes IncrementalAlterConfigs.
 */
export const alterConfigs = handler({
  api: apis.alterConfigs,
  versions: [0, 2],
  handle: (request, context) => alter({ ...request, replacesAll: true }, context),
});
