import type { OnWaiting } from "@sordini/client";
import type { Context } from "../context.ts";
import { oneLine, UserError } from "../errors.ts";
import { withCliAdvice } from "../security-advice.ts";

/**
 * Prints what the client is waiting for to stderr, so that a retrying command does not look hung.
 */
export function waitingLines({ stderr }: Pick<Context, "stderr">): OnWaiting {
  return ({ message, partition, error }) => {
    // Stay quiet for a missing topic, because the command is about to fail with that error.
    if (partition === null && error?.code === "UNKNOWN_TOPIC_OR_PARTITION") return;
    const overProgress = stderr.isTTY === true ? "\r\x1b[K" : "";
    stderr.write(`${overProgress}sordini: ${oneLine(withCliAdvice(message))}\n`);
  };
}

/** Like `waitingLines`, but aborts `givenUp` once a wait has lasted `timeoutMs`. */
export function waitingUntil(
  context: Pick<Context, "stderr">,
  { timeoutMs, givenUp }: { readonly timeoutMs: number; readonly givenUp: AbortController },
): OnWaiting {
  const report = waitingLines(context);
  return (waiting) => {
    if (waiting.waitedMs < timeoutMs) report(waiting);
    else givenUp.abort(new UserError(`gave up ${oneLine(withCliAdvice(waiting.message))}`));
  };
}
