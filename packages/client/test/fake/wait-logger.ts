import type { ClientLogger } from "../../src/index.ts";
import type { Waiting } from "../../src/runtime/runtime.ts";

export type { Waiting };

/** Returns a logger that passes on only the reports of blocked operations. */
export function waitLogger(report: (waiting: Waiting) => unknown): ClientLogger {
  return {
    debug() {},
    info() {},
    warn({ isBlocked, ...fields }) {
      if (isBlocked === true) report(fields as Waiting);
    },
  };
}
