import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { unsetTimestampOf } from "../translate/delegation-tokens.ts";
import { handler } from "./handler.ts";

/** ExpireDelegationToken v1-2 always fails, because there are no delegation tokens. */
export const expireDelegationToken = handler({
  api: apis.expireDelegationToken,
  versions: [1, 2],
  operations: ["useDelegationTokens"],
  async handle(_, context) {
    const { error } = await context.broker.useDelegationTokens(null, context);
    return { errorCode: errorCode(error), expiryTimestampMs: unsetTimestampOf(error) };
  },
});
