import { createHash, timingSafeEqual } from "node:crypto";
import type { Uuid } from "@sordini/base";
import { createRefusalReporter, type RefusalSinks } from "@sordini/listeners/peer-check";
import type { TokenCheck } from "@sordini/peers";

/**
 * Returns the secret that a delegated call to a broker must carry. Only the readers of the metadata
 * log know that broker's incarnation id, and it changes with each start
 * (docs/design/requests.md#nodes). The id is hashed because it also authorizes ISR changes.
 */
export function delegationTokenOf(incarnationId: Uuid): string {
  return createHash("sha256").update(`delegation ${incarnationId}`).digest("base64url");
}

/** Returns the check of this broker's own token. It logs and audits each call that it refuses. */
export function createTokenCheck(
  { listener, incarnationId }: { readonly listener: string; readonly incarnationId: Uuid },
  sinks: RefusalSinks,
): TokenCheck {
  const expected = Buffer.from(delegationTokenOf(incarnationId));
  const report = createRefusalReporter(listener, sinks);
  return (token, call) => {
    const given = Buffer.from(token);
    if (given.length === expected.length && timingSafeEqual(given, expected)) return null;
    const reason = "Only a registered broker with current metadata may call on behalf of a user";
    report(call, { rule: "delegation token", reason });
    return reason;
  };
}
