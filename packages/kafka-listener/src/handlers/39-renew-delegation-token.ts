import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { unsetTimestampOf } from "../translate/delegation-tokens.ts";
import { handler } from "./handler.ts";

/** RenewDelegationToken v1-2 always fails, because there are no delegation tokens. */
export const renewDelegationToken = handler({
  api: apis.renewDelegationToken,
  versions: [1, 2],
  operations: ["useDelegationTokens"],
  async handle(_, context) {
    const { error } = await context.broker.useDelegationTokens(null, context);
    return { errorCode: errorCode(error), expiryTimestampMs: unsetTimestampOf(error) };
  },
});
