import { apis } from "@sordini/wire";
import { alterConfigs } from "../translate/configs.ts";
import { handler } from "./handler.ts";

/**
 * IncrementalAlterConfigs v0-1 sets or resets single configs, and appends to or subtracts from
 * lists (KIP-339). The changes to one resource are atomic.
 */
export const incrementalAlterConfigs = handler({
  api: apis.incrementalAlterConfigs,
  versions: [0, 1],
  operations: ["alterConfigs"],
  handle: (request, context) => alterConfigs({ ...request, replacesAll: false }, context),
});
