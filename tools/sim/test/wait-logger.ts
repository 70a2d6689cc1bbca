import type { ClientLogger } from "@sordini/client";

/** Returns a logger that passes on only the reasons of blocked operations. */
export function waitLogger(report: (reason: string) => unknown): ClientLogger {
  return {
    debug() {},
    info() {},
    warn({ reason }, message) {
      if (message === "An operation is blocked") report(reason as string);
    },
  };
}
