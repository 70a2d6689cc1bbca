import { apis } from "@sordini/wire";
import { alterConfigs } from "../translate/configs.ts";
import { handler } from "./handler.ts";

/**
 * IncrementalAlterConfigs v0-1: single settings are set or go back to their default, and lists gain
 * or lose items (KIP-339). A resource changes as a whole or not at all.
 */
export const incrementalAlterConfigs = handler({
  api: apis.incrementalAlterConfigs,
  versions: [0, 1],
  handle: (request, context) => alterConfigs({ ...request, replacesAll: false }, context),
});
