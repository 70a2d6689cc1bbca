import type { Handler } from "../handler.ts";

/** The handlers of the APIs that only Sordini has. */
export const privateHandlers: readonly Handler[] = [];
