import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/** DescribeDelegationToken v1-3 always fails, because there are no delegation tokens. */
export const describeDelegationToken = handler({
  api: apis.describeDelegationToken,
  versions: [1, 3],
  operations: ["useDelegationTokens"],
  async handle(_, context) {
    const { error } = await context.broker.useDelegationTokens(null, context);
    return { errorCode: errorCode(error), tokens: [] };
  },
});
