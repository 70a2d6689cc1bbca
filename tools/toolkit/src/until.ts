import { setTimeout as sleep } from "node:timers/promises";

/** Completes the sentence "Timed out waiting until ...". A function is called at the timeout. */
export type Description = string | (() => string);

export interface Wait {
  /** The condition, such as "node 2 is in every ISR". */
  readonly what: Description;
  /** Default: two minutes, which covers a coordinator failover followed by a session timeout. */
  readonly maxMs?: number;
  /** The pause between two polls. Default: 25. */
  readonly pollMs?: number;
}

type Condition = () => boolean | Promise<boolean>;

/** Polls in real time until `holds` returns true. Rejects at the timeout, or if `holds` throws. */
export async function until(wait: Wait | Description, holds: Condition): Promise<void> {
  const { what, maxMs = 120_000, pollMs = 25 } = typeof wait === "object" ? wait : { what: wait };
  const deadlineMs = performance.now() + maxMs;
  while (!(await holds())) {
    if (performance.now() >= deadlineMs) {
      throw new Error(`Timed out after ${maxMs} ms waiting until ${textOf(what)}`);
    }
    await sleep(pollMs);
  }
}

/**
 * Works like `until`, but keeps polling after a retriable error, such as that of a failover. The
 * message of a timeout includes the last such error.
 */
export function untilWithRetries(wait: Wait, holds: Condition): Promise<void> {
  let reason = "";
  return until({ ...wait, what: () => textOf(wait.what) + reason }, async () => {
    try {
      return await holds();
    } catch (error) {
      // The errors of another version's SDK have another class, so `instanceof` would miss them.
      const { retriable, message } = error as Error & { readonly retriable?: boolean };
      if (retriable !== true) throw error;
      reason = `; the last error was: ${message}`;
      return false;
    }
  });
}

function textOf(what: Description): string {
  return typeof what === "string" ? what : what();
}
