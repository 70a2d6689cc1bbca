import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { unsetTimestampOf } from "../translate/delegation-tokens.ts";
import { handler } from "./handler.ts";

/** CreateDelegationToken v1-3 always fails, because there are no delegation tokens. */
export const createDelegationToken = handler({
  api: apis.createDelegationToken,
  versions: [1, 3],
  operations: ["useDelegationTokens"],
  async handle({ ownerPrincipalType, ownerPrincipalName }, context) {
    const { error } = await context.broker.useDelegationTokens(null, context);
    const [, type = "", name = ""] = /^([^:]*):(.*)$/s.exec(context.caller.principal) ?? [];
    return {
      errorCode: errorCode(error),
      // A request that names no owner is for the caller.
      principalType: ownerPrincipalName ? (ownerPrincipalType ?? type) : type,
      principalName: ownerPrincipalName || name,
      tokenRequesterPrincipalType: type,
      tokenRequesterPrincipalName: name,
      issueTimestampMs: unsetTimestampOf(error),
      expiryTimestampMs: unsetTimestampOf(error),
      maxTimestampMs: unsetTimestampOf(error),
      tokenId: "",
      hmac: new Uint8Array(0),
    };
  },
});
