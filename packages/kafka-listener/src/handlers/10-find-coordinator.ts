import { failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { type Context, handler } from "./handler.ts";

/**
 * FindCoordinator v0-6 returns the coordinator of each group or transactional id. Before v4 it
 * takes only one key.
 */
export const findCoordinator = handler({
  api: apis.findCoordinator,
  versions: [0, 6],
  operations: ["findCoordinator"],
  async handle({ key, keyType, coordinatorKeys }, context) {
    const keys = context.version < batchedSince ? [key] : coordinatorKeys;
    const coordinators = await Promise.all(keys.map((each) => find(each, keyType, context)));
    return { ...noNode, errorCode: 0, ...coordinators[0], coordinators };
  },
});

const batchedSince = 4;
/** The key types, at the index of their number. */
const keyTypes = ["group", "transaction"] as const;
const noNode = { nodeId: -1, host: "", port: -1 };

async function find(key: string, keyType: number, context: Context<"findCoordinator">) {
  const type = keyTypes[keyType];
  const found =
    type === undefined
      ? failure("INVALID_REQUEST", `Unknown key type ${keyType}: use 0 (group) or 1 (transaction)`)
      : await context.broker.findCoordinator({ type, key }, context);
  return { key, ...(isFailure(found) ? noNode : found), ...outcomeOf(found) };
}
